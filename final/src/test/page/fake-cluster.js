// A made-up cluster that behaves as the admin port tells of a real one: nodes die and are replaced, slots move.
// Time is a number here: a second passes when tick() is called. README.md of the page says what the objects are.

const SLOTS = 16384;
const PLACES = 500;

/** Seconds from the last sign of life until the others agree that a node has failed. */
const TIMEOUT = 2;

/** Slots that a second moves. */
const PACE = 700;

export class FakeCluster {
  nodes = [];
  log = [];
  #owners = new Array(SLOTS).fill(null);
  #plan = [];
  #seconds = 0;
  #epoch = 0;
  #dice = dice(7);

  constructor({primaries = 3, replicas = 1, playground = true, spread = true, alone = false} = {}) {
    Object.assign(this, {playground, alone});
    for (let i = 0; i < primaries; i++) {
      this.#join(null);
    }
    for (let i = 0; i < primaries * replicas; i++) {
      this.#join(this.nodes[i % primaries]);
    }
    const each = Math.ceil(SLOTS / primaries);
    this.#owners = spread ? this.#onRing() : this.#owners.map((_, slot) => this.nodes[Math.floor(slot / each)]);
  }

  #join(of) {
    const port = 7000 + Math.max(-1, ...this.nodes.map(node => node.port - 7000)) + 1;
    const id = Array.from({length: 5}, () => Math.floor(this.#dice() * 2 ** 32).toString(16).padStart(8, '0')).join('');
    const node = {id, port, of, gone: null, flags: [], offset: 1000, lag: 0, epoch: ++this.#epoch,
      places: Array.from({length: PLACES}, () => this.#dice())};
    this.nodes.push(node);
    this.tell(`127.0.0.1:${port} has joined`);
    return node;
  }

  tell(text) {
    this.log.push({at: `12:${String(Math.floor(this.#seconds / 60)).padStart(2, '0')}:${String(this.#seconds % 60).padStart(2, '0')}.000`, text});
  }

  /** For each slot the primary whose virtual node comes next on the ring. */
  #onRing() {
    const points = this.nodes.filter(node => !node.of && !node.heir && !node.leaves)
      .flatMap(node => node.places.map(place => ({place, node}))).sort((a, b) => a.place - b.place);
    let next = 0;
    return this.#owners.map((_, slot) => {
      while (points[next]?.place < slot / SLOTS) {
        next++;
      }
      return (points[next] ?? points[0]).node;
    });
  }

  /** A second passes. */
  tick() {
    this.#seconds++;
    for (const node of this.nodes) {
      node.load = node.of ? 0 : 300 + 120 * Math.sin(this.#seconds / 9 + node.port) + 40 * this.#dice();
      node.offset += Math.round((node.of ?? node).load * 40);
      node.lag = node.of && this.#dice() > 0.8 ? Math.round(this.#dice() * 900) : 0;
      if (node.gone !== null && !node.flags.includes('fail') && this.#seconds - node.gone >= TIMEOUT) {
        node.flags = [...node.flags.filter(flag => flag !== 'fail?'), 'fail'];
        this.tell(`127.0.0.1:${node.port} has failed`);
      }
      if (node.flags.includes('fail') && !node.heir && this.#hasMajority()) {
        this.#replace(node);
      }
    }
    for (const {slot, to} of this.#plan.splice(0, PACE)) {
      this.#owners[slot] = to;
    }
    if (this.#plan.length === 0) {
      this.nodes = this.nodes.filter(node => !node.leaves);
    }
  }

  /** A failover needs the votes of a majority of the primaries. */
  #hasMajority() {
    const primaries = [...new Set(this.#owners)];
    return primaries.filter(node => node.gone === null).length > primaries.length / 2;
  }

  #replace(primary) {
    const heir = this.nodes.find(node => node.of === primary && node.gone === null);
    if (heir) {
      heir.of = null;
      heir.epoch = ++this.#epoch;
      heir.places = primary.places;
      this.#owners = this.#owners.map(owner => owner === primary ? heir : owner);
      this.nodes.filter(node => node.of === primary).forEach(node => (node.of = heir));
      this.nodes.filter(node => node === primary || node.heir === primary).forEach(node => (node.heir = heir));
      this.#plan = this.#plan.map(move => (move.to === primary ? {...move, to: heir} : move));
      this.tell(`127.0.0.1:${heir.port} was promoted to primary, epoch ${heir.epoch}`);
    }
  }

  /** What a button of the playground does. @throws {Error} if it can't be done */
  act(action, id) {
    const node = this.nodes.find(each => each.id === id);
    if (action === 'add') {
      this.#join(node ?? null);
      this.#rebalance();
    } else if (!node) {
      throw new Error('There is no such node.');
    } else if (action === 'stop' || action === 'cut') {
      node.gone = this.#seconds;
      node.flags = [action === 'stop' ? 'stopped' : 'cut', 'fail?'];
    } else if (action === 'start' || action === 'heal') {
      Object.assign(node, {gone: null, flags: [], of: node.heir ?? node.of, heir: null});
      this.tell(`127.0.0.1:${node.port} is back`);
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

  #rebalance() {
    this.#plan = this.#onRing().map((to, slot) => ({slot, from: this.#owners[slot], to})).filter(({from, to}) => from !== to);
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
    const served = this.#owners.every(owner => !owner?.flags.includes('fail'));
    return {
      self: (this.nodes.find(node => node.gone === null) ?? this.nodes[0]).id, state: served ? 'ok' : 'fail', epoch: this.alone ? null : this.#epoch, playground: this.playground,
      nodes: this.nodes.map(node => this.#viewOf(node)),
      ring: {points: this.nodes.filter(node => !node.of && !node.flags.includes('fail'))
        .flatMap(({id, places}) => places.map(place => [place, id])).sort(([a], [b]) => a - b)},
      log: this.log.slice(-100),
    };
  }

  #viewOf(node) {
    const slots = this.alone ? [] : ranges(this.#owners, node);
    const held = this.#owners.reduce((sum, owner) => sum + (owner === (node.of ?? node)), 0);
    const known = node.gone === null;
    return {
      id: node.id, name: `127.0.0.1:${node.port}`, role: node.of ? 'replica' : 'primary', of: node.of?.id ?? null,
      flags: node.flags, linked: known, slots,
      migrating: this.#plan.slice(0, 1).filter(({from}) => from === node).map(({slot, to}) => [slot, to.id]),
      importing: this.#plan.slice(0, 1).filter(({to}) => to === node).map(({slot, from}) => [slot, from.id]),
      keys: known ? held * 12 : null, memory: known ? 2_000_000 + held * 3100 : null,
      operations: known ? node.load ?? 0 : null, offset: known ? node.offset : null,
      lag: known && node.of ? node.lag : null, epoch: node.epoch, term: null,
    };
  }
}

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
