// Shows one step of the run at a time. TraceJson.java writes the data.
const byId = id => document.getElementById(id);
const data = JSON.parse(byId("trace").textContent);
const COLORS = 8;
const GOLDEN_ANGLE = 137.508;
const PLAY_MILLIS = 1000;

const cells = data.cells.map(([from, to, label, note, color, isSettled]) =>
  ({from, to, label, note, color, isSettled}));
const faults = data.faults.map(([from, until, text, isolated]) => ({from, until, text, isolated}));
const initial = Array.from({length: data.nodes}, () => ({role: "down", detail: "", cells: []}));
let state = initial;
const steps = data.steps.map(([time, cause, isRoutine, rows, views, causeRow, undelivered]) => {
  const before = state;
  state = [...before];
  for (const [node, role, detail, ids] of views) {
    state[node] = {role: data.texts[role], detail: data.texts[detail], cells: ids.map(id => cells[id])};
  }
  return {
    time, cause, causeRow, isRoutine, before, after: state,
    undelivered: undelivered.map(([row, to, isLost]) => ({row, to, isLost})),
    rows: rows.map(([node, kind, text]) => ({node, kind: data.texts[kind], text: data.texts[text]})),
  };
});
const last = steps.length - 1;
// The axis is the same in every step, so a cell never moves.
const origin = data.isLog ? 1 : 0;
const extent = cells.reduce((most, cell) => Math.max(most, cell.to), 0) + 1 - origin;
const palette = assignColors();
let current = 0;
// The timer of the next step while the run is playing, otherwise null.
let playing = null;

// For each term, the terms that are ever next to it in a log, or at the same index of another log.
function touchingTerms() {
  const touching = new Map(cells.map(cell => [cell.color, new Set()]));
  for (const step of steps.filter(each => each.after.some((view, node) => view !== each.before[node]))) {
    const columns = new Map();
    for (const view of step.after) {
      view.cells.forEach((cell, at) => {
        const column = columns.get(cell.from) ?? columns.set(cell.from, new Set()).get(cell.from);
        for (const other of [...column.add(cell.color), (view.cells[at - 1] ?? cell).color]) {
          touching.get(cell.color).add(other);
          touching.get(other).add(cell.color);
        }
      });
    }
  }
  return touching;
}

// Terms that touch never share a color. A term that touches the whole palette gets a further hue.
function assignColors() {
  const touching = touchingTerms();
  const assigned = new Map();
  [...touching.keys()].filter(term => term >= 0).sort((a, b) => a - b).forEach((term, rank) => {
    const taken = new Set([...touching.get(term)].map(other => assigned.get(other)));
    const choices = Array.from({length: taken.size + 1}, (_, at) =>
      (at < COLORS ? `var(--c${(rank + at) % COLORS})` : `hsl(${at * GOLDEN_ANGLE % 360} var(--further))`));
    assigned.set(term, choices.find(choice => !taken.has(choice)));
  });
  return assigned;
}

function element(tag, className, ...children) {
  const made = document.createElement(tag);
  made.className = className;
  made.append(...children);
  return made;
}

const seconds = time => `${(time / 1e6).toFixed(4)} s`;
const length = units => (data.isLog ? `calc(${units} * var(--unit))` : `${100 * units / extent}%`);
const isViolation = () => data.isViolated && current === last;

function track(children) {
  const made = element("div", "track", ...children);
  made.style.minWidth = data.isLog ? length(extent) : "";
  return made;
}

function axis() {
  const numbers = Array.from({length: extent}, (_, at) => {
    const number = element("span", isViolation() && at + 1 === data.violatedIndex ? "marked" : "", at + 1);
    number.style.left = length(at);
    return number;
  });
  return element("div", "node axis", element("div", "who", element("small", "", "log index")), track(numbers));
}

function box(cell, isChanged) {
  const made = element("div", "cell", cell.label, element("small", "", cell.note));
  made.classList.toggle("settled", cell.isSettled);
  made.classList.toggle("wide", cell.to > cell.from);
  made.classList.toggle("changed", isChanged);
  made.classList.toggle("marked",
    data.isLog && isViolation() && cell.from === data.violatedIndex && cell.to === cell.from);
  made.style.left = length(cell.from - origin);
  made.style.width = `calc(${length(cell.to - cell.from + 1)} - 3px)`;
  made.style.background = cell.color < 0 ? "" : palette.get(cell.color);
  const range = cell.from === cell.to ? cell.from : `${cell.from} to ${cell.to}`;
  made.title = `${data.isLog ? "index " : ""}${range}: ${cell.label} ${cell.note}`;
  return made;
}

function nodeRow(step, node) {
  const view = step.after[node];
  const old = new Set(step.before[node].cells);
  const role = element("span", /^(leader|primary)/.test(view.role) ? "role leads" : "role", view.role);
  const who = element("div", "who", element("b", "", `node ${node} `), role, element("small", "", view.detail));
  const row = element("div", "node", who, track(view.cells.map(cell => box(cell, !old.has(cell)))));
  row.classList.toggle("acts", step.rows[0].node === node);
  row.classList.toggle("off", view.role === "down");
  return row;
}

// Scrolls a long log to the violated index, or else to a change or to the end of the longest log.
function reveal() {
  const cluster = byId("cluster");
  const target = cluster.querySelector(".marked") ?? [...cluster.querySelectorAll(".changed")].at(-1)
    ?? [...cluster.querySelectorAll(".cell:last-child")].sort((a, b) => b.offsetLeft - a.offsetLeft)[0];
  if (!target) {
    return;
  }
  const room = cluster.clientWidth - (target.parentElement.offsetLeft - cluster.offsetLeft);
  const end = target.offsetLeft + target.offsetWidth;
  if (end > cluster.scrollLeft + room - 8 || end - 40 < cluster.scrollLeft) {
    cluster.scrollLeft = end - 0.7 * room;
  }
}

