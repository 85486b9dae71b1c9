// The fold on an exercise's page that links to its reference solution.

import {posix} from 'node:path';
import {targets} from './markdown.js';
import {designs, drills, link, linked, pageOf, read, resolve, solutionOf} from './repository.js';

/** @typedef {{path: string, text: string, exercise: ?{id: string}}} Page */
/** @typedef {{text: string, href: string}} Link */
/** @typedef {{path: string, name: string, line: number}} Method */

const PROJECT_TOUR = 'solutions/project/README.md';

/** Matches the first line of a method or constructor, and captures its name. */
const DECLARATION =
  /^\s*(?!(?:if|for|while|switch|try|synchronized) \(|(?:return|case|new) )[\w<>[\],.?@ ]*?(\w+)\(/;

/** @param {string} line */
const indentOf = line => line.search(/\S|$/);

/**
 * The methods in which a solution marks a region of an exercise. Unlike the name in a link, a
 * marker tells overloaded methods apart.
 * @param {string} source formatted Java code
 * @param {string} id
 * @returns {{name: string, line: number}[]}
 */
const methodsOf = (source, id) => methodsWith(source, line => line.includes(`// exercise ${id} begin`));

/**
 * The methods that contain a line.
 * @param {string} source formatted Java code
 * @param {(line: string) => boolean} isWanted
 * @returns {{name: string, line: number}[]}
 */
function methodsWith(source, isWanted) {
  const lines = source.split('\n');
  const starts = lines.flatMap((line, at) => (isWanted(line) ? [declarationAround(lines, at)] : []));
  return [...new Set(starts)].filter(at => at >= 0)
    .map(at => ({name: lines[at].match(DECLARATION)[1], line: at + 1}));
}

/**
 * The methods of an exercise in one file, and those of other exercises that its `Edit:` lists name.
 * @param {Page} page
 * @param {string} path of the solution
 * @param {string} id
 * @returns {{name: string, line: number}[]}
 */
function editedMethods(page, path, id) {
  const source = read(path);
  const own = methodsOf(source, id);
  const isListed = (/** @type {string} */ name) =>
    new RegExp(`^\\s*(-|\\d+\\.) \\[${className(path)}\\.${name}\\]\\(`, 'm').test(page.text);
  const extended = [...new Set(source.match(/(?<=\/\/ exercise )\S+(?= begin)/g))]
    .flatMap(other => methodsOf(source, other))
    .filter(({name}) => isListed(name) && !own.some(method => method.name === name));
  return [...own, ...extended];
}

/**
 * The methods of earlier exercises in which a comment such as `// Exercise 8.3 adds the sessions.`
 * names a lesson. Its `Edit:` lists cannot name them all, because some are the reference's helpers.
 * @param {Page} page
 * @param {string} id
 * @returns {Method[]}
 */
function commentedMethods(page, id) {
  const namesLesson = (/** @type {string} */ line) =>
    /^\s*\/\/ Exercises? \d/.test(line) && line.match(/\d+\.\d+/g)?.includes(id);
  return [...linked.code].filter(path => path.startsWith(`solutions/${page.path.split('/')[0]}/src/main/`))
    .flatMap(path => methodsWith(read(path), namesLesson).map(method => ({path, ...method})));
}

/** @param {string} path */
const className = path => posix.basename(path, '.java');

/**
 * The index of the line that declares the method around a line, or -1.
 * @param {string[]} lines
 * @param {number} inner
 * @returns {number}
 */
function declarationAround(lines, inner) {
  const outer = lines.findLastIndex((line, at) =>
    at < inner && line.trim() !== '' && indentOf(line) < indentOf(lines[inner]));
  return outer < 0 || DECLARATION.test(lines[outer]) ? outer : declarationAround(lines, outer);
}

/**
 * The reference solutions of the starter files to which some Markdown links.
 * @param {Page} page
 * @param {string} text
 * @returns {string[]}
 */
const solutionsIn = (page, text) =>
  [...new Set(targets(text).flatMap(({to}) => solutionOf(resolve(page.path, to) ?? '') ?? []))];

/**
 * The links to a page's reference solution. A handout has no solution source, and so no links.
 * @param {Page} page
 * @returns {Link[]}
 */
export function referenceLinks(page) {
  if (page.exercise?.id.startsWith('p')) {
    const tour = pageOf.get(PROJECT_TOUR);
    return tour ? [{text: 'A tour of the reference server', href: link(tour)}] : [];
  }
  if (designs.includes(page)) {
    // A lab's solution replaces whole files.
    return solutionsIn(page, page.text.match(/^Edit:.*/m)?.[0] ?? '')
      .map(path => ({text: className(path), href: `/code/${path}.html`}));
  }
  if (!page.exercise && !drills.includes(page)) {
    return [];
  }
  const id = page.exercise?.id ?? posix.basename(page.path, '.md');
  // The `Edit:` lists give the order of implementation.
  const position = (/** @type {Method} */ {path, name}) => page.text.lastIndexOf(`[${className(path)}.${name}](`);
  const listed = solutionsIn(page, page.text)
    .flatMap(path => editedMethods(page, path, id).map(method => ({path, ...method})))
    .sort((a, b) => position(a) - position(b));
  return [...listed, ...commentedMethods(page, id)].map(({path, name, line}) => ({
    text: name === className(path) ? `${name} constructor` : `${className(path)}.${name}`,
    href: `/code/${path}.html#L${line}`,
  }));
}

/**
 * Inserts the fold after a page's last hint, or after its `Test:` line if it has no hints.
 * @param {import('vitepress').MarkdownRenderer['core']['State']['prototype']} state
 * @param {string} base the path under which the book is hosted
 */
export function insertReference({env, tokens, Token}, base) {
  const page = pageOf.get(env.frontmatter?.source);
  const links = page && !env.isForSearch ? referenceLinks(page) : [];
  if (links.length === 0) {
    return;
  }
  const isHtml = (/** @type {number} */ at, /** @type {string} */ part) =>
    tokens[at].type === 'html_block' && tokens[at].content.includes(part);
  const hint = tokens.findLastIndex((_, at) => isHtml(at, '<summary>Hint '));
  const last = hint >= 0 ? tokens.findIndex((_, at) => at >= hint && isHtml(at, '</details>'))
    : tokens.findLastIndex(({content}) => content.startsWith('Test: ')) + 1;
  // The router would look for a page of the book at the address of a source file.
  const items = links.map(({text, href}) =>
    `<li><a href="${base}${href.slice(1)}" target="_self">${text}</a></li>`);
  const content = '<details class="reference"><summary>Reference solution</summary>'
    + `<ul>${items.join('')}</ul></details>\n`;
  tokens.splice(last + 1, 0, Object.assign(new Token('html_block', '', 0), {content}));
}
