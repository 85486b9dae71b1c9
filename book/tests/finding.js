// Finding the weeks, plans, drills and answers, in a real browser.

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {weeks} from '../build/course.js';
import {askedAs, namesOf} from '../build/names.js';
import {designs, exercisePages, link, pageOf, read} from '../build/repository.js';
import {PHONE, follow, started, visit} from './browser.js';

const week = number => link(weeks[number - 1].page);
const INTERVIEW_PLAN = '/docs/syllabus.html#two-weeks-of-interview-preparation';

const FIRST = {
  'hash table': week(1), 'eviction': week(2), 'persistence': week(3), 'replication': week(4), 'consistent hashing': week(5),
  'sharding': week(5), 'Redis Cluster': week(6), 'cluster': week(6), 'raft': week(7), 'consensus': week(7), 'Ratis': week(8),
  'week 7': week(7), 'week4': week(4), 'week 2 plan': `${week(2)}plan.html`,
  'interview plan': INTERVIEW_PLAN, 'two-week plan': INTERVIEW_PLAN,
  'study plan': '/docs/syllabus.html#eight-weeks-of-self-study', 'semester': '/docs/syllabus.html#a-14-week-term',
  'drills': '/exercises/', 'trie': '/exercises/autocomplete.html', 'skip list': '/exercises/skip-list.html',
  'LRU cache': '/exercises/lru-cache.html', 'HyperLogLog': '/exercises/distinct-counter.html',
  'token bucket': '/exercises/token-bucket.html', 'consistent hashing drill': '/exercises/hash-ring.html',
  'Design Hit Counter': '/exercises/window-counter.html', 'Time Based Key-Value Store': '/exercises/versioned-store.html',
  'producer consumer': '/exercises/blocking-queue.html', 'install': '/docs/install.html', 'getting started': '/START-HERE.html',
  // A longer query is not captured by a name that it contains.
  'replication backlog': exercisePages.map(link).find(address => address.includes('/4.1-')),
};

test('the search lists a week, plan or drill first for its usual names', () => visit('/', {}, async page => {
  await started(page);
  await page.keyboard.press('Control+k');
  const input = page.locator('.VPLocalSearchBox input');
  const best = page.locator('.VPLocalSearchBox .result').first();
  const found = {};
  for (const [query, address] of Object.entries(FIRST)) {
    await input.fill('');
    await best.waitFor({state: 'detached'});
    await input.fill(query);
    const href = await best.getAttribute('href');
    found[query] = address.includes('#') ? href : href.replace(/#.*/, '');
  }
  assert.deepEqual(found, FIRST);
  await input.fill('getting started');
  await page.locator('.VPLocalSearchBox .result[href^="/docs/install.html"]').first().waitFor();
}));

test('the search finds a page by another form of its title, and by a question', () => visit('/', {}, async page => {
  await started(page);
  await page.keyboard.press('Control+k');
  const input = page.locator('.VPLocalSearchBox input');
  const results = page.locator('.VPLocalSearchBox .result');
  for (const [query, name] of Object.entries({
    'rate limiting': 'rate-limiter-service', 'how to grade': 'grading', 'url shortening': 'url-shortener',
    'what is a quorum': '5.5-replication-and-quorums', 'settings': 'settings',
  })) {
    await input.fill('');
    await results.first().waitFor({state: 'detached'});
    await input.fill(query);
    await page.locator('.VPLocalSearchBox :is(.result, .no-results)').first().waitFor();
    const best = await results.evaluateAll(list => list.slice(0, 3).map(({pathname}) => pathname));
    assert.ok(best.some(path => path.endsWith(`/${name}.html`)), `${query} finds ${best}`);
  }
}));

test('the search lists the finale first, and a phone shows each of its results', () => visit('/', {viewport: PHONE}, async page => {
  await started(page);
  await page.keyboard.press('Control+k');
  await page.locator('.VPLocalSearchBox input').fill('finale');
  const best = page.locator('.VPLocalSearchBox .result').first();
  const [path, anchor] = (await best.getAttribute('href')).split('#');
  assert.equal(path, `${week(8)}wrap-up.html`);
  await best.click();
  const run = page.locator(`[id="${anchor}"] ~ :is(pre, div)`, {hasText: 'faults: linearizable'});
  const {text, right} = await run.evaluate(block => {
    const range = document.createRange();
    range.selectNodeContents(block);
    return {text: block.textContent, right: range.getBoundingClientRect().right};
  });
  assert.ok(right <= PHONE.width, `the results end at ${right} pixels`);
  assert.ok(read(path.slice(1).replace(/html$/, 'md')).includes(text), text);
}));

test('every drill has names from interviews, and no other page has claimed them', () => {
  const rows = askedAs('exercises');
  assert.ok(rows.length > 20);
  for (const [path, names] of rows) {
    const page = pageOf.get(path);
    const indexed = namesOf(`${link(page)}#${page.headings[0].anchor}`).split(',');
    assert.match(names, /^ [a-z]/i, path);
    assert.deepEqual(names.trim().toLowerCase().replaceAll('-', ' ').split(', ').filter(name => !indexed.includes(name)), [], path);
  }
});

test('the sidebar lists the drills in the order of their index', () => visit('/exercises/', {}, async page => {
  const rows = [...read('exercises/README.md').matchAll(/^\| \[.+?\]\(([\w-]+)\.md\)/gm)].map(([, name]) => `/exercises/${name}.html`);
  assert.ok(rows.length > 20);
  await started(page);
  const links = page.locator('.VPSidebar a[href^="/exercises/"]');
  await links.first().waitFor({state: 'attached'});
  const listed = await links.evaluateAll(list => list.map(each => each.getAttribute('href')));
  assert.deepEqual(listed.filter(href => rows.includes(href)), rows);
}));

test('a design opens and closes all its answers, but not the hints or solution of its lab', () => visit(link(designs[0]), {}, async page => {
  await started(page);
  const summaries = state => page.locator(`.vp-doc details${state} > summary`).allTextContents();
  for (const design of designs.slice(0, 2)) {
    await follow(page, {link: link(design), title: design.title});
    await page.getByRole('button', {name: 'Open all answers'}).click();
    assert.ok((await summaries('[open]')).includes('Model answer'));
    const closed = await summaries(':not([open])');
    assert.deepEqual(closed, [...design.text.match(/(?<=<summary>)Hint [^<]*/g), 'Reference solution']);
  }
  await page.getByRole('button', {name: 'Close all answers'}).click();
  assert.deepEqual(await summaries('[open]'), []);
}));
