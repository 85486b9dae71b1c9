// Every link of every page leads somewhere, to the very heading or line that it names.

import assert from 'node:assert/strict';
import {mkdirSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {test} from 'node:test';
import {linksOf, sidebar, weeks} from '../build/course.js';
import {ROOT, exercisePages, files, link, pages, read} from '../build/repository.js';
import {checkLinks} from './dead-links.js';

const SITE = join(ROOT, 'book/target/site');
const BASE = process.env.BASE ?? '/';

test('no link of the book is dead', () => {
  const {count, dead} = checkLinks(SITE, BASE);
  assert.ok(count > 1000, `only ${count} links were found`);
  assert.deepEqual(dead, []);
});

test('the sidebar lists every page once, and each week with its exercises in the order of the course', () => {
  const groups = sidebar({board: {link: '/board.html'}, mutants: []});
  assert.deepEqual(linksOf(groups).sort(), ['/board.html', ...pages.map(link)].sort());
  const named = groups.filter(({text}) => /^Week \d: \w/.test(text));
  assert.deepEqual(named.map(({text}) => Number(text[5])), [1, 2, 3, 4, 5, 6, 7, 8]);
  for (const {text, items} of named) {
    assert.deepEqual(items.map(item => item.text).filter(title => !/^\d/.test(title)).slice(0, 5),
      ['Introduction', 'Predictions', 'Bug hunts', 'Wrap-up', 'Day-by-day plan'], text);
    const numbers = linksOf(items).flatMap(to => to.match(/\/\d\.(\d+)-/)?.[1] ?? []).map(Number);
    assert.deepEqual(numbers, numbers.toSorted((a, b) => a - b), text);
  }
  const project = linksOf(groups.find(({text}) => text === 'Project track')?.items ?? []);
  assert.deepEqual(project.sort(), pages.filter(({path}) => /^(exercises|solutions)\/project\//.test(path)).map(link).sort());
  const design = linksOf(groups.find(({text}) => text === 'System design')?.items ?? []);
  assert.deepEqual(design.sort(), pages.filter(({path}) => path.startsWith('exercises/system-design/')).map(link).sort());
});

test('the footers follow the core path through all weeks, and no page repeats its navigation line', () => {
  const chain = weeks.flatMap(({page, folder}) =>
    [link(page), ...exercisePages.filter(({path}) => path.startsWith(`${folder}/`)).map(link), `/${folder}/wrap-up.html`]);
  const optional = new Set(exercisePages.filter(({exercise}) => exercise.optional).map(link));
  const isCore = path => !optional.has(path);
  chain.forEach((path, at) => {
    const html = readFileSync(join(SITE, path.replace(/\/$/, '/index.html')), 'utf8');
    const footer = kind => html.match(new RegExp(`pager-link ${kind}" href="([^"]+)"`))?.[1].replace(BASE, '/').replace(/\/index\.html$/, '/');
    assert.deepEqual([footer('prev'), footer('next')],
      [chain.slice(0, at).findLast(isCore) ?? '/START-HERE.html', chain.slice(at + 1).find(isCore)], path);
    const offered = html.match(/<p>Optional: <a href="([^"]+)"/)?.[1].replace(BASE, '/');
    assert.equal(offered, isCore(chain[at + 1]) ? undefined : chain[at + 1], path);
    assert.doesNotMatch(html, /(Previous|Next): <a/, path);
  });
});

test('every class that the map to Redis names is there', () => {
  const classes = new Set(files().filter(path => path.endsWith('.java')).map(path => path.replace(/^.*\/|\.java$/g, '')));
  const rows = read('book/redis-source.md').split('\n').filter(line => line.startsWith('| [`'));
  assert.ok(rows.length > 30);
  const named = rows.flatMap(row => [...row.split('|')[1].matchAll(/`(\w+)`/g)].map(match => match[1]));
  assert.deepEqual(named.filter(name => !classes.has(name)), []);
});

test('copies of what a command replaced are no pages', () => {
  const copy = join(ROOT, 'kept/of-a-test');
  mkdirSync(copy, {recursive: true});
  try {
    writeFileSync(join(copy, 'README.md'), '# An old lesson');
    assert.deepEqual(files().filter(path => path.startsWith('kept/')), []);
  } finally {
    rmSync(copy, {recursive: true});
  }
});
