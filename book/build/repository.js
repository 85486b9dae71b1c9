// The repository as the book sees it: which files become pages, and at which address each file is found.

import {existsSync, readdirSync, readFileSync, statSync} from 'node:fs';
import {dirname, join, posix} from 'node:path';
import querystring from 'node:querystring';
import {fileURLToPath} from 'node:url';
import {coursePages} from './contents.js';
import {headings, targets} from './markdown.js';
import {trackedIn} from './tracked.js';

export const ROOT = join(dirname(fileURLToPath(import.meta.url)), '../..');

/** In `kept` are copies of what `./course reset` and `./course update` replaced: their links lead nowhere. */
const NOT_OURS = new Set(['target', 'node_modules', 'data', 'kept']);
const PICTURE = /\.(svg|png|jpe?g|gif|webp)$/;

/** A path under the root, with `/` between its parts, as text. */
export const read = path => readFileSync(join(ROOT, path), 'utf8').replaceAll('\r\n', '\n');

export const exists = path => existsSync(join(ROOT, path));

export const isTracked = trackedIn(ROOT);

const isFolder = path => exists(path) && statSync(join(ROOT, path)).isDirectory();

/** The files in a folder, those below it too. */
export function files(folder = '') {
  return readdirSync(join(ROOT, folder), {withFileTypes: true})
    .filter(entry => (entry.name === '.github' || !entry.name.startsWith('.')) && !NOT_OURS.has(entry.name))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap(entry => {
      const path = posix.join(folder, entry.name);
      return entry.isDirectory() ? files(path) : [path];
    });
}

/** The links of these pages work only inside the release archive. */
const ARCHIVE_CONTENTS = 'distribution/src/';

/** The home page. A handout has none, and opens with its README. */
export const HOME = 'book/home.md';

