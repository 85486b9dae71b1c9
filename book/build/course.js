// The order of the book: weeks with their exercises, drills, and everything else that the repository has to read.

import {isExercise, pages} from './repository.js';
import {testsOf} from './tests.js';

const byPath = new Map(pages.map(page => [page.path, page]));

/** The folders of the weeks, each with the weeks that it teaches: `week03-replication` holds 3 and 4. */
const folders = [...new Set(pages.map(page => page.path.match(/^week\d+[^/]*(?=\/)/)?.[0]).filter(Boolean))].sort();
const firstWeek = folder => Number(folder.match(/\d+/)[0]);

export const weeks = folders.map((folder, index) => {
  const until = folders[index + 1] ? firstWeek(folders[index + 1]) : Infinity;
  const days = pages.filter(({path}) => {
    const week = Number(path.match(/week(\d+)-day-by-day\.md$/)?.[1] ?? NaN);
    return week >= firstWeek(folder) && week < until;
  });
  const more = pages.filter(({path}) => path.startsWith(`${folder}/`) && path !== `${folder}/README.md`);
  return {folder, page: byPath.get(`${folder}/README.md`), days, more};
});

const drills = pages.filter(({path}) => /^exercises\/(?!README)/.test(path));

const link = (page, anchor = '') => `/${page.file.replace(/(^|\/)index\.md$/, '$1').replace(/\.md$/, '.html')}${anchor}`;
const item = page => ({text: page.title, link: link(page)});

const exercisesOf = page => page.headings.filter(isExercise);

/** What the board needs to know: each module's exercises, where to read about them, and what they are worth. */
export function exercises() {
  const ofWeeks = weeks.map(({folder, page}) => ({
    module: folder,
    title: page.title,
    exercises: exercisesOf(page).map(({title, anchor}) => {
      const [id, ...words] = title.split(' ');
      return {id, title: words.join(' '), link: link(page, `#${anchor}`), points: points(folder, id)};
    }),
  }));
  const ofDrills = drills.map(page => {
    const id = page.path.replace(/^.*\/|\.md$/g, '');
    return {id, title: page.title, link: link(page), points: points('exercises', id)};
  });
  return [...ofWeeks, {module: 'exercises', title: 'Interview drills', exercises: ofDrills}];
}

const points = (module, id) => testsOf(module).points.get(id) ?? 1;

/** The contents beside every page; `made` are the pages that the book adds. */
export function sidebar(made) {
  const begin = ['README.md', 'START-HERE.md', 'docs/learner-tools.md', 'vibing-history/context-history.md',
    'vibing-history/collaboration-strategy.md'].map(path => byPath.get(path)).filter(Boolean);
  const internals = ['docs/architecture.md', 'docs/design-decisions.md', 'book/redis-source.md', 'docs/testing.md', 'CONTRIBUTING.md']
    .map(path => byPath.get(path)).filter(Boolean);
  const teaching = ['docs/grading.md', 'docs/authoring.md'].map(path => byPath.get(path)).filter(Boolean);
  // Every other page under docs/ belongs to the server's manual, so a new one needs no entry here.
  const manual = pages.filter(page => page.path.startsWith('docs/') && ![...begin, ...internals, ...teaching].includes(page))
    .sort((a, b) => a.title.localeCompare(b.title, 'en'));
  const survivors = byPath.get('coursekit/survivors.md');
  const shown = new Set([...begin, ...manual, ...internals, ...teaching, ...drills, survivors, byPath.get('exercises/README.md'),
    ...weeks.flatMap(({page, days, more}) => [page, ...days, ...more])]);
  const rest = pages.filter(page => !shown.has(page));
  return [
    {text: 'Begin', items: [...begin.map(item), made.board]},
    ...weeks.map(({page, days, more}) => ({
      text: page.title,
      collapsed: true,
      items: [
        {text: 'The lesson', link: link(page)},
        ...exercisesOf(page).map(({title, anchor}) => ({text: title, link: link(page, `#${anchor}`)})),
        ...[...more, ...days].map(item),
      ],
    })),
    {text: 'Interview drills', collapsed: true, items: [byPath.get('exercises/README.md'), ...drills].filter(Boolean).map(item)},
    {text: 'Server manual', collapsed: true, items: manual.map(item)},
    {text: 'Internals', collapsed: true, items: internals.map(item)},
    {text: 'Teaching', collapsed: true, items: teaching.map(item)},
    {text: 'How the course is proved', collapsed: true, items: [...made.kills, survivors && item(survivors)].filter(Boolean)},
    {text: 'More', collapsed: true, items: rest.map(item)},
  ];
}
