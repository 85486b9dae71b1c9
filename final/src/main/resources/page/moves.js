import {SLOTS} from './model.js';

/**
 * Sees slots move: those that are on their way now, and those that arrived since the last look. A replica that
 * takes over moves nothing, since it has the data already.
 */
export class Moves {
  #owners = null;

  /** @returns {{arrived: number[], now: {slot: number, from: string, to: string}[]}} */
  look({owners, byId, moving}) {
    const arrived = [];
    for (let slot = 0; this.#owners && slot < SLOTS; slot++) {
      const [from, to] = [this.#owners[slot], owners[slot]];
      if (from !== to && byId.has(from) && byId.has(to) && byId.get(from).colour !== byId.get(to).colour) {
        arrived.push({slot, from, to});
      }
    }
    this.#owners = owners;
    return {arrived: arrived.map(({slot}) => slot), now: [...arrived, ...moving]};
  }
}
