// The nodes inside the ring, and what goes on between them.

import {colourClass} from './colours.js';
import {byId, each, say, set, svg} from './dom.js';
import {flights} from './flights.js';
import {point, RADIUS, towards, wayAround} from './geometry.js';
import {isAlive, SLOTS, stateClasses} from './model.js';
import {compact, number} from './words.js';

const SIZE = {primary: 29, replica: 16};

/** The size of a text of four letters, as most ports are. */
const TEXT = 17;

/** With more shards than that, the nodes are drawn smaller. */
const ROOMY = 6.5;

export class NodeCircle {
  #canvas = byId('nodes');
  #links = svg('g', {class: 'links'});
  #mark = svg('g', {class: 'found'});
  #flights = svg('g', {class: 'flights'});
  #nodes = svg('g', {class: 'nodes'});
  #places = new Map();
  #owners = [];
  #found = null;

  constructor() {
    this.#canvas.append(this.#links, this.#mark, this.#flights, this.#nodes);
  }

  update(view) {
    this.#places = placesOf(view.shards);
    this.#owners = view.owners;
    const nodes = [...view.byId.values()];
    each(this.#nodes, nodes, node => node.id, makeNode, (group, node) => this.#drawNode(group, node));
    each(this.#links, nodes.filter(node => this.#places.has(node.of)), node => node.id, () => svg('line'),
      (line, node) => this.#drawLink(line, node));
    this.#drawMoves(view);
    this.find(this.#found);
    say(this.#canvas.querySelector('title'), `The ring of slots. ${view.shards.filter(shard => shard.slots > 0)
      .map(shard => `${shard.leader.label} has ${number(shard.slots)}`).join(', ')}.`);
  }

  /** Shows where a key is, on the ring of slots and on the hash ring: `{slot, place}`, or null for none. */
  find(found) {
    this.#found = found;
    each(this.#mark, found ? [found] : [], () => 'key', () => svg('g', {}, svg('path'), svg('circle', {r: 3}), svg('circle', {r: 6})),
      ({children: [line, onHashRing, onSlots]}, {slot, place}) => {
        const owner = this.#owners[slot];
        const start = point((slot + 0.5) / SLOTS, RADIUS.slots);
        const way = this.#places.has(owner) ? this.#way(start, owner) : null;
        const end = way && towards(way.to, way.middle, this.#places.get(owner).size);
        set(line, {d: way && `M${start}Q${way.middle} ${end}`});
        for (const [dot, [cx, cy]] of [[onHashRing, point(place, RADIUS.points[0])], [onSlots, start]]) {
          set(dot, {cx, cy});
        }
      });
  }

  #drawNode(group, node) {
    const {at, size} = this.#places.get(node.id);
    group.style.transform = `translate(${at[0]}px, ${at[1]}px) scale(${size / SIZE.primary})`;
    set(group, {class: `node ${colourClass(node.colour)} ${stateClasses(node)}`,
      'data-shard': node.colour});
    const text = group.querySelector('text');
    say(text, node.label.length > 6 ? `…${node.label.slice(-5)}` : node.label);
    text.style.fontSize = `${Math.min(TEXT, 4 * TEXT / text.textContent.length)}px`;
    say(group.querySelector('title'), `${node.label}: ${node.role}, ${node.fault ?? 'running'}, ${compact(node.keys)} keys`);
  }

  #drawLink(line, node) {
    const [[x1, y1], [x2, y2]] = [this.#places.get(node.of).at, this.#places.get(node.id).at];
    set(line, {x1, y1, x2, y2, class: `${colourClass(node.colour)} ${isAlive(node) ? 'here' : 'gone'}`,
      'data-shard': node.colour});
  }

  #drawMoves({byId, moves}) {
    const ways = Map.groupBy(moves.now, ({from, to}) => `${from} ${to}`);
    flights(this.#flights, [...ways.values()].map(slots => ({
      ...this.#way(this.#places.get(slots[0].from).at, slots[0].to, slots[0].from),
      count: slots.length,
      colour: colourClass(byId.get(slots[0].to).colour),
    })));
  }

  /** The way from a point to a node, around all others. */
  #way(from, id, without) {
    const others = [...this.#places].filter(([other]) => other !== id && other !== without).map(([, place]) => place);
    const to = this.#places.get(id).at;
    return {from, middle: wayAround(from, to, others), to};
  }
}

function makeNode() {
  return svg('g', {}, svg('title'), svg('circle', {r: SIZE.primary}), svg('circle', {class: 'wall', r: SIZE.primary + 8}),
    svg('text', {'text-anchor': 'middle', dy: '.35em'}));
}

/** Where each node is drawn: the primaries on a small circle, each with its replicas behind it. */
function placesOf(shards) {
  const places = new Map();
  const scale = Math.min(1, ROOMY / shards.length);
  // One primary alone is in the middle.
  const [inner, outer] = shards.length === 1 ? [0, RADIUS.primaries] : [RADIUS.primaries, RADIUS.replicas];
  const apart = 2.4 * SIZE.replica * scale / (2 * Math.PI * outer);
  shards.forEach(({leader, others}, i) => {
    const place = (i + 0.5) / shards.length;
    places.set(leader.id, {at: point(place, inner), size: SIZE.primary * scale});
    others.forEach((node, k) => {
      const aside = (k - (others.length - 1) / 2) * apart;
      places.set(node.id, {at: point(place + aside, outer), size: SIZE.replica * scale});
    });
  });
  return places;
}
