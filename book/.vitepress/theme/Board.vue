<script setup>
import {computed, onMounted, onUnmounted, ref} from 'vue';
import {withBase} from 'vitepress';
import {fromBoard, fromFile, fromProgress, nextExercise, together} from './progress.js';

const EVERY_MILLIS = 2000;
const TIMEOUT_MILLIS = 10_000;

const modules = ref([]);
const known = ref(new Map());
const runs = ref({});
const served = ref(false);
const problem = ref('');
/** Why the last refresh failed, or the empty string. */
const failure = ref('');
let timer;
let isClosed = false;

async function load(file) {
  const response = await fetch(withBase(file), {cache: 'no-store', signal: AbortSignal.timeout(TIMEOUT_MILLIS)});
  if (!response.ok) {
    throw new Error(`${file} has status ${response.status}`);
  }
  return response.json();
}

function totals(rows) {
  const done = rows.filter(({state}) => state === 'done');
  const sum = list => list.reduce((total, {points}) => total + points, 0);
  return {done: done.length, count: rows.length, points: sum(done), pointsMax: sum(rows)};
}

const weeks = computed(() => modules.value.map(module => {
  const rows = module.exercises.map(exercise => ({state: 'not started', ...exercise, ...known.value.get(exercise.id)}));
  const core = rows.filter(({optional}) => !optional);
  // The optional stages are a section of their own.
  const counted = core.length > 0 ? core : rows;
  return {...module, rows, ...totals(counted), extra: totals(rows.filter(row => !counted.includes(row)))};
}));
const next = computed(() => nextExercise(weeks.value));

/** Traces belong to a module, so they are listed once, under its last week. */
const tracesOf = week => (weeks.value.findLast(({module}) => module === week.module) === week && runs.value[week.module]) || [];

/** Asks the program that serves the book. A copy on a web server has nobody to ask. */
async function refresh() {
  if (modules.value.length === 0) {
    modules.value = await load('/exercises.json');
  }
  const told = await load('/learner.json');
  served.value = told.served;
  if (served.value) {
    known.value = new Map(told.modules.flatMap(({progress, board}) =>
      [...together(fromProgress(progress), board ? fromBoard(board) : new Map())]));
    runs.value = Object.fromEntries(told.modules.map(({module, runs}) => [module, runs]));
  }
}

async function keepRefreshing() {
  try {
    await refresh();
    failure.value = '';
  } catch (error) {
    failure.value = error.message;
  }
  if (!isClosed && (served.value || failure.value)) {
    timer = setTimeout(keepRefreshing, EVERY_MILLIS);
  }
}

async function choose(event) {
  problem.value = '';
  for (const file of event.target.files) {
    try {
      const found = fromFile(await file.text());
      if (found.size === 0) {
        throw new Error('it lists no exercises');
      }
      known.value = new Map([...known.value, ...found]);
    } catch (error) {
      problem.value = `${file.name} is not a progress.txt or board.json file of this course: ${error.message}.`;
    }
  }
}

const mark = state => ({done: '✓', begun: '◐', wrong: '✗', crashed: '✗', 'timed out': '✗'})[state] ?? '·';

onMounted(keepRefreshing);
onUnmounted(() => {
  isClosed = true;
  clearTimeout(timer);
});
</script>

<template>
  <p v-if="failure" class="problem" role="status">
    The board is not up to date ({{ failure }}), and keeps trying.
    <template v-if="served">If you have stopped <code>./course book</code>, start it again.</template>
  </p>
  <p v-else-if="served">
    This page updates after every <code>./course test</code> or <code>mvn test</code> in your clone, so you can keep it open beside your editor.
  </p>
  <div v-else>
    <p>
      Each test run writes <code>.progress/progress.txt</code> in the module's folder. Select one or more
      of these files to see your progress. They are read in your browser and are not uploaded.
    </p>
    <p><input type="file" multiple accept=".txt,.json" aria-label="Your progress.txt files" @change="choose"></p>
    <p>For a board that updates automatically, run <code>./course book</code> in your clone.</p>
  </div>
  <p v-if="problem" class="problem" role="alert">{{ problem }}</p>
  <p v-if="next" class="next">Next: <a :href="withBase(next.link)">{{ next.title }}</a></p>
  <section v-for="week in weeks" :key="week.link">
    <h2><a :href="withBase(week.link)">{{ week.title }}</a></h2>
    <p>
      {{ week.done }} of {{ week.count }} exercises, {{ week.points }} of {{ week.pointsMax }}
      points<template v-if="week.extra.pointsMax">, optional {{ week.extra.points }} of {{ week.extra.pointsMax }}</template>
    </p>
    <progress :value="week.points" :max="week.pointsMax" :aria-label="week.title"></progress>
    <template v-for="group in new Set(week.rows.map(row => row.group))" :key="group">
      <h3 v-if="group">{{ group }} <small class="optional">optional</small></h3>
      <ul>
        <li v-for="row in week.rows.filter(each => each.group === group)" :key="row.id" :data-state="row.state">
          <span class="mark" aria-hidden="true">{{ mark(row.state) }}</span>
          <span class="title">
            <a :href="withBase(row.link)">{{ row.title }}</a> <small v-if="row.optional && !group" class="optional">optional</small>
          </span>
          <span class="state">{{ row.state }}<template v-if="row.checks && row.state !== 'done'">, {{ row.checks }}</template></span>
        </li>
      </ul>
    </template>
    <p v-if="tracesOf(week).length">
      Traces of failed simulations in <code>{{ week.module }}</code>:
      <template v-for="run in tracesOf(week)" :key="run">{{ ' ' }}<a :href="`/runs/${week.module}/${run}`" target="_blank">{{ run.replace('.html', '') }}</a></template>
    </p>
  </section>
</template>

<style scoped>
progress {
  appearance: none;
  width: 100%;
  height: 6px;
  border: 0;
  background: var(--vp-c-divider);
}

progress::-webkit-progress-bar {
  background: var(--vp-c-divider);
}

progress::-webkit-progress-value {
  background: var(--vp-c-brand-3);
}

progress::-moz-progress-bar {
  background: var(--vp-c-brand-3);
}

h2 a {
  color: inherit;
  font-weight: inherit;
  text-decoration: none;
}

h3 {
  font-size: 16px;
}

ul {
  padding: 0;
  list-style: none;
}

li {
  display: flex;
  flex-wrap: wrap;
  gap: 0 10px;
  margin: 0;
  border-bottom: 1px solid var(--vp-c-divider);
  padding: 6px 0;
}

.mark {
  width: 1em;
}

.title {
  flex: 1 1 11em;
}

.state {
  margin-left: auto;
  color: var(--vp-c-text-2);
}

[data-state='done'] .mark {
  color: var(--vp-c-green-1);
}

[data-state='wrong'] .mark,
[data-state='crashed'] .mark,
[data-state='timed out'] .mark,
.problem {
  color: var(--vp-c-red-1);
}
</style>
