// Takes the reader to the heading that a link names, or back to the place that they left. VitePress
// scrolls only once, before diagrams and demonstrations have their heights, and leaves the keyboard
// focus at the top. It remembers no folds, and no position for a link within a page, for the search,
// or for a source file, which is a separate document.

import {getScrollOffset} from 'vitepress';
import {nextTick} from 'vue';

/** @typedef {{top: number, openFolds: boolean[]}} Place */

/** The events with which the reader takes over. A click in a demonstration blurs the window. */
const READER_EVENTS = ['wheel', 'pointerdown', 'click', 'keydown', 'blur'];

const folds = () => [...document.querySelectorAll('.vp-doc details')];
const linkedHeading = () => [...document.querySelectorAll('.vp-doc [id]')]
  .find(({id}) => `#${encodeURI(id)}` === location.hash);
const focusHeading = () => linkedHeading()?.focus({preventScroll: true});

/** @returns {Record<string, string>} a plain object in a browser that blocks site data, where access throws */
function storage() {
  try {
    return sessionStorage;
  } catch {
    return {};
  }
}

/**
 * The key under which the current history entry's place is stored. The address cannot be the key,
 * because several entries may share it.
 * @returns {string}
 */
function entryKey() {
  if (!history.state?.place) {
    history.replaceState({place: `place ${Math.random()}`}, '');
  }
  return history.state.place;
}

function scrollToHeading() {
  const heading = linkedHeading();
  if (heading) {
    const padding = Number.parseFloat(getComputedStyle(heading).paddingTop);
    scrollBy(0, heading.getBoundingClientRect().top + padding - getScrollOffset());
  }
}

/**
 * Saves the place whenever the reader leaves a history entry. After each navigation, it holds the
 * position while the page's height changes, until the reader acts.
 * @returns {() => Promise<void>} to call after each route change
 */
export function keepPlace() {
  const places = storage();
  /** @type {?string} the key of the entry whose page is displayed, or null while another loads */
  let displayed = null;
  /** @type {?Place} */
  let place = null;
  const observer = new ResizeObserver(() => (place ? scrollTo(0, place.top) : scrollToHeading()));

  function leave() {
    observer.disconnect();
    if (displayed) {
      places[displayed] = JSON.stringify({top: scrollY, openFolds: folds().map(fold => fold.open)});
    }
  }

  history.scrollRestoration = 'manual';
  // The router and the search add entries, which no event announces.
  const pushState = history.pushState.bind(history);
  history.pushState = (...entry) => {
    const {pathname} = location;
    leave();
    // The router has just overwritten the state of the entry that it leaves.
    history.replaceState({place: displayed}, '');
    pushState(...entry);
    displayed = displayed && location.pathname === pathname ? entryKey() : null;
  };
  addEventListener('popstate', ({state}) => {
    leave();
    // Without a state, the reader has typed another anchor, and the router does nothing.
    displayed = state ? null : entryKey();
  });
  addEventListener('pagehide', leave);
  for (const type of READER_EVENTS) {
    addEventListener(type, () => observer.disconnect(), {passive: true});
  }
  addEventListener('click', ({target}) => {
    if (target.closest?.('a')?.href === location.href) {
      // The search keeps the focus until it has closed.
      requestAnimationFrame(focusHeading);
    }
  }, {capture: true});

  return async () => {
    observer.disconnect();
    await nextTick();
    // A search result may be the address that is already open.
    const isReturn = displayed === null;
    displayed = entryKey();
    place = isReturn ? JSON.parse(places[displayed] ?? 'null') : null;
    if (place) {
      folds().forEach((fold, at) => fold.toggleAttribute('open', place.openFolds[at] === true));
    } else {
      focusHeading();
    }
    observer.observe(document.body);
  };
}
