// Lays out the recorded runs of the finale and the store's judge. On a phone, the result of each
// fault goes below it, because it would otherwise be off the screen.

/** A line with a time, a fault and its result. */
const EVENT = /^( +\d+:\d\d {2})(\S.*? {2,})(\S.*)\n/gm;

/** @param {string} text of a code block */
export const isTimeline = text => text.search(EVENT) >= 0;

/**
 * The block as HTML, with its text unchanged.
 * @param {string} text
 * @param {(text: string) => string} escapeHtml
 */
export function drawTimeline(text, escapeHtml) {
  const events = escapeHtml(text).replace(EVENT,
    '<span class="event"><span>$1</span><span>$2</span><span>$3\n</span></span>');
  return `<pre class="results timeline" tabindex="0">${events}</pre>\n`;
}
