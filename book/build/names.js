// The usual names of the weeks, plans, drills and setup pages. A search for exactly such a name lists its section first.

import {posix} from 'node:path';
import {weeks} from './course.js';
import {DESIGN, drills, link, pageOf} from './repository.js';

/** What each week is called besides its number and its title. */
const WEEK_TOPICS = {
  1: ['hash table', 'hash tables', 'concurrency'],
  2: ['expiration', 'expiry', 'eviction'],
  3: ['persistence'],
  4: ['replication'],
  5: ['sharding'],
  6: ['cluster'],
  7: ['raft', 'consensus'],
  8: ['ratis', 'apache ratis'],
};

const OTHERS = {
  'START-HERE.md': ['start here', 'getting started', 'get started', 'quick start', 'quickstart', 'setup', 'set up'],
  'docs/install.md': ['install', 'installation', 'installing', 'how to install', 'download'],
  'docs/grading.md': ['grading', 'grade', 'how to grade'],
  'docs/syllabus.md#two-weeks-of-interview-preparation':
    ['interview plan', 'two-week plan', '2-week plan', 'interview prep', 'interview preparation'],
  'docs/syllabus.md#eight-weeks-of-self-study': ['study plan', 'self-study', 'eight-week plan', '8-week plan'],
  'docs/syllabus.md#a-14-week-term': ['term plan', 'semester plan', 'semester', '14-week plan', '14-week term'],
  'exercises/README.md': ['drills', 'interview drills', 'coding drills'],
  'exercises/token-bucket.md': ['rate limiter drill'],
  'exercises/autocomplete.md': ['trie'],
  'exercises/timer-wheel.md': ['timing wheel'],
  'exercises/project/README.md': ['project track'],
  [`${DESIGN}/README.md`]: ['system design'],
};

/** Each page in the tables of a folder's README, with the text of its column "Often asked as". */
export const askedAs = folder => [...(pageOf.get(`${folder}/README.md`)?.text ?? '').matchAll(/^\| \[.+?\]\((.+?)\) \|([^|]*)\|/gm)]
  .map(([, file, names]) => [`${folder}/${file}`, names]);

/** The address of the section that has each name. */
const sectionOf = new Map();

/** The first section to claim a name keeps it. A handout lacks some of the pages. */
function name(place, names) {
  const [path, anchor] = place.split('#');
  const page = pageOf.get(path);
  for (const each of page ? names : []) {
    const words = each.toLowerCase().split(/[\p{Z}\p{P}]+/u).filter(Boolean).join(' ');
    sectionOf.set(words, sectionOf.get(words) ?? `${link(page)}#${anchor ?? page.headings[0].anchor}`);
  }
}

for (const {page, folder} of weeks) {
  const number = folder.match(/\d+$/)[0];
  name(page.path, [`week ${number}`, `week${number}`, page.title, page.title.replace(/^.*?: /, ''), ...WEEK_TOPICS[number] ?? []]);
  name(`${folder}/plan.md`, [`week ${number} plan`]);
}
Object.entries(OTHERS).forEach(([place, names]) => name(place, names));
const lastWrapUp = pageOf.get('week07-raft/week8/wrap-up.md');
if (lastWrapUp) {
  // The section that defines the term.
  const line = lastWrapUp.text.split('\n').findIndex(text => text.includes('**finale**'));
  const section = lastWrapUp.headings.findLast(heading => heading.line <= line) ?? lastWrapUp.headings[0];
  name(`${lastWrapUp.path}#${section.anchor}`, ['finale', 'the finale']);
}
for (const {path, title} of drills) {
  name(path, [title, posix.basename(path, '.md')].flatMap(each => [each, `${each} drill`]));
}
for (const [path, names] of askedAs('exercises')) {
  name(path, names.split(',').flatMap(each => [each, `design ${each}`]));
}

/** The names of a section, in lower case without punctuation and separated by commas, or undefined. */
export const namesOf = section => [...sectionOf].filter(([, id]) => id === section).map(([words]) => words).join(',') || undefined;
