// Sends a button's request, and shows beside the button why it has failed.

import {post} from './api.js';
import {byId, say} from './dom.js';

/** How many milliseconds a message stays. */
const READING = 20_000;

/** These requests are answered before their work is done, so a failure can arrive later, as an event. */
const SLOW = /\/(add|join|remove|move|start)$/;

const refused = byId('refused');
let timer = 0;
/** @type {Element | null} */
let lastSlowPlace = null;

/**
 * Shows a message, or hides it if the text is empty.
 * @param {string} text
 * @param {Element | null} [place] the element with the control that the message is about
 */
export function complain(text, place) {
  refused.hidden = text === '';
  say(refused, text);
  clearTimeout(timer);
  if (text !== '') {
    (place?.isConnected ? place : byId('actions')).append(refused);
    refused.scrollIntoView({block: 'nearest'});
    timer = setTimeout(complain, READING, '');
  }
}

/** @param {string} text why the change that this page requested last has failed */
export function complainLate(text) {
  if (lastSlowPlace) {
    complain(text, lastSlowPlace);
  }
}

/**
 * @param {HTMLButtonElement} button
 * @param {string} path
 * @param {object} body
 * @returns {Promise<object | undefined>} the response, unless the request has failed
 */
export async function press(button, path, body) {
  // A button that is disabled would lose the focus, so it only says that it is.
  if (button.ariaDisabled) {
    return;
  }
  const place = button.closest('.controls');
  complain('');
  button.ariaDisabled = 'true';
  try {
    const response = await post(path, body);
    lastSlowPlace = SLOW.test(path) ? place : lastSlowPlace;
    return response;
  } catch (e) {
    complain(e.message, place);
  } finally {
    button.ariaDisabled = null;
  }
}
