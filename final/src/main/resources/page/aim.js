// Keeps the pointer and the keyboard's focus on the node that the user chose, while rows come, go and shift.

import {byId} from './dom.js';

/** @param {EventTarget | null} target */
const keyOfRow = target => target?.closest?.('#shards .node')?.dataset.key;

/** The row that the mouse was on when it last moved. */
let aimedAt;

document.addEventListener('pointermove', ({target}) => {
  aimedAt = keyOfRow(target);
});

/**
 * Whether a click hit a row only because that has moved under a resting mouse. A second click counts.
 * @param {PointerEvent} click
 */
export function isStray({pointerType, target}) {
  const isOther = pointerType === 'mouse' && keyOfRow(target) !== aimedAt;
  aimedAt = isOther ? keyOfRow(target) : aimedAt;
  return isOther;
}

/**
 * Updates the list. If the focused button disappears, the focus passes to the button that undoes it, or else to its row,
 * or else to the list's heading.
 * @param {Element} list
 * @param {() => void} update
 */
export function keepingFocus(list, update) {
  const focused = document.activeElement;
  const key = keyOfRow(focused);
  update();
  if (key !== undefined && document.activeElement !== focused) {
    const row = [...list.querySelectorAll('.node')].find(({dataset}) => dataset.key === key);
    (row?.querySelector(`[data-place=${focused.dataset.place}]`) ?? row ?? byId('nodes-title')).focus({preventScroll: true});
  }
}
