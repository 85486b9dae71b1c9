// The demonstrations: the cluster page on the simulated cluster of its tests, and two traces of the simulator.

import {files, isTracked, read} from './repository.js';

const PAGE = 'final/src/main/resources/page';
const VIEWER = 'coursekit/simulator/src/main/resources/dev/rediscover/simulator';

const DEMOS = {
  'cluster': {file: 'demos/cluster/index.html', title: 'A simulated Redis Cluster'},
  'election': {file: 'demos/election.html', title: 'A normal Raft election'},
  'lost-write': {file: 'demos/lost-write.html', title: 'A write lost to a wrong commit rule'},
};

const LABEL = '<p id="simulated"><b>Simulated</b> in your browser, with made-up figures and a simplified failover.</p>';

/** Inserts the trace viewer's files where a stored trace names them, as in `{{viewer.js}}`. */
export const withViewer = html => html.replace(/{{([\w.]+)}}/g, (_, name) => read(`${VIEWER}/${name}`));

const asDemo = (html, kind, folder) => html
  .replace('</head>', `<link rel="stylesheet" href="${folder}demo.css">\n<script src="${folder}frame.js"></script>\n</head>`)
  .replace('<body>', `<body>\n<div class="${kind}">`)
  .replace('</body>', '</div>\n</body>');

/** The text of each file of the demonstrations, by its place in the site. */
export function demoFiles() {
  const trace = name => [DEMOS[name].file,
    asDemo(withViewer(read(`book/demos/${name}.html`)), 'trace', '').replace('<title>', '<link rel="icon" href="data:,">\n<title>')];
  return new Map([
    ...files(PAGE).filter(path => isTracked(path) && !path.endsWith('.md')).map(path => [path.replace(PAGE, 'demos/cluster'), read(path)]),
    [DEMOS.cluster.file, asDemo(read(`${PAGE}/index.html`), 'cluster', '../').replace('<header>', `<header>\n${LABEL}`)],
    ['demos/cluster/api.js', read('book/demos/api.js')],
    ['demos/cluster/fake-cluster.js', read('final/src/test/page/fake-cluster.js')],
    ...['demo.css', 'frame.js'].map(name => [`demos/${name}`, read(`book/demos/${name}`)]),
    trace('election'),
    trace('lost-write'),
  ]);
}

/** The HTML that replaces a paragraph that ends with a comment such as `<!-- demo: cluster -->`, or null for any other. */
export function demoFrame(paragraph, base) {
  const name = paragraph.match(/<!-- demo: (.*?) -->$/)?.[1];
  if (name === undefined) {
    return null;
  }
  if (!Object.hasOwn(DEMOS, name)) {
    throw new Error(`There is no demonstration "${name}". Use one of: ${Object.keys(DEMOS).join(', ')}.`);
  }
  const {file, title} = DEMOS[name];
  return `<figure class="demo"><iframe src="${base}${file}" title="${title}"></iframe>`
    + `<figcaption><a href="${base}${file}" target="_self">${title}, full size</a></figcaption></figure>\n`;
}
