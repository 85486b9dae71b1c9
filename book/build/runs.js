// The runs that the simulator drew, as pages of the book. The files are whole pages already: they get a way back.

/** The page of a trace: `{file, html}`, where `file` is the place in the book. */
export const runPage = ({name, text}) => ({
  file: `kill-matrix/runs/${name}`,
  html: text.replace('<title>', '<link rel="icon" href="data:,">\n<title>')
    .replace('<header>', '<header>\n<p class="note"><a href="index.html">All simulation traces</a></p>'),
});

/** The first element of a kind, whose text is HTML already. */
function inside(html, element) {
  return html.match(new RegExp(`<${element}\\b[^>]*>(.*?)</${element}>`, 's'))?.[1] ?? '';
}

/**
 * The page that lists them: `{file, title, text}`.
 * @param mistakes what was wrong in the code, by the name of the run
 */
export function runsPage(traces, mistakes) {
  const list = traces.map(({name, text}) =>
    `- <a href="${name}" target="_self">${inside(text, 'h1')}</a>: *${inside(text, 'dd')}*.${about(mistakes.get(name))}`);
  return {file: 'kill-matrix/runs/index.md', title: 'Simulation traces', text: `# Simulation traces

When a simulated cluster violates an invariant, the test writes a trace of the run. It opens at the violating step, shows each node's state, and lets you step backward and forward. Your own test runs write traces too: the failure screen names the file in its \`picture\` line, and the [progress board](../../board.md) links to it.

The traces below come from model-written [mutants](../index.md). Each starts with the violated invariant. To find the bug, step backward until you reach the first step that the protocol does not allow.

${list.join('\n')}
`};
}

const about = mistake => (mistake ? ` Mutant: ${mistake}.` : '');
