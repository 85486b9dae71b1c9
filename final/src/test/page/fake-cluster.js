// A made-up cluster that behaves as the admin port tells of a real one: nodes die and are replaced, slots move.
// Time is a number here: a second passes when tick() is called. README.md of the page says what the objects are.

const SLOTS = 16384;

/** Seconds from the last sign of life until the others agree that a node has failed. */
const TIMEOUT = 2;

/** Seconds without its primary after which a replica cannot be promoted, with Redis' ping period and validity factor of 10. */
const VALIDITY = TIMEOUT + 10 + 10 * TIMEOUT;

/** Slots that a second moves. */
const PACE = 700;

export class FakeCluster {
  nodes = [];
  log = [];
  /** Redis Cluster has no virtual nodes, but a test can add those that the server reports. */
  points = [];
  #owners = new Array(SLOTS).fill(null);
  #plan = [];
  #seconds = 0;
  #epoch = 0;
  #dice = dice(7);

  constructor({primaries = 3, replicas = 1, playground = true, alone = false} = {}) {
    Object.assign(this, {playground, alone});
    for (let i = 0; i < primaries; i++) {
      this.#join(null);
    }
    for (let i = 0; i < primaries * replicas; i++) {
      this.#join(this.nodes[i % primaries]);
    }
    for (let i = 0; i < primaries; i++) {
      this.#owners.fill(this.nodes[i], firstSlot(i, primaries));
    }
  }

