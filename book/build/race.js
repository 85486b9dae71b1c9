// Draws the race that a design's lab prints as text. Each label goes above its arrow and wraps, so that it fits a phone.

/** Whether a code block is a lab's output: a line of names, and below it an arrow between two lifelines. */
export const isRace = text => /^\w+( {2}\w+)+\n(.+\n)*?.*(->\||\|<-)/.test(text);

/** How a lifeline continues below each of its symbols. An arrow or a note that crosses it changes nothing. */
const LIFELINE = {'|': 'running', '*': 'running', ':': 'stalled', 'X': 'ended', ' ': 'ended'};

/**
 * Converts a lab's output, which `DiagramLayout` lays out, to HTML.
 * @returns `{html, rest}`, where `rest` is the text below the diagram
 */
export function drawRace(text, escapeHtml) {
  const [diagram, ...rest] = text.split('\n\n');
  const [header, ...lines] = diagram.trimEnd().split('\n');
  const parties = [...header.matchAll(/\w+/g)].map(({0: name, index}, at, all) => ({
    name,
    column: index + Math.floor((name.length - 1) / 2),
    x: 100 * (at + 0.5) / all.length,
  }));
  let states = parties.map(() => 'running');
  const rows = steps(lines, parties.at(-1).column + 3).map(({symbols, label}) => {
    states = parties.map(({column}, at) => LIFELINE[symbols[column]] ?? states[at]);
    const lifelines = parties.map(({x}, at) => `<span class="lifeline ${states[at]}" style="left: ${x}%"></span>`);
    return `<li>${lifelines.join('')}${drawStep(symbols, escapeHtml(label), parties)}</li>`;
  });
  const names = parties.map(({name}) => `<span>${name}</span>`).join(' ');
  const html = `<figure class="race" aria-label="Race diagram: ${parties.map(({name}) => name).join(', ')}">`
    + `<div class="parties">${names}</div><ol>${rows.join('')}</ol></figure>\n`;
  return {html, rest: rest.join('\n\n')};
}

/** Separates the lifelines from the labels, and joins each label with its indented second line. */
function steps(lines, margin) {
  const all = [];
  for (const line of lines) {
    if (line[margin] === ' ') {
      all.at(-1).label += line.slice(margin + 1);
    } else {
      all.push({symbols: line.slice(0, margin), label: line.slice(margin)});
    }
  }
  return all;
}

function drawStep(symbols, label, parties) {
  const arrow = symbols.match(/\|(-+>|<-+)\|/);
  if (!arrow) {
    if (symbols.includes('~')) {
      return `<div class="label event" style="--x: 50%">${label}</div>`;
    }
    const {x} = parties.find(({name}) => label.startsWith(`${name} `));
    return `<div class="label note" style="--x: ${x}%">${label}</div>`;
  }
  const [left, right] = [arrow.index, arrow.index + arrow[0].length - 1].map(end => parties.find(({column}) => column === end));
  const [direction, from, to] = arrow[1].endsWith('>') ? ['right', left, right] : ['left', right, left];
  const text = label.replace(/^\w+:/, '<b>$&</b>').replace(/=&gt; .*/, '<span class="reply">$&</span>');
  return `<div class="label" style="--x: ${(left.x + right.x) / 2}%">${text}</div>`
    + `<div class="arrow ${direction}" role="img" aria-label="from ${from.name} to ${to.name}"`
    + ` style="margin-left: ${left.x}%; width: ${right.x - left.x}%"></div>`;
}
