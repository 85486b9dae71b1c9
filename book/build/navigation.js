// A lesson ends with a line of previous and next links. The book shows them in its page footer instead.

import {address} from './repository.js';

const LINE = /\n(?=Previous: \[|.* · Next: \[)(.*)\s*$/;

/**
 * Separates a page from its navigation line. The optional pages that the line offers stay, just above the footer.
 * @returns `{text, prev, next}`. Without such a line there is only `text`, and the footer follows the sidebar.
 */
export function splitNavigation({path, text}) {
  const [tail, line] = text.match(LINE) ?? [];
  if (!line) {
    return {text};
  }
  const neighbor = label => {
    const [, title, target] = line.match(new RegExp(`${label}: \\[(.+?)\\]\\(([^)]+)\\)`)) ?? [];
    return title ? {text: title.replaceAll('`', ''), link: address(path, target)} : false;
  };
  const optional = line.match(/ · ((?:Optional|Also optional): .*)/)?.[1];
  const body = text.slice(0, -tail.length) + (optional ? `\n---\n\n${optional}\n` : '');
  return {text: body, prev: neighbor('Previous'), next: neighbor('Next')};
}