  #join(of) {
    const port = 7000 + Math.max(-1, ...this.nodes.map(node => node.port - 7000)) + 1;
    const id = Array.from({length: 5}, () => Math.floor(this.#dice() * 2 ** 32).toString(16).padStart(8, '0')).join('');
    const shards = this.nodes.map(each => each.shard);
    const shard = of?.shard ?? shards.map((_, i) => i).concat(shards.length).find(free => !shards.includes(free));
    const node = {id, port, shard, of, gone: null, flags: [], offset: 1000, lag: 0, epoch: ++this.#epoch, synced: this.#seconds};
    this.nodes.push(node);
    return node;
  }

  tell(text, failed = false) {
    this.log.push({at: `12:${String(Math.floor(this.#seconds / 60)).padStart(2, '0')}:${String(this.#seconds % 60).padStart(2, '0')}.000`, text, failed});
  }

  /** A second passes. */
  tick() {
    this.#seconds++;
    for (const node of this.nodes) {
      node.load = node.of ? 0 : 300 + 120 * Math.sin(this.#seconds / 9 + node.port) + 40 * this.#dice();
      node.offset += Math.round((node.of ?? node).load * 40);
      node.lag = node.of && this.#dice() > 0.8 ? Math.round(this.#dice() * 900) : 0;
      if (node.gone === null && node.of?.gone === null) {
        node.synced = this.#seconds;
      }
      if (this.#hasTimedOut(node) && !node.flags.includes('fail') && this.#hasMajority()) {
        node.flags = [...node.flags.filter(flag => flag !== 'fail?'), 'fail'];
        this.tell(`${node.port} is marked as failed by its peers (FAIL)`);
      }
      if (node.flags.includes('fail') && !node.heir && this.#hasMajority()) {
        this.#replace(node);
      }
    }
    const canMigrate = this.#plan.every(({slot, to}) => this.#owners[slot].gone === null && to.gone === null);
    for (const {slot, to} of this.#plan.splice(0, canMigrate ? PACE : 0)) {
      this.#owners[slot] = to;
    }
    if (this.#plan.length === 0) {
      this.nodes.filter(node => node.leaves).forEach(node => this.tell(`${node.port} was removed`));
      this.nodes = this.nodes.filter(node => !node.leaves);
    }
  }

  #primaries() {
    return [...new Set(this.#owners)];
  }

  #hasTimedOut(node) {
    return node.gone !== null && this.#seconds - node.gone >= TIMEOUT;
  }

  /** Declaring a failure and electing a replica both need a majority of the primaries. */
  #hasMajority() {
    const primaries = this.#primaries();
    return primaries.filter(node => node.gone === null).length > primaries.length / 2;
  }

  #replace(primary) {
    const heir = this.nodes.find(node => node.of === primary && node.gone === null && this.#seconds - node.synced <= VALIDITY);
    if (heir) {
      heir.of = null;
      heir.epoch = ++this.#epoch;
      primary.synced = -Infinity;
      this.#owners = this.#owners.map(owner => owner === primary ? heir : owner);
      this.nodes.filter(node => node.of === primary).forEach(node => (node.of = heir));
      this.nodes.filter(node => node === primary || node.heir === primary).forEach(node => (node.heir = heir));
      this.#plan = this.#plan.map(move => (move.to === primary ? {...move, to: heir} : move));
      this.tell(`${heir.port} was promoted to primary, epoch ${heir.epoch}`);
    }
  }

  /** What a button of the playground does. @throws {Error} if it can't be done */
  act(action, id) {
    const node = this.nodes.find(each => each.id === id);
    const lost = this.#primaries().filter(each => each.gone !== null);
    if ((action === 'add' || action === 'remove') && lost.length > 0) {
      throw new Error(`Cannot ${action} a node. ${faults(lost)}, so a shard is down.`);
    } else if (action === 'add') {
      this.tell(`${this.#join(node ?? null).port} has joined`);
      this.#rebalance();
    } else if (!node) {
      throw new Error('There is no such node.');
    } else if (action === 'stop' || action === 'cut') {
      node.gone ??= this.#seconds;
      node.flags = [action === 'stop' ? 'stopped' : 'cut', node.flags.includes('fail') ? 'fail' : 'fail?'];
      node.synced = action === 'stop' ? -Infinity : node.synced;
      this.tell(`${node.port} ${action === 'stop' ? 'has stopped' : 'is partitioned'}`);
    } else if (action === 'start' || action === 'heal') {
      Object.assign(node, {gone: null, flags: [], of: node.heir ?? node.of, heir: null});
      const isStale = node.of && node.of.gone !== null && node.synced === -Infinity;
      this.tell(`${node.port} is ${node.of ? `a replica of ${node.of.port}` : 'a primary'}${isStale ? ', but cannot be promoted until it has synchronized' : ''}`);
    } else if (action === 'write') {
      throw new Error('The simulated cluster has no keys.');
    } else if (action === 'remove') {
      if (!node.of && !this.nodes.some(each => each !== node && !each.of && !each.heir && !each.leaves)) {
        throw new Error('The last primary has to stay.');
      }
      this.nodes.filter(each => [each, each.of, each.heir].includes(node)).forEach(each => (each.leaves = true));
      this.#rebalance();
    } else {
      throw new Error(`Unknown action: ${action}.`);
    }
  }

  /** Plans to move each primary's lowest surplus slots to those that have less than an equal share. */
  #rebalance() {
    const primaries = this.nodes.filter(node => !node.of && !node.heir && !node.leaves);
    const room = new Map(primaries.map((node, i) => [node, firstSlot(i + 1, primaries.length) - firstSlot(i, primaries.length)]));
    const surplus = [];
    for (let slot = SLOTS - 1; slot >= 0; slot--) {
      const from = this.#owners[slot];
      if (room.get(from) > 0) {
        room.set(from, room.get(from) - 1);
      } else {
        surplus.push({slot, from});
      }
    }
    this.#plan = primaries.flatMap(to => surplus.splice(0, room.get(to)).map(move => ({...move, to})));
  }

  move(slot, id) {
    this.#plan.push({slot, from: this.#owners[slot], to: this.nodes.find(node => node.id === id)});
  }

  key(name) {
    let hash = 0xcbf29ce484222325n;
    for (const byte of new TextEncoder().encode(name)) {
      hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
    }
    const slot = Number(hash >> 20n & 0x3fffn);
    return {hash: hash.toString(16).padStart(16, '0'), place: Number(hash >> 44n) / 2 ** 20, slot,
      slotPlace: slot / SLOTS, owner: this.#owners[slot]?.id ?? null};
  }

  /** What `GET /api/cluster` gives. */
  view() {
    const served = this.#owners.every(owner => !this.#hasTimedOut(owner));
    const [headline, detail] = this.#headline(served);
    return {
      headline, detail: [detail, ...this.nodes.filter(beliefOf).map(node => `${node.port} ${beliefOf(node)}.`)].join(' '), agrees: false,
      self: this.playground ? null : this.nodes[0].id, state: served ? 'ok' : 'fail', epoch: this.alone ? null : this.#epoch, playground: this.playground,
      nodes: this.nodes.map(node => this.#viewOf(node)),
      ring: {points: this.points},
      log: this.log.slice(-100),
    };
  }

  /** The server's words for the states that this simulation can reach. */
  #headline(served) {
    const primaries = this.#primaries();
    const gone = this.nodes.filter(node => node.gone !== null);
    const lost = primaries.filter(node => node.gone !== null);
    const replicaOf = primary => this.nodes.find(node => node.of === primary && node.gone === null);
    if (this.alone) {
      return ['Healthy', 'This is a standalone node, so it stores all keys.'];
    }
    if (lost.length > 0) {
      const heirs = lost.map(replicaOf);
      const outlook = !this.#hasMajority()
        ? `A failover needs a majority of the primaries, but ${primaries.length - lost.length} of ${primaries.length} can vote.`
        : heirs.includes(undefined) ? 'No replica is available to take over.'
          : `${ports(heirs)} ${served ? 'will take over' : 'can take over only'} if it was recently in sync.`;
      return served ? [faults(gone), outlook] : ['The cluster is down', `${faults(gone)}. ${outlook}`];
    }
    const alone = primaries.filter(node => !replicaOf(node));
    const copies = `${primaries.length} primaries share the 16,384 slots${alone.length === 0
      ? ', and each has a replica' : `. ${ports(alone)} ${alone.length === 1 ? 'has' : 'have'} no replica`}.`;
    if (gone.length === 0 && this.#plan.length === 0) {
      return ['Healthy', copies];
    }
    return [gone.length > 0 ? faults(gone) : 'Slots are migrating', `All slots are served. ${copies}`];
  }

  #viewOf(node) {
    const slots = this.alone ? [] : ranges(this.#owners, node);
    const held = this.#owners.reduce((sum, owner) => sum + (owner === (node.of ?? node)), 0);
    const known = node.gone === null;
    return {
      id: node.id, name: `127.0.0.1:${node.port}`, role: node.of ? 'replica' : 'primary', of: node.of?.id ?? null,
      label: String(node.port), shard: node.shard, fault: faultOf(node),
      belief: beliefOf(node),
      flags: node.flags, linked: known, slots,
      migrating: this.#plan.slice(0, 1).filter(({from}) => from === node).map(({slot, to}) => [slot, to.id]),
      importing: this.#plan.slice(0, 1).filter(({to}) => to === node).map(({slot, from}) => [slot, from.id]),
      keys: known ? held * 12 : null, memory: known ? 2_000_000 + held * 3100 : null,
      operations: known ? node.load ?? 0 : null, offset: known ? node.offset : null,
      lag: known && node.of?.gone === null ? node.lag : null, epoch: node.epoch, term: null,
    };
  }
}

const faultOf = node => (node.gone === null ? null : node.flags.includes('cut') ? 'partitioned' : 'stopped');

const beliefOf = node => (node.heir && node.flags.includes('cut') ? 'still believes that it is the primary' : null);

const and = parts => new Intl.ListFormat('en').format(parts);

const ports = nodes => (nodes.length > 3 ? `${nodes.length} nodes` : and(nodes.map(node => String(node.port))));

const faults = nodes => and([...new Set(nodes.map(faultOf))].map(fault => {
  const some = nodes.filter(node => faultOf(node) === fault);
  return `${ports(some)} ${some.length === 1 ? 'is' : 'are'} ${fault}`;
}));

/** Where a primary's range starts, as `redis-cli --cluster create` divides the slots. */
const firstSlot = (index, primaries) => Math.round(index * SLOTS / primaries);

function ranges(owners, node) {
  const found = [];
  for (let slot = 0; slot < SLOTS; slot++) {
    if (owners[slot] === node) {
      const from = slot;
      while (owners[slot + 1] === node) {
        slot++;
      }
      found.push([from, slot]);
    }
  }
  return found;
}

/** Numbers from 0 to 1 that look like chance and are the same in every run (mulberry32). */
function dice(seed) {
  return () => {
    seed = seed + 0x6d2b79f5 | 0;
    let mixed = Math.imul(seed ^ seed >>> 15, 1 | seed);
    mixed = mixed + Math.imul(mixed ^ mixed >>> 7, 61 | mixed) ^ mixed;
    return ((mixed ^ mixed >>> 14) >>> 0) / 2 ** 32;
  };
}
