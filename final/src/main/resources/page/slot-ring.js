// The outer ring: the slots in the colours of their owners, and the virtual nodes as fine lines under them.
// It has an image of its own, so that what moves inside doesn't make the browser paint thousands of slots again.

import {colourClass} from './colours.js';
import {byId, each, set, svg} from './dom.js';
import {arc, point, RADIUS, tick} from './geometry.js';
import {SLOTS} from './model.js';

/** For how many milliseconds slots are lit after they have come to another node, as style/ring.css has it. */
const LIGHT = 1500;

/** More slots on their way than that are not marked one by one. */
const DOTS = 200;

export class SlotRing {
  #slots = svg('g', {class: 'slots'});
  #points = svg('g', {class: 'points'});
  #arrived = svg('g', {class: 'arrived'});
  #moving = svg('g', {class: 'moving'});
  #caption = byId('points-caption');

  constructor() {
    byId('slots').append(svg('circle', {class: 'nobody', r: RADIUS.slots}), this.#slots, this.#points, this.#arrived, this.#moving);
  }

  update({shards, ring, byId, moving, moves}) {
    each(this.#slots, shards, shard => shard.colour, makePath, (path, {leader, others}) =>
      set(path, {d: arcs([leader, ...others].flatMap(node => node.slots))}));

    const points = Map.groupBy(ring?.points ?? [], ([, id]) => byId.get(id)?.colour);
    this.#caption.hidden = points.size === 0;
    each(this.#points, shards, shard => shard.colour, makePath, (path, {colour}) =>
      set(path, {d: (points.get(colour) ?? []).map(([place]) => tick(place, ...RADIUS.points)).join('')}));

    // A slot is too thin to be seen, so those on their way get a dot.
    each(this.#moving, moving.slice(0, DOTS), ({slot}) => slot, () => svg('circle', {r: 4.5}), (dot, {slot, to}) => {
      const [cx, cy] = point((slot + 0.5) / SLOTS, RADIUS.slots);
      set(dot, {cx, cy, class: colourClass(byId.get(to).colour)});
    });

    if (moves.arrived.length > 0) {
      const light = svg('path', {d: arcs(runs(moves.arrived))});
      this.#arrived.append(light);
      setTimeout(() => light.remove(), LIGHT);
    }
  }
}

function makePath({colour}) {
  return svg('path', {class: colourClass(colour), 'data-shard': colour});
}

function arcs(ranges) {
  return ranges.map(([from, to]) => arc(from / SLOTS, (to + 1) / SLOTS, RADIUS.slots)).join('');
}

/** Ranges of numbers that follow each other. */
function runs(slots) {
  const ranges = [];
  for (const slot of slots) {
    const last = ranges.at(-1);
    if (last?.[1] === slot - 1) {
      last[1] = slot;
    } else {
      ranges.push([slot, slot]);
    }
  }
  return ranges;
}
