// The options of the search. A query for a term lists the page that teaches it first.

import {targets} from './markdown.js';
import {askedAs, namesOf} from './names.js';
import {DESIGN, exercisePages, link, pageOf, resolve} from './repository.js';
import {otherForms} from './word-forms.js';

/** The terms that a section teaches, by its address: an exercise's title, glossary entries, and a design's other names. */
const taught = new Map();

function teach(page, anchor, terms) {
  const id = `${link(page)}#${anchor ?? page.headings[0]?.anchor}`;
  taught.set(id, `${taught.get(id) ?? ''} ${terms}`);
}

exercisePages.filter(({exercise}) => !exercise.group).forEach(page => teach(page, null, page.title));
for (const [, term, where] of (pageOf.get('GLOSSARY.md')?.text ?? '').matchAll(/^\| \*\*(.+?)\*\*.*\|([^|]*)\|$/gm)) {
  const [first] = targets(where);
  const page = first && pageOf.get(resolve('GLOSSARY.md', first.to));
  if (page) {
    teach(page, first.to.match(/#(.+)$/)?.[1], term);
  }
}
askedAs(DESIGN).forEach(([path, names]) => teach(pageOf.get(path), null, names));
if (pageOf.has('docs/install.md')) {
  teach(pageOf.get('docs/install.md'), null, 'getting started');
}

/** The HTML to index. Mutant pages are left out because they reveal solutions, and highlighting because it is slow. */
function indexedHtml(text, env, md) {
  if (env.relativePath.startsWith('kill-matrix/')) {
    return '';
  }
  const {highlight} = md.options;
  md.options.highlight = null;
  try {
    return md.render(text, Object.assign(env, {isForSearch: true}));
  } finally {
    md.options.highlight = highlight;
  }
}

// VitePress sends these functions to the browser as text, so those that run there can use only their arguments.
export const searchOptions = base => ({
  _render: indexedHtml,
  miniSearch: {
    options: {
      fields: ['title', 'titles', 'text', 'terms', 'names', 'forms'],
      storeFields: ['title', 'titles', 'names'],
      // Runs only during the build.
      extractField: (section, field) => {
        const id = section.id.slice(base.length - 1);
        if (field === 'forms') {
          return section.titles.length === 0 ? otherForms(section.title) : undefined;
        }
        return field === 'names' ? namesOf(id) : field === 'terms' ? taught.get(id) : section[field];
      },
      // An exercise number such as 1.2 is one token.
      tokenize: text => text.split(/(?:(?!(?<=\d)\.(?=\d))[\n\r\p{Z}\p{P}])+/u),
    },
    searchOptions: {
      combineWith: 'AND',
      boost: {terms: 16, title: 4, text: 2, titles: 1, forms: 1},
      fuzzy: term => (/\d/.test(term) || term.length < 6 ? false : 0.2),
      // Otherwise 7.2 would also find 7.21.
      prefix: term => !/^p?\d+\.\d+$/.test(term),
      // MiniSearch shows the whole query only to this function, which runs before boostDocument.
      tokenize: query => {
        const words = query.toLowerCase().match(/(?:[^\n\r\p{Z}\p{P}]|(?<=\d)\.(?=\d))+/gu) ?? [];
        globalThis.searchQuery = words.join(' ');
        // Every term must match, so drop the words that only turn the query into a question.
        const terms = words.filter(word => !/^(a|an|are|can|do|does|how|i|is|to|what|why)$/.test(word));
        return terms.length > 0 ? terms : words;
      },
      boostDocument: (id, _term, {names}) => {
        if (names?.split(',').includes(globalThis.searchQuery)) {
          return 1000;
        }
        return /\/(week\d|exercises\/|GLOSSARY)/.test(id) ? 1 : 0.3;
      },
    },
  },
});
