// The pages about mutants, with and without the proof's report.

import assert from 'node:assert/strict';
import {spawnSync} from 'node:child_process';
import {cpSync, mkdtempSync, renameSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {afterEach, beforeEach, test} from 'node:test';
import {modules} from '../build/course.js';
import {killPages, missingFrom} from '../build/kills.js';
import {REPORT, readReport} from '../build/report.js';
import {ROOT} from '../build/repository.js';
import {TRACE, TRACE_PATH, writeFixture} from './fixture.js';

const all = modules();
let checkout;

beforeEach(() => {
  checkout = mkdtempSync(join(tmpdir(), 'book-'));
});
afterEach(() => rmSync(checkout, {recursive: true}));

const pages = () => killPages(all, readReport(checkout)).map(({file, text}) => `${file}\n${text}`).join('\n');

test('without a report, the pages list the mutants and link to no trace', () => {
  const text = pages();
  for (const part of ['Killed by', 'Seeds to kill: ', '| not run |', 'prove --only mutants']) {
    assert.ok(text.includes(part), part);
  }
  assert.doesNotMatch(text, /runs\/|class="says"/);
});

test('a report adds its messages and traces', () => {
  writeFixture(checkout);
  const text = pages();
  for (const part of ['matches("[a^]", "^")', `href="runs/${TRACE}"`, 'kill-matrix/runs/index.md']) {
    assert.ok(text.includes(part), `${part}: does tests/fixture still name existing mutants?`);
  }
});

test('a trace that two mutants wrote is left out', () => {
  writeFixture(checkout);
  cpSync(join(checkout, REPORT, 'week05.txt'), join(checkout, REPORT, 'week07.txt'));
  assert.doesNotMatch(pages(), /runs\//);
});

test('publishing requires every mutant and a trace', () => {
  writeFixture(checkout);
  const {status, stderr} = spawnSync(process.execPath, [join(ROOT, 'book/build/check-report.js')],
    {env: {...process.env, PROOF_CHECKOUT: checkout}, encoding: 'utf8'});
  assert.equal(status, 1);
  assert.match(stderr, /mutants of week05/);

  renameSync(join(checkout, REPORT, 'week05.txt'), join(checkout, REPORT, 'week05-fixture.txt'));
  // The lists have the format of a report.
  cpSync(join(ROOT, 'coursekit/workshop/src/main/resources/mutants'), join(checkout, REPORT), {recursive: true});
  assert.deepEqual(missingFrom(readReport(checkout), all), []);
  rmSync(join(checkout, TRACE_PATH));
  assert.deepEqual(missingFrom(readReport(checkout), all), ['the simulation traces']);
});
