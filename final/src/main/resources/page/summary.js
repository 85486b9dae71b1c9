// The cluster in two sentences: the state, which a person reads first, and what it means.

import {isAlive, SLOTS} from './model.js';
import {count, health, number} from './words.js';

const is = nodes => nodes.length === 1 ? 'is' : 'are';
const has = nodes => nodes.length === 1 ? 'has' : 'have';

/** @returns {[string, string]} */
export function summary(view) {
  const gone = [...view.byId.values()].filter(node => !isAlive(node));
  const unowned = SLOTS - view.shards.reduce((sum, shard) => sum + shard.slots, 0);
  if (view.isAlone) {
    return ['Healthy', 'This is a standalone node, so it stores all keys.'];
  }
  if (view.agrees) {
    return agreement(view, gone);
  }
  if (unowned === SLOTS) {
    return ['No slots are assigned', 'The cluster cannot store keys until its hash slots are assigned.'];
  }
  if (view.state !== 'ok') {
    return ['The cluster is down', obstacle(view, unowned, gone)];
  }
  if (unowned > 0) {
    return [count(unowned, 'unassigned slot'), 'Keys in the other slots are served.'];
  }
  if (gone.length > 0) {
    return [`${list(gone)} ${is(gone)} ${state(gone)}`, waiting(view) ?? `All slots are served. ${copies(view.shards)}`];
  }
  if (view.moves.ways.length > 0) {
    const ends = end => list([...new Set(view.moves.ways.map(way => way[end]))].map(id => view.byId.get(id)));
    return ['Slots are migrating', `From ${ends('from')} to ${ends('to')}. Clients are still served.`];
  }
  return ['Healthy', copies(view.shards)];
}

/** Of nodes that agree on every write. */
function agreement(view, gone) {
  const leaders = view.shards.filter(shard => shard.slots > 0 && isAlive(shard.leader)).map(shard => shard.leader);
  const all = count(view.byId.size, 'node');
  if (view.state !== 'ok' || leaders.length === 0) {
    return ['No Raft leader', `Writes are refused until a majority of the ${all} elects a leader.`];
  }
  const terms = leaders.length > 1 ? 'one per shard' : `in term ${leaders[0].term}`;
  const detail = `${list(leaders)} ${leaders.length > 1 ? 'are the leaders,' : 'is the leader'} ${terms}.`;
  return gone.length > 0
    ? [`${list(gone)} ${is(gone)} ${state(gone)}`, `${detail} ${number(view.byId.size - gone.length)} of ${all} are reachable, so writes can commit.`]
    : ['Healthy', `${detail} A write is acknowledged once a majority of the ${all} has persisted it.`];
}

function obstacle(view, unowned, gone) {
  if (unowned > 0) {
    return `${count(unowned, 'unassigned slot')}.`;
  }
  return gone.length > 0
    ? `${list(gone)} ${is(gone)} unreachable. ${waiting(view) ?? ''}`.trim()
    : 'The nodes have not converged on a configuration yet.';
}

/** One word for all of them. */
function state(nodes) {
  const [first] = nodes;
  if (nodes.some(node => node.health !== first.health)) {
    return 'unavailable';
  }
  return first.health === 'silent' ? 'not responding' : health[first.health];
}

/** What happens to the slots whose owner is gone; null if there are none. */
function waiting(view) {
  const owners = view.shards.filter(shard => shard.slots > 0);
  const headless = owners.filter(shard => !isAlive(shard.leader));
  if (headless.length === 0) {
    return null;
  }
  const voters = owners.length - headless.length;
  if (voters <= owners.length / 2) {
    return `A failover needs a majority of the primaries, but ${voters} of ${owners.length} can vote.`;
  }
  const heirOf = shard => shard.others.find(node => isAlive(node) && !node.flags?.includes('nofailover'));
  const slots = shards => count(shards.reduce((sum, shard) => sum + shard.slots, 0), 'slot');
  const orphaned = headless.filter(shard => !heirOf(shard));
  if (orphaned.length > 0) {
    return `No replica is available to take over ${slots(orphaned)}.`;
  }
  // The API does not say how old a replica's data is.
  const heirs = list(headless.map(heirOf));
  const condition = `if ${headless.length === 1 ? 'it was' : 'they were'} recently in sync`;
  return view.state === 'ok' ? `${heirs} will take over ${slots(headless)} ${condition}.` : `${heirs} can take over only ${condition}.`;
}

function copies(shards) {
  const owners = shards.filter(shard => shard.slots > 0);
  const alone = owners.filter(shard => !shard.others.some(isAlive)).map(shard => shard.leader);
  const split = owners.length === 1
    ? `1 primary owns all ${number(SLOTS)} slots`
    : `${owners.length} primaries share the ${number(SLOTS)} slots`;
  if (alone.length === owners.length) {
    return `${split}. There are no replicas.`;
  }
  return alone.length === 0
    ? `${split}, and ${owners.length === 1 ? 'it' : 'each'} has a replica.`
    : `${split}. ${list(alone)} ${has(alone)} no replica.`;
}

function list(nodes) {
  const labels = nodes.map(node => node.label).sort();
  return labels.length > 3 ? count(labels.length, 'node') : new Intl.ListFormat('en-GB').format(labels);
}
