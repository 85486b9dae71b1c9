// The colors that the simulator's trace viewer gives to terms.

import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {after, test} from 'node:test';
import {chromium} from 'playwright-core';
import {withViewer} from '../build/demos.js';

const executablePath = execFileSync('sh', ['-c', 'command -v chromium'], {encoding: 'utf8'}).trim();
const browser = await chromium.launch({executablePath});
after(() => browser.close());

/** The background color of each entry, in a trace of one step. A log is the terms of its entries. */
async function colorsOf(logs, colorScheme) {
  const cells = [];
  const views = logs.map((log, node) =>
    [node, 0, 0, log.map((term, at) => cells.push([at + 1, at + 1, `${term}`, '', term, 0]) - 1)]);
  const steps = [[0, -1, 0, [[0, 0, 0]], views, -1, []]];
  const trace = {nodes: logs.length, isLog: true, texts: [''], faults: [], cells, steps};
  const page = await browser.newPage({colorScheme});
  await page.setContent(withViewer(`<style>{{viewer.css}}</style>{{viewer.html}}
    <script type="application/json" id="trace">${JSON.stringify(trace)}</script><script>{{sequence.js}}{{viewer.js}}</script>`));
  return page.$$eval('.node:not(.axis)', rows =>
    rows.map(row => [...row.querySelectorAll('.cell')].map(cell => getComputedStyle(cell).backgroundColor)));
}

const terms = count => Array.from({length: count}, (_, at) => at + 1);

const CASES = {
  'a term beside more terms than the palette has colors': [terms(12), terms(12).map(() => 101)],
  'a faulty log whose terms decrease': [[...terms(9), 1]],
  'twenty terms in one column': terms(20).map(term => [8 * term]),
};

for (const [name, logs] of Object.entries(CASES)) {
  test(`neighboring terms differ in color: ${name}`, async () => {
    for (const scheme of ['light', 'dark']) {
      const colors = await colorsOf(logs, scheme);
      const entries = logs.flatMap((log, node) => log.map((term, at) => ({node, at, term, color: colors[node][at]})));
      for (const one of entries) {
        assert.notEqual(one.color, 'rgba(0, 0, 0, 0)');
        for (const other of entries.filter(({node, at}) => at === one.at + (node === one.node ? 1 : 0))) {
          assert.equal(one.color === other.color, one.term === other.term, `terms ${one.term} and ${other.term}`);
        }
      }
    }
  });
}
