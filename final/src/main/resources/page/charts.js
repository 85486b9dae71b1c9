// Line charts of the last two minutes, with a line for each node in its shard's colour.

import {colourClass} from './colours.js';
import {byId, set, svg} from './dom.js';
import {bytes, compact} from './words.js';

const SECONDS = 120;
const TIME_LABELS = ['2 min ago', '1 min ago', 'now'];

export class Charts {
  #operations = new Chart(byId('operations'), 'primary', 'operations');
  #lag = new Chart(byId('lag'), 'replica', 'lag');

  update(view) {
    const now = Date.now() / 1000;
    const nodes = [...view.byId.values()];
    this.#operations.update(now, nodes, compact);
    // A Raft member lags by log entries, and a replica by bytes.
    this.#lag.update(now, nodes, view.agrees ? compact : bytes);
  }
}

/** Draws one field of each node for the time in which it had one role. */
class Chart {
  /** @type {{time: number, values: Map<string, number | null>}[]} */
  #samples = [];

  constructor(home, role, field) {
    Object.assign(this, {home, role, field});
  }

  update(now, nodes, format) {
    const shown = nodes.filter(node => node.role === this.role);
    this.#samples = this.#samples.filter(({time}) => time > now - SECONDS && time <= now);
    this.#samples.push({time: now, values: new Map(shown.map(node => [node.id, node[this.field]]))});
    const drawn = nodes.filter(node => this.#samples.some(({values}) => values.has(node.id)));
    const top = roundUp(this.#samples.reduce(
      (most, {values}) => Math.max(most, ...drawn.map(node => values.get(node.id) ?? 0)), 10));
    this.home.replaceChildren(svg('svg', {},
      ...[0, 0.5, 1].flatMap(share => [
        svg('line', {x2: '100%', y1: `${100 * share}%`, y2: `${100 * share}%`}),
        svg('text', {class: 'value', dx: -8, y: `${100 * share}%`}, format(top * (1 - share))),
        svg('text', {x: `${100 * share}%`, y: '100%', dy: 20}, TIME_LABELS[2 * share]),
      ]),
      svg('svg', {viewBox: `0 0 ${SECONDS} 1`, preserveAspectRatio: 'none'},
        ...drawn.map(node => svg('path', {class: colourClass(node.colour), d: this.#path(node.id, now, top)})))));
    set(this.home, {'aria-label': `Now: ${shown.map(node => `${node.label} ${format(node[this.field])}`).join(', ')}`});
  }

  /** The line has a gap wherever the node's value is unknown. */
  #path(id, now, top) {
    return this.#samples.map(({time, values}, i) => {
      const pen = this.#samples[i - 1]?.values.get(id) == null ? 'M' : 'L';
      return values.get(id) == null ? '' : `${pen}${SECONDS + time - now} ${1 - values.get(id) / top}`;
    }).join('');
  }
}

/** The next value at which an axis has round labels at its top and its middle. */
function roundUp(value) {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * [1, 2, 4, 6, 8, 10].find(factor => factor * power >= value);
}
