// The fold that leads from an exercise to its reference solution.

import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {test} from 'node:test';
import {ROOT, designs, drills, exercisePages, files, link, read} from '../build/repository.js';

/**
 * The links in a built page's fold, which must be closed and directly follow the last hint.
 * @param {{path: string, file: string}} page
 * @returns {{href: string, text: string}[]}
 */
function foldOf(page) {
  const html = readFileSync(join(ROOT, 'book/target/site', link(page)), 'utf8');
  const [before, after] = html.split('<details class="reference">');
  assert.ok(after, `${page.path} has no fold`);
  assert.doesNotMatch(after, /<summary>Hint /, page.path);
  assert.match(before.slice(before.lastIndexOf('<summary>')), /^<summary>Hint .*<\/details>\s*$/s,
    page.path);
  return [...after.split('</details>')[0].matchAll(/<a href="([^"]+)"[^>]*>([^<]+)/g)]
    .map(([, href, text]) => ({href, text}));
}

/** The methods of earlier exercises that an exercise changes, each with the marker of its region. */
const EXTENDED = {
  '4.5': {'ReplicaLink.received': 'exercise 4.2'},
  '4.6': {'ReplicaLink.tick': 'exercise 4.2'},
  '4.7': {'Primary.ack': 'exercise 4.3'},
  '4.8': {'Primary.partialResync': 'exercise 4.5'},
  '8.3': store({applyTransaction: 'exercise 8.1', loadLatestSnapshot: 'solution 8.2', takeSnapshot: 'exercise 8.2'}),
  '8.4': store({applyTransaction: 'exercise 8.1', execute: 'solution 8.1', query: 'exercise 8.1'}),
  '8.5': store({applyTransaction: 'exercise 8.1', execute: 'solution 8.1', answer: 'solution 8.1',
    query: 'exercise 8.1', loadLatestSnapshot: 'solution 8.2', takeSnapshot: 'exercise 8.2'}),
};

/** @param {Record<string, string>} markers by the name of a method of week 8's state machine */
function store(markers) {
  return Object.fromEntries(Object.entries(markers).map(([name, marker]) => [`StoreStateMachine.${name}`, marker]));
}

/**
 * The method that a link opens: its first line, and the last marker that begins before its end.
 * @param {string} href
 */
function methodAt(href) {
  const [, path, line] = href.match(/\/code\/(solutions\/.*)\.html#L(\d+)$/);
  const lines = read(path).split('\n');
  const declaration = lines[line - 1];
  const end = lines.indexOf(`${declaration.match(/^ */)[0]}}`, line);
  const markers = (/** @type {number} */ from) => lines.slice(from, end).join('\n').match(/(?<=\/\/ )(exercise|solution) \S+(?= begin)/g) ?? [];
  return {declaration, inside: markers(line), last: markers(0).at(-1)};
}

const lessons = exercisePages.filter(({path}) => path.startsWith('week'));
const namedLinks = page => foldOf(page).map(({href, text}) => ({href, text: text.replace(/^(\w+) constructor$/, '$1.$1')}));

test('a lesson links to the reference of each method that it asks for, in their order, and then to those that it extends', () => {
  assert.ok(lessons.length > 100);
  for (const page of lessons) {
    const {id} = page.exercise;
    const links = namedLinks(page);
    const asked = page.text.match(/(?<=^\s*(?:-|\d+\.) \[)\w+\.\w+(?=\]\(\S*src\/main)/gm);
    const extended = EXTENDED[id] ?? {};
    assert.deepEqual(links.map(({text}) => text), [...new Set([...asked, ...Object.keys(extended)])], page.path);
    for (const {href, text} of links) {
      const {declaration, inside, last} = methodAt(href);
      assert.ok(href.includes(`/${text.split('.')[0]}.java.html#`), `${text} opens ${href}`);
      assert.ok(declaration.includes(` ${text.split('.')[1]}(`), `${text} opens ${declaration}`);
      // The name alone could be that of an overload.
      assert.ok(text in extended ? last === extended[text] : inside.includes(`exercise ${id}`), `${page.path}: ${text} is in ${last}`);
    }
  }
});

test('the fold leaves out no region of an exercise, and no method that the page says to extend', () => {
  const markers = files('solutions').filter(path => /^solutions\/week.*\/src\/main\/.*\.java$/.test(path))
    .flatMap(path => read(path).match(/(?<=\/\/ )exercise \S+(?= begin)/g) ?? []);
  for (const page of lessons) {
    const links = namedLinks(page);
    const isOwn = (/** @type {string} */ marker) => marker === `exercise ${page.exercise.id}`;
    assert.deepEqual(links.flatMap(({href}) => methodAt(href).inside).filter(isOwn), markers.filter(isOwn), page.path);
    const linked = links.flatMap(({text}) => text.split('.'));
    const named = page.text.match(/(?<=extend your (own )?`)\w+/gi) ?? [];
    assert.deepEqual(named.filter(name => !linked.includes(name)), [], page.path);
  }
});

test('each drill, design and project stage links to its reference', () => {
  const tested = drills.filter(({text}) => /^Test: /m.test(text));
  const stages = exercisePages.filter(({path}) => path.startsWith('exercises/project/'));
  for (const [group, target] of [[tested, /\/code\/solutions\/exercises\/.*#L\d+$/],
    [designs, /\/code\/solutions\/system-design\//], [stages, /\/solutions\/project\/$/]]) {
    assert.ok(group.length > 10);
    for (const page of group) {
      foldOf(page).forEach(({href}) => assert.match(href, target, page.path));
    }
  }
});