function effects(step) {
  const summary = view => [view.role, view.detail].filter(Boolean).join(", ");
  const former = step.after.flatMap((view, node) => (summary(view) === summary(step.before[node]) ? []
    : [element("li", "change", `node ${node} was: ${summary(step.before[node])}`)]));
  const all = [...former, ...step.rows.slice(1).map(row => element("li", row.kind, row.text))];
  return all.length > 0 ? all : [element("li", "", "No message is sent.")];
}

const isSkipped = at => at > 0 && at < last && byId("skip").checked && steps[at].isRoutine;
// The steps on which the slider stops.
const stops = () => [...steps.keys()].filter(at => !isSkipped(at));

// The closest step in a direction that is not skipped, or the same step at either end.
function neighbor(from, direction) {
  let at = from + direction;
  while (isSkipped(at)) {
    at += direction;
  }
  return Math.max(0, Math.min(last, at));
}

const isEntry = cell => data.isLog && cell.label === `${cell.color}`;
const cellText = cell => (isEntry(cell)
  ? `[index ${cell.to}, term ${cell.label}: ${cell.note}]` : `[${cell.label} ${cell.note}]`);
const abridged = parts => (parts.length > 3 ? [parts[0], "…", parts.at(-1)] : parts);

// The entries that a node has truncated or overwritten. Those in its snapshot are only compacted.
function deletedEntries(before, after) {
  if (data.isLogInferred || after.role === "unreadable") {
    return [];
  }
  const kept = new Set(after.cells.map(cellText));
  const compacted = Math.max(0, ...after.cells.filter(cell => !isEntry(cell)).map(cell => cell.to));
  return before.cells.filter(cell => isEntry(cell) && cell.to > compacted).map(cellText)
    .filter(text => !kept.has(text));
}

// What a step has changed on its node, in a few words.
function changes({rows: [{node}], before, after}) {
  if (node < 0 || after[node].role === "down") {
    return [];
  }
  const variables = view => [view.role, ...view.detail.split(", ")].filter(Boolean);
  const added = parts => {
    const old = new Set(parts(before[node]));
    return parts(after[node]).filter(part => !old.has(part));
  };
  const deleted = abridged(deletedEntries(before[node], after[node]));
  return [...added(variables), ...abridged(added(view => view.cells.map(cellText))),
    ...(deleted.length > 0 ? [`deleted ${deleted.join(", ")}`] : [])];
}

const activeFaults = ({time}) => faults.filter(({from, until}) => from <= time && time < until);
const drawSequence = globalThis.sequenceDiagram(
  {steps, isViolated: data.isViolated, isSkipped, activeFaults, changes, seconds, element, byId, show});

function show(at) {
  pause();
  current = at;
  const step = steps[at];
  byId("slider").max = stops().length - 1;
  byId("slider").value = stops().findLastIndex(stop => stop <= at);
  byId("now").classList.toggle("violation", isViolation());
  byId("position").textContent =
    `${isViolation() ? "Violation at step" : "Step"} ${at + 1} of ${steps.length}, ${seconds(step.time)}`;
  byId("event").textContent = step.rows[0].text;
  byId("grid").replaceChildren(
    ...(data.isLog && extent > 0 ? [axis()] : []), ...step.after.map((_, node) => nodeRow(step, node)));
  const active = activeFaults(step).map(fault => fault.text);
  byId("faults").textContent = active.length > 0 ? `Active faults: ${active.join("; ")}` : "";
  byId("effects").replaceChildren(...effects(step));
  drawSequence(at);
  byId("cause").hidden = step.cause < 0;
  ["first", "back"].forEach(id => byId(id).setAttribute("aria-disabled", at === 0));
  ["next", "last"].forEach(id => byId(id).setAttribute("aria-disabled", at === last));
  reveal();
}

function pause() {
  clearTimeout(playing);
  playing = null;
  byId("play").textContent = "Play";
}

// Shows a step and schedules the next one. Any other navigation pauses.
function play(at) {
  show(at);
  if (at < last) {
    playing = setTimeout(() => play(neighbor(at, 1)), PLAY_MILLIS);
    byId("play").textContent = "Pause";
  }
}

byId("play").onclick = () => (playing === null ? play(current === last ? 0 : neighbor(current, 1)) : pause());
byId("first").onclick = () => show(0);
byId("back").onclick = () => show(neighbor(current, -1));
byId("next").onclick = () => show(neighbor(current, 1));
byId("last").onclick = () => show(last);
byId("cause").onclick = () => steps[current].cause >= 0 && show(steps[current].cause);
byId("skip").onchange = () => show(current);
byId("slider").oninput = event => show(stops()[event.target.value]);
const KEYS = {ArrowLeft: "back", ArrowRight: "next", Home: "first", End: "last", p: "play", s: "cause", r: "skip"};
document.addEventListener("keydown", event => {
  if (KEYS[event.key] && !event.altKey && !event.ctrlKey && !event.metaKey) {
    event.preventDefault();
    byId(KEYS[event.key]).click();
  }
});
byId("grid").classList.toggle("log", data.isLog);
byId("grid").classList.toggle("bare", cells.length === 0);
// The rows wrap, so their positions depend on the width.
new ResizeObserver(() => drawSequence(current)).observe(byId("now"));
// A demonstration names the kind of event on which it opens.
const opening = steps.findIndex(step => step.rows[0].kind === byId("trace").dataset.opensAt);
show(opening < 0 && data.isViolated ? last : Math.max(0, opening));
