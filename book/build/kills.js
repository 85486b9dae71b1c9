// The kill matrix: every wrong solution of the lists, the test that finds it out, and what the test says.

import {join} from 'node:path';
import {readFolder} from './report.js';
import {ROOT} from './repository.js';
import {runsPage} from './runs.js';
import {testsOf} from './tests.js';

const LISTS = join(ROOT, 'coursekit/workshop/src/main/resources/mutants');
export const SEEDS = join(ROOT, 'book/seeds');
export const PROVE = './course author prove --only mutants';

const DEATHS = {wrong: 'an assertion fails', crash: 'the code under test throws an exception', timeout: 'the test times out'};

/** The entries of a list or a report: `{mistake, edits: [{file, find, put}], killers: [{test, says}], death, rates}`. */
export function entries(text) {
  const found = [];
  let block = null;
  for (const line of text.split('\n')) {
    const [, word, value = ''] = line.match(/^(mistake|hunt|file|find|put|killed by|dies by|says|seeds):(?: (.*))?$/) ?? [];
    if (!word) {
      block?.push(line);
      continue;
    }
    const entry = found.at(-1);
    const lines = value ? [value] : [];
    block = value ? null : lines;
    switch (word) {
      case 'mistake': found.push({mistake: value, edits: [], killers: [], death: 'wrong'}); break;
      case 'file': entry.file = value; break;
      case 'find': entry.edits.push({file: entry.file, find: lines, put: []}); break;
      case 'put': entry.edits.at(-1).put = lines; break;
      case 'killed by': entry.killers.push({test: value, says: []}); break;
      case 'dies by': entry.death = value; break;
      case 'seeds': entry.rates = value; break;
      case 'says': entry.killers.at(-1).says = lines; break;
    }
  }
  return found;
}

/** The pages: `{file, title, text}`, the summary first and the traces, if any, last. A handout has none. */
export function killPages(modules, report) {
  const all = modules.map(module => ({module, ...matrix(module, report)})).filter(({wrong}) => wrong.length > 0);
  const mistakes = new Map(all.flatMap(({wrong}) => wrong).map(entry => [drawing(entry), escape(entry.mistake)]));
  const traces = report.traces.length > 0 ? [runsPage(report.traces, mistakes)] : [];
  return all.length > 0 ? [summary(all), ...all.map(page), ...traces] : [];
}

/** Describes what a report lacks, in one line for each module. */
export function missingFrom(report, modules) {
  const lines = modules.flatMap(module => {
    const missing = matrix(module, report).wrong.filter(({isReported}) => !isReported);
    return missing.length > 0 ? `${missing.length} of the mutants of ${module.key}, such as "${missing[0].mistake}"` : [];
  });
  return report.traces.length > 0 ? lines : [...lines, 'the simulation traces'];
}

function matrix({key}, report) {
  const of = files => files
    .filter(({name}) => new RegExp(`^${key}(-[\\w-]+)?\\.txt$`).test(name))
    .flatMap(({text}) => entries(text));
  const reported = new Set(of(report.messages).filter(({rates}) => !rates).map(({mistake}) => mistake));
  const messages = new Map();
  const simulated = new Map();
  for (const {mistake, killers, rates} of of([...readFolder(SEEDS), ...report.messages])) {
    killers.forEach(({test, says}) => messages.set(`${mistake} ${test}`, says));
    rates && simulated.set(mistake, rates);
  }
  return {wrong: of(readFolder(LISTS)).map(entry => ({
    ...entry,
    rates: simulated.get(entry.mistake),
    isReported: reported.has(entry.mistake),
    killers: entry.killers.map(({test}) => {
      const says = messages.get(`${entry.mistake} ${test}`) ?? [];
      const drawn = drawing({killers: [{says}]});
      return {test, says, trace: report.traces.find(({name}) => name === drawn)};
    }),
  }))};
}

const isComplete = wrong => wrong.every(({isReported}) => isReported);

const INCOMPLETE = `Failure messages and simulation traces are missing, because the proof has not run these mutants in this checkout. To add them, run \`${PROVE}\` and build the book again.`;

