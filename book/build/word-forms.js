// Lets a search for "rate limiting" find the title "Rate limiter". Stemming the query instead would
// rank other forms as high as the word itself, so that "settings" would list the pages about sets.

import {stemmer} from 'stemmer';
import {pages} from './repository.js';

/** @param {string} text */
const wordsOf = text => text.toLowerCase().match(/[a-z]+/g) ?? [];

/** @type {Map<string, string[]>} the course's words by their stem */
const byStem = new Map();
for (const word of new Set(pages.flatMap(({text}) => wordsOf(text)))) {
  byStem.set(stemmer(word), [...byStem.get(stemmer(word)) ?? [], word]);
}

/**
 * The other forms of a title's words: those that the course uses, and the one in -ing.
 * @param {string} title
 * @returns {string} words separated by spaces
 */
export function otherForms(title) {
  const words = wordsOf(title);
  const forms = words.map(word => stemmer(word))
    .flatMap(stem => [...byStem.get(stem) ?? [], `${stem.replace(/e$/, '')}ing`]);
  return [...new Set(forms)].filter(form => !words.includes(form)).join(' ');
}
