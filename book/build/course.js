// The structure of the book, derived from the layout of the files: weeks, project track, drills and manuals.

import {posix} from 'node:path';
import {DESIGN, DESIGN_GUIDES, HOME, designs, drills, exercisePages, link, pageOf, pages} from './repository.js';
import {pointsOf, testsOf} from './tests.js';

const PROJECT = 'exercises/project';

const existing = (...paths) => paths.map(path => pageOf.get(path)).filter(Boolean);
const under = folder => pages.filter(({path}) => path.startsWith(`${folder}/`));
const exercisesUnder = folder => exercisePages.filter(({path}) => path.startsWith(`${folder}/`));
const overviews = pages.filter(({path}) => /^week\d[^/]*\/README\.md$/.test(path));

/** Every folder such as `week03-replication/week4` is a week, and its README is the introduction. */
export const weeks = pages
  .filter(({path}) => /^week\d[^/]*\/week\d+\/README\.md$/.test(path))
  .map(page => ({page, folder: posix.dirname(page.path), module: page.path.split('/')[0]}));

/** The sections of the board: `{module, title, link, exercises}` for each week, the project track, the drills and the designs. */
export function sections() {
  const section = (module, page, members) => page && members.length > 0 && ({
    module,
    title: page.title,
    link: link(page),
    exercises: members.map(member => row(module, member)),
  });
  const tested = drills.filter(page => testsOf('exercises').points.has(idOf(page)));
  return [
    ...weeks.map(({module, page, folder}) => section(module, page, exercisesUnder(folder))),
    section(PROJECT, pageOf.get(`${PROJECT}/README.md`), exercisesUnder(PROJECT)),
    section('exercises', pageOf.get('exercises/README.md'), tested),
    section(DESIGN, pageOf.get(`${DESIGN}/README.md`), designs),
  ].filter(Boolean);
}

const idOf = page => page.exercise?.id ?? posix.basename(page.path, '.md');

function row(module, page) {
  const id = idOf(page);
  const {optional = false, group = ''} = page.exercise ?? {};
  return {id, title: page.title, link: link(page), optional, group, points: pointsOf(module, id)};
}

/** The modules that can have mutant lists: `{key, module, title, exercises}`, where `key` starts the lists' names. */
export function modules() {
  const all = sections();
  return [...new Set(all.map(({module}) => module)), 'final'].map(module => ({
    key: module === DESIGN ? 'design' : posix.basename(module).replace(/-.*/, ''),
    module,
    title: pageOf.get(`${module}/README.md`)?.title ?? 'The server',
    exercises: all.filter(section => section.module === module).flatMap(({exercises}) => exercises),
  }));
}

const item = (page, text = page.title) => ({text, link: link(page), ...(page.exercise?.optional && {optional: true})});
const items = list => list.map(page => item(page));
const group = (text, members, more = {}) => (members.length > 0 ? [{text, items: members, ...more}] : []);

function weekItems({page, folder}) {
  const exercises = exercisesUnder(folder);
  const inGroup = name => exercises.filter(({exercise}) => exercise.group === name);
  const questions = name => group(name, inGroup(name).map(each => ({text: each.title, link: link(each)})), {optional: true});
  const [wrapUp, plan] = ['wrap-up', 'plan'].map(name => existing(`${folder}/${name}.md`));
  const listed = [page, ...exercises, ...wrapUp, ...plan];
  return [
    item(page, 'Introduction'),
    ...items(inGroup('')),
    ...questions('Predictions'),
    ...questions('Bug hunts'),
    ...wrapUp.map(each => item(each, 'Wrap-up')),
    ...plan.map(each => item(each, 'Day-by-day plan')),
    ...items(under(folder).filter(each => !listed.includes(each))),
  ];
}

function projectItems() {
  const overview = existing(`${PROJECT}/README.md`);
  const others = under(PROJECT).filter(page => !page.exercise && !overview.includes(page));
  return [
    ...overview.map(page => item(page, 'Introduction')),
    ...items(exercisesUnder(PROJECT)),
    ...items([...others, ...under('solutions/project')]),
  ];
}

/** The links of some sidebar entries and of all entries below them. */
export const linksOf = entries => entries.flatMap(entry => (entry.items ? linksOf(entry.items) : [entry.link]));

/**
 * The sidebar. It contains every page: one that belongs to no other group is listed under "More".
 * @param generated the entries of the pages that have no Markdown file: `{board, mutants}`
 */
export function sidebar(generated) {
  const guides = [...existing('docs/learner-tools.md'), ...under('vibing-history')];
  const internals = existing('docs/architecture.md', 'docs/design-decisions.md', 'book/redis-source.md', 'docs/testing.md',
    'docs/simulation.md', 'docs/fault-injection.md', 'docs/acceptance-tests.md',
    '.github/CONTRIBUTING.md', 'docs/releasing.md', '.github/SECURITY.md');
  const teaching = existing('docs/syllabus.md', 'docs/handout.md', 'docs/grading.md', 'docs/grading-reference.md',
    'docs/authoring.md');
  const manual = under('docs').filter(page => ![...guides, ...internals, ...teaching].includes(page))
    .sort((a, b) => a.title.localeCompare(b.title, 'en'));
  const groups = [
    ...group('Getting started', [
      ...existing(HOME).map(page => item(page, 'Home')),
      ...existing('README.md').map(page => item(page, 'Overview')),
      ...items(existing('START-HERE.md', 'book/demos/README.md', 'GLOSSARY.md')),
      generated.board,
    ]),
    ...weeks.flatMap(week => group(week.page.title, weekItems(week))),
    ...group('Project track', projectItems()),
    ...group('Interview drills', items([...existing('exercises/README.md'), ...drills])),
    ...group('System design', items([...existing(...DESIGN_GUIDES), ...designs])),
    ...group('Guides', items(guides)),
    ...group('Module overviews', items(overviews)),
    ...group('Server manual', items(manual)),
    ...group('Internals', items(internals)),
    ...group('Teaching', items(teaching)),
    ...group('Mutation testing', [...generated.mutants, ...items(existing('coursekit/workshop/survivors.md'))]),
  ];
  const listed = new Set(linksOf(groups));
  return [...groups, ...group('More', items(pages.filter(page => !listed.has(link(page)))))];
}