function summary(all) {
  const rows = all.map(({module, wrong}) => {
    const by = death => wrong.filter(entry => entry.death === death).length;
    const simulated = wrong.filter(entry => seed(entry) || /\d/.test(entry.rates)).length;
    return `| [${module.title}](${module.key}.md) | ${wrong.length} | ${by('wrong')} | ${by('crash')} | ${by('timeout')} | ${isComplete(wrong) ? simulated : 'not run'} |`;
  });
  const sum = all.reduce((total, {wrong}) => total + wrong.length, 0);
  return {file: 'kill-matrix/index.md', title: 'The kill matrix', text: `# The kill matrix

The course checks its own tests with **mutation testing**. A **mutant** is the reference solution with one small, plausible mistake, and a test **kills** a mutant if it fails on it. The ${sum.toLocaleString('en')} mutants here are model-written; they were not collected from human learners.

Each mutant names the test that must kill it. The pages below show the mistake, the changed lines, that test and its failure message. **They reveal parts of the solutions**, so solve an exercise before you read its mutants.

| module | mutants | assertion fails | exception | timeout | killed in a simulation |
|---|--:|--:|--:|--:|--:|
${rows.join('\n')}

Some mutants are also run in a simulated cluster. Their **seeds to kill** figure is the average number of seeded runs until one violates an invariant. A dash means that none of 300 runs did, so the mutant needs a dedicated test.

\`./course author prove\` fails if a listed mutant survives its test. Mutants that no test kills are explained in [Surviving mutants](../coursekit/workshop/survivors.md).
`};
}

function page({module, wrong}) {
  const tests = testsOf(module.module).exercises;
  const groups = new Map(module.exercises.map(exercise => [exercise.id, {...exercise, wrong: []}]));
  for (const entry of wrong) {
    const {test} = entry.killers[0];
    const name = test.replace(/#.*/, '');
    const id = tests.get(test) ?? tests.get(name) ?? name;
    (groups.get(id) ?? groups.set(id, {id, wrong: []}).get(id)).wrong.push(entry);
  }
  const text = [...groups.values()].filter(group => group.wrong.length > 0).map(group => `${heading(group)}\n\n${group.wrong.map(details).join('\n')}`);
  return {file: `kill-matrix/${module.key}.md`, title: module.title, text: `# Mutants: ${module.title}

Each entry is a model-written mistake. Expand it to see how it differs from the reference solution, which test kills it, and the failure message.

${isComplete(wrong) ? '' : INCOMPLETE}

${text.join('\n\n')}
`};
}

/** An exercise with the way to its lesson; where there are none, the test class. */
function heading({id, title, link}) {
  return title ? `## ${title}\n\n[Read the exercise](${link})` : `## ${id}`;
}

/** HTML, since a list of a hundred folded blocks in Markdown is slow to render. No empty line may be in it. */
function details({mistake, edits, killers, death, rates}) {
  const changes = edits.map(({file, find, put}) => `<p><code>${escape(file)}</code></p><pre class="change">`
    + `${rows('del', find)}${rows('ins', put)}</pre>`).join('');
  const deaths = killers.map(({test, says, trace}) => `<p>Killed by <code>${escape(test)}</code>: ${DEATHS[death] ?? death}.`
    + `${seeds(says, trace)}</p>`
    + (says.length ? `<pre class="says">${escape(trimmed(says).join('\n'))}</pre>` : '')).join('');
  const cluster = rates ? `<p>Seeds to kill: ${escape(rates)}.</p>` : '';
  return `<details class="kill"><summary>${escape(mistake)}</summary>${changes}${deaths}${cluster}</details>`
    .replace(/\n(?=\n)/g, '\n&#8203;');
}

const rows = (mark, lines) => trimmed(lines).map(line => `<${mark}>${escape(line) || ' '}</${mark}>`).join('\n') + (lines.length ? '\n' : '');

/** Lines without what indents them all, and without empty ones at the end. The first one may have lost its blanks. */
function trimmed(lines) {
  const some = lines.join('\n').trimEnd().split('\n').filter(line => !line.startsWith('#'));
  const rest = some.length > 1 ? some.slice(1) : some;
  const indent = Math.min(...rest.filter(line => line.trim()).map(line => line.search(/\S/)));
  return some.map(line => line.slice(Math.min(indent, line.search(/\S|$/))));
}

/** The seed of the shortest simulated run that fails. */
function seeds(says, trace) {
  const many = seed({killers: [{says}]});
  const link = trace ? ` <a href="runs/${trace.name}" target="_self">View the trace</a>.` : '';
  return many ? ` The simulation fails at seed ${many}.${link}` : '';
}

/** The file into which the simulator drew the run that found a wrong solution out, if one did. */
const drawing = ({killers}) => killers.flatMap(({says}) => says).join('\n').match(/target\/simulation\/(\S+\.html)/)?.[1];

/** The seed of the simulated run that found a wrong solution out, if one did. */
const seed = ({killers}) => killers.flatMap(({says}) => says).join('\n').match(/run of seed\s+(\d+)/)?.[1];

const escape = text => text.replace(/[&<>]/g, char => ({'&': '&amp;', '<': '&lt;', '>': '&gt;'})[char]);