/** The page that a Markdown file becomes. VitePress skips hidden folders. */
function fileOf(path) {
  if (exists(HOME) && [HOME, 'README.md'].includes(path)) {
    return path === HOME ? 'index.md' : 'overview.md';
  }
  return path.replace(/^\.github\//, '').replace(/(^|\/)README\.md$/, '$1index.md');
}

const linkedPaths = path => targets(read(path)).flatMap(({to}) => resolve(path, to) ?? []);

/** The course's Markdown files: `{path, text, title, headings, file, exercise}`, where `file` is the page that it becomes. */
export const pages = coursePages(files().filter(path => path.endsWith('.md') && !path.startsWith(ARCHIVE_CONTENTS)), linkedPaths)
  .map(path => {
    const text = read(path);
    const all = headings(text);
    const title = all[0]?.title ?? path;
    return {path, text, headings: all, title, file: fileOf(path), exercise: exerciseOf(path, title, text)};
  });

export const pageOf = new Map(pages.map(page => [page.path, page]));

/** The position of a lesson in the table of its week's introduction, or -1. */
const rowOf = ({path}) => pageOf.get(posix.join(path, '../README.md'))?.text.search(
  new RegExp(`^\\| \\[.*\\]\\(${posix.basename(path)}\\) \\| (core|optional) `, 'm')) ?? -1;

/** The pages of the numbered exercises: a week's lessons in the order of that table, and the project's stages by number. */
export const exercisePages = pages.filter(({exercise}) => exercise).sort((a, b) =>
  (posix.dirname(a.path) === posix.dirname(b.path) && rowOf(a) - rowOf(b))
    || a.exercise.id.localeCompare(b.exercise.id, 'en', {numeric: true}));

const drillIndex = targets(pageOf.get('exercises/README.md')?.text ?? '').map(({to}) => `exercises/${to}`);

/** The drills, in the order in which their README links to them. */
export const drills = pages.filter(({path}) => /^exercises\/(?!README)[^/]+$/.test(path))
  .sort((a, b) => drillIndex.indexOf(a.path) - drillIndex.indexOf(b.path));

export const DESIGN = 'exercises/system-design';

/** The pages of the track that are not designs. */
export const DESIGN_GUIDES = ['README', 'method', 'building-blocks'].map(name => `${DESIGN}/${name}.md`);

/** The system designs, in the order in which their README links to them. */
export const designs = [...new Set(targets(pageOf.get(`${DESIGN}/README.md`)?.text ?? '').map(({to}) => to))]
  .filter(target => /^[a-z-]+\.md$/.test(target) && !DESIGN_GUIDES.includes(`${DESIGN}/${target}`))
  .flatMap(target => pageOf.get(`${DESIGN}/${target}`) ?? []);

/** The address of a page in the finished site. */
export const link = page => `/${page.file.replace(/(^|\/)index\.md$/, '$1').replace(/\.md$/, '.html')}`;

/** `{id, optional, group}` for a page such as `week7/7.1-leader-election.md` or `week1/p1.1-server.md`, otherwise null. */
function exerciseOf(path, title, text) {
  const id = path.match(/\/(?:week\d+|optional)\/(p?\d+\.\d+)-[^/]+$/)?.[1];
  if (!id) {
    return null;
  }
  const group = {'Predict': 'Predictions', 'Bug hunt': 'Bug hunts'}[title.match(/^\S+ (Predict|Bug hunt):/)?.[1]] ?? '';
  return {id, optional: /^Time: .*\(optional\)$/m.test(text), group};
}

/** What the pages link to besides each other: code gets pages of its own, pictures are copied. */
export const linked = {code: new Set(), folders: new Set(), pictures: new Set()};

/** The exercises that link to a file, as a set of pages by the path of the file. */
export const exercisesOn = new Map();

for (const page of pages) {
  for (const {to} of targets(page.text)) {
    const path = resolve(page.path, to);
    if (!path || !exists(path) || pageOf.has(path) || pageOf.has(posix.join(path, 'README.md'))) {
      continue;
    }
    if (page.exercise || drills.includes(page) || designs.includes(page)) {
      exercisesOn.set(path, (exercisesOn.get(path) ?? new Set()).add(page));
    }
    if (isFolder(path)) {
      linked.folders.add(path);
      files(path).filter(file => isTracked(file) && !PICTURE.test(file) && !file.endsWith('.md')).forEach(file => linked.code.add(file));
    } else if (PICTURE.test(path)) {
      linked.pictures.add(path);
    } else if (isTracked(path)) {
      linked.code.add(path);
    }
  }
}
// Who reads a starter may want to see the answer.
for (const path of [...linked.code]) {
  const solution = solutionOf(path);
  if (solution) {
    linked.code.add(solution);
  }
}

/** Whether a path names a figure: an SVG that is 400 units wide and so, unlike a chart, legible on a phone. */
export const isFigure = path => linked.pictures.has(path) && /^<svg [^>]*viewBox="0 0 400 /.test(read(path));

/** Our solution of a starter's file, or nothing where there is none or no difference. */
export function solutionOf(path) {
  const inModule = path.replace(`${DESIGN}/`, 'system-design/');
  const solution = `solutions/${inModule}`;
  return /^(week|exercises|system-design)[^/]*\/src\/main/.test(inModule) && isTracked(solution) && exists(solution)
    && read(solution) !== read(path) ? solution : null;
}

/** The path of a relative link's target; nothing for links that leave the repository or stay on the page. */
export function resolve(from, target) {
  if (/^([a-z][a-z+.-]*:|\/\/|#)/i.test(target)) {
    return null;
  }
  // Unlike decodeURI, this accepts a stray percent sign.
  const path = posix.join(posix.dirname(from), querystring.unescape(target.replace(/[?#].*$/, ''))).replace(/\/$/, '');
  return /^\.\.(\/|$)/.test(path) ? null : path;
}

/**
 * Where a link of a page leads in the book. One that leads nowhere stays as it is, and fails `tests/links.js`.
 * @param from the path of the page's Markdown
 * @param text the words of the link: `Dict.find` leads to the method
 */
export function address(from, target, text = '') {
  const path = resolve(from, target);
  if (path === null) {
    return target;
  }
  const anchor = target.match(/#.*$/)?.[0] ?? '';
  const page = pageOf.get(path) ?? pageOf.get(posix.join(path, 'README.md'));
  if (page) {
    return `/${page.file}${anchor}`;
  }
  if (linked.pictures.has(path)) {
    return `/${path}`;
  }
  if (linked.folders.has(path)) {
    return `/code/${path}/index.html`;
  }
  return linked.code.has(path) ? `/code/${path}.html${anchor || lineOf(path, text)}` : target;
}

/** The place of a member, from a link's words: `Dict.find`. */
function lineOf(path, text) {
  const member = text.match(/^[\w.]+\.(\w+)$/)?.[1];
  if (!member || !path.endsWith('.java')) {
    return '';
  }
  const declaration = new RegExp(`^\\s+(?!return|throw|else|new|//)[\\w<>\\[\\],.?@ ]*\\b${member}\\(`);
  const line = read(path).split('\n').findIndex(each => declaration.test(each) && !/;\s*$/.test(each));
  return line < 0 ? '' : `#L${line + 1}`;
}
