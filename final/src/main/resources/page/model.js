// Arranges the API's object for drawing. The server decides what is true, so nothing here judges a node.

export const SLOTS = 16384;

/**
 * A node of the API, which README.md describes, with its number of slots and its shard as `colour`.
 * @typedef {{id: string, name: string, label: string, role: 'primary' | 'replica', of: ?string, fault: ?string,
 *   belief: ?string, flags: string[], slots: number[][], count: number, colour: number, lag: ?number, term: ?number,
 *   last: ?number, committed: ?number, entries: ?number, safe: ?number, terms: ?number[][], refuses: ?boolean}} Node
 */

/**
 * A shard is a primary and its replicas: they keep the same slots, and have the same colour.
 * @typedef {{colour: number, leader: Node, others: Node[], slots: number}} Shard
 */

/** @param {object} cluster what `GET /api/cluster` gives */
export function view(cluster) {
  const nodes = new Map();
  for (const node of cluster.nodes) {
    // A node outside a cluster keeps all keys.
    const slots = cluster.epoch === null ? [[0, SLOTS - 1]] : node.slots;
    nodes.set(node.id, {...node, slots, colour: node.shard, count: count(slots)});
  }
  const shards = shardsOf([...nodes.values()]);
  return {...cluster, byId: nodes, shards, owners: ownersOf(nodes), moving: movingOf(nodes)};
}

/** @param {Node} node */
export const isAlive = node => node.fault === null;

/** @param {Node} node */
export const isCut = node => node.flags.includes('cut');

/** @param {Node} node */
export const isOutsider = node => node.flags.includes('outsider');

/** @param {Node} node */
export const stateClasses = node => `${node.role} ${isCut(node) ? 'cut' : isAlive(node) ? 'here' : 'gone'}`;

function count(ranges) {
  return ranges.reduce((sum, [from, to]) => sum + to - from + 1, 0);
}

/** @returns {Shard[]} */
function shardsOf(nodes) {
  const byColour = Map.groupBy(nodes, node => node.colour);
  const leads = node => (node.count > 0 ? 2 : 0) + (node.role === 'primary' ? 1 : 0);
  return [...byColour.keys()].sort((a, b) => a - b).map(colour => {
    const members = byColour.get(colour).sort((a, b) => leads(b) - leads(a) || a.name.localeCompare(b.name));
    const [leader, ...others] = members;
    return {colour, leader, others, slots: members.reduce((sum, node) => sum + node.count, 0)};
  });
}

/** The id of each slot's owner, or undefined. */
function ownersOf(nodes) {
  const owners = new Array(SLOTS);
  for (const node of nodes.values()) {
    for (const [from, to] of node.slots) {
      owners.fill(node.id, from, to + 1);
    }
  }
  return owners;
}

/** The slots on their way: `{slot, from, to}`, as both ends tell it. */
function movingOf(nodes) {
  const moving = new Map();
  for (const node of nodes.values()) {
    for (const [slot, to] of node.migrating ?? []) {
      moving.set(slot, {slot, from: node.id, to});
    }
    for (const [slot, from] of node.importing ?? []) {
      moving.set(slot, {slot, from, to: node.id});
    }
  }
  return [...moving.values()].filter(({from, to}) => nodes.has(from) && nodes.has(to));
}
