// Scrolls to the heading that a link names, or back to the place that the reader left. VitePress
// scrolls only once, before diagrams and demonstrations have their heights, and it starts at the
// top after Back from a source file, which is a separate document.

import {getScrollOffset} from 'vitepress';
import {nextTick} from 'vue';

/** @typedef {{top: number, openFolds: boolean[]}} Place */

/** The events with which the reader takes over. A click in a demonstration blurs the window. */
const READER_EVENTS = ['wheel', 'pointerdown', 'click', 'keydown', 'blur'];

const folds = () => [...document.querySelectorAll('.vp-doc details')];
const storageKey = () => `place ${location.pathname}${location.hash}`;

/** @returns {?Storage} null in a browser that blocks site data, where access throws */
function storage() {
  try {
    return sessionStorage;
  } catch {
    return null;
  }
}

function savePlace() {
  /** @type {Place} */
  const place = {top: scrollY, openFolds: folds().map(fold => fold.open)};
  storage()?.setItem(storageKey(), JSON.stringify(place));
}

/**
 * The place to return to, or null if the reader has followed a link.
 * @param {boolean} isNewDocument
 * @returns {?Place}
 */
function savedPlace(isNewDocument) {
  const saved = JSON.parse(storage()?.getItem(storageKey()) ?? 'null');
  if (isNewDocument) {
    const [navigation] = performance.getEntriesByType('navigation');
    return ['back_forward', 'reload'].includes(navigation?.type) ? saved : null;
  }
  // The router stores a position in each history entry that it leaves.
  const top = history.state?.scrollPosition;
  return top === undefined ? null : {openFolds: [], ...saved, top};
}

function scrollToHeading() {
  const heading = [...document.querySelectorAll('.vp-doc [id]')]
    .find(({id}) => `#${encodeURI(id)}` === location.hash);
  if (heading) {
    const padding = Number.parseFloat(getComputedStyle(heading).paddingTop);
    scrollBy(0, heading.getBoundingClientRect().top + padding - getScrollOffset());
  }
}

/**
 * Holds the position after each navigation while the page's height changes, until the reader acts.
 * @returns {{leave: () => void, arrive: () => Promise<void>}} to call around each route change
 */
export function keepPlace() {
  let isNewDocument = true;
  /** @type {?Place} */
  let place = null;
  const observer = new ResizeObserver(() => (place ? scrollTo(0, place.top) : scrollToHeading()));
  for (const type of READER_EVENTS) {
    addEventListener(type, () => observer.disconnect(), {passive: true});
  }
  addEventListener('pagehide', savePlace);
  return {
    leave() {
      observer.disconnect();
      if (!isNewDocument) {
        savePlace();
      }
    },
    async arrive() {
      observer.disconnect();
      place = savedPlace(isNewDocument);
      isNewDocument = false;
      await nextTick();
      if (place) {
        folds().forEach((fold, at) => fold.toggleAttribute('open', place.openFolds[at] === true));
      }
      observer.observe(document.body);
    },
  };
}
