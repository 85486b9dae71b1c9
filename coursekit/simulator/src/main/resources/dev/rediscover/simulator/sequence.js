// The trace viewer's sequence diagram: a lane for each node, a row for each step, and an arrow from
// the step that sent a message to the step that received it. Returns a function that draws it around a step.
globalThis.sequenceDiagram = ({steps, isViolated, isSkipped, activeFaults, changes, seconds, element, byId, show}) => {
  // Only this many rows on either side of the current one exist, however long the run is.
  const REACH = 40;
  // From the top of a row to the middle of its first line, in pixels.
  const BASELINE = 12;
  const DOT = "M-3 0a3 3 0 1 0 6 0a3 3 0 1 0-6 0";
  const DIAMOND = "M0-6L6 0L0 6L-6 0Z";
  const MARKS = {
    timer: "M-6 0a6 6 0 1 0 12 0a6 6 0 1 0-12 0M0-4V0H4",
    request: DIAMOND,
    reply: DIAMOND,
    start: "M0-6L6 5H-6Z",
    down: "M-5-5H5V5H-5Z",
    lost: "M-4-4L4 4M4-4L-4 4",
  };
  const drawing = byId("drawing");
  const nodes = [...steps[0].after.keys()];
  const actor = at => steps[at].rows[0].node;
  byId("messages").style.setProperty("--nodes", nodes.length);
  byId("lanes").append(...nodes.map(node => element("b", "", element("span", "", "node "), node)));

  function shape(tag, attributes, ...children) {
    const made = document.createElementNS(drawing.namespaceURI, tag);
    Object.entries(attributes).forEach(([name, value]) => made.setAttribute(name, value));
    made.append(...children);
    return made;
  }

  const line = (kind, from, to) => shape("path", {class: kind, d: `M${from}L${to}`});
  const mark = (kind, at) => shape("path", {class: `mark ${kind}`, d: MARKS[kind] ?? DOT, transform: `translate(${at})`});

  // The step, the step that sent its message, and so on, back to a timer, a request or a fault.
  function chainOf(current) {
    const chain = new Set();
    for (let at = current; at >= 0; at = steps[at].cause) {
      chain.add(at);
    }
    return chain;
  }

  // A routine step has a row only in the chain, or at the other end of a notable step's message.
  function visibleSteps(chain) {
    const visible = new Set(chain);
    steps.forEach(({cause, causeRow}, at) => {
      if (!isSkipped(at)) {
        visible.add(at);
      }
      if (cause >= 0 && causeRow >= 0 && !(isSkipped(at) && isSkipped(cause))) {
        visible.add(at).add(cause);
      }
    });
    return [...visible].sort((a, b) => a - b);
  }

  function row(at, current, chain) {
    const step = steps[at];
    const [event, ...effects] = step.rows;
    const changed = changes(step);
    const missing = step.undelivered.filter(({isLost}) => isLost).map(({row: index}) => step.rows[index].text);
    const more = missing.length > 1 ? `, and ${missing.length - 1} more` : "";
    const made = element("button", "", element("time", "", seconds(step.time)), element("span", event.kind, event.text),
      ...(changed.length > 0 ? [element("small", "change", `→ ${changed.join(", ")}`)] : []),
      ...effects.filter(({kind}) => kind !== "sent" && kind !== "lost").map(({kind, text}) => element("small", kind, text)),
      ...(missing.length > 0 ? [element("small", "lost", `✕ ${missing[0]}${more}`)] : []));
    made.classList.toggle("chain", chain.has(at));
    made.classList.toggle("violation", isViolated && at === steps.length - 1);
    made.setAttribute("aria-current", at === current);
    // The diagram is one tab stop, and the arrow keys move within it.
    made.tabIndex = at === current ? 0 : -1;
    made.onclick = () => show(at);
    return made;
  }

  byId("rows").onkeydown = event => {
    const {previousElementSibling: ArrowUp, nextElementSibling: ArrowDown} = event.target;
    const neighbors = {ArrowUp, ArrowDown};
    if (event.key in neighbors) {
      event.preventDefault();
      neighbors[event.key]?.click();
    }
  };

  // The lanes from one row to the next, and a rule across them at an event of the whole cluster.
  function lanes(at, next, {x, y}) {
    const isolated = activeFaults(steps[at]).reduce((all, fault) => all | fault.isolated, 0);
    const parts = nodes.flatMap(node => {
      const ends = [[x(node), y(at)], [x(node), y(next)]];
      const lane = line(steps[at].after[node].role === "down" ? "lane stopped" : "lane", ...ends);
      return isolated >> node & 1 ? [line("isolated", ...ends), lane] : [lane];
    });
    return actor(at) >= 0 ? parts
      : [...parts, line(`across ${steps[at].rows[0].kind}`, [x(-0.4), y(at)], [x(nodes.length - 0.6), y(at)])];
  }

  const marks = (at, {x, y}) => steps[at].rows
    .filter(({node, kind}, index) => node >= 0 && (index === 0 || kind === "down" || kind === "reply"))
    .map(({node, kind}) => mark(kind, [x(node), y(at)]));

  function arrow(kind, from, to, text, target) {
    const degrees = Math.atan2(to[1] - from[1], to[0] - from[0]) * 180 / Math.PI;
    const head = kind === "lost" ? mark("lost", to)
      : shape("path", {class: "head", d: "M-3 0l-9-4v8z", transform: `translate(${to}) rotate(${degrees})`});
    const made = shape("g", {class: `arrow ${kind}`}, shape("title", {}, text), line("target", from, to), line("shaft", from, to), head);
    made.onclick = () => show(target);
    return made;
  }

  function delivery(at, chain, {x, y}) {
    const {cause, causeRow} = steps[at];
    const {node, text} = steps[cause].rows[causeRow];
    return arrow(chain.has(at) ? "chain" : "", [x(node), y(cause)], [x(actor(at)), y(at)], text, at);
  }

  // A message without a delivery stops short of its receiver's lane, and leads to the step that sent it.
  const stubs = (at, {x, y}) => steps[at].undelivered.map(({row: index, to, isLost}) => {
    const {node, text} = steps[at].rows[index];
    const end = [x(to - 0.3 * Math.sign(to - node)), y(at) + BASELINE];
    return arrow(isLost ? "lost" : "pending", [x(node), y(at)], end, text, at);
  });

  return current => {
    const chain = chainOf(current);
    const visible = visibleSteps(chain);
    const middle = visible.indexOf(current);
    const shown = visible.slice(Math.max(0, middle - REACH), middle + REACH + 1);
    const rows = new Map(shown.map(at => [at, row(at, current, chain)]));
    const hadFocus = byId("rows").contains(document.activeElement);
    byId("rows").replaceChildren(...rows.values());
    if (hadFocus) {
      rows.get(current).focus({preventScroll: true});
    }

    const height = byId("rows").offsetHeight;
    const laneWidth = drawing.clientWidth / nodes.length;
    const outside = at => (at < current ? -BASELINE : height + BASELINE);
    const scale = {
      x: node => (node + 0.5) * laneWidth,
      y: at => (rows.has(at) ? rows.get(at).offsetTop + BASELINE : outside(at)),
    };
    const deliveries = visible
      .filter(at => steps[at].causeRow >= 0)
      .filter(at => rows.has(steps[at].cause) || (rows.has(at) && visible.includes(steps[at].cause)))
      .sort((a, b) => chain.has(a) - chain.has(b));
    drawing.replaceChildren(
      ...shown.flatMap((at, index) => lanes(at, shown[index + 1] ?? steps.length, scale)),
      ...shown.flatMap(at => stubs(at, scale)),
      ...deliveries.map(at => delivery(at, chain, scale)),
      ...shown.flatMap(at => marks(at, scale)));
    drawing.style.height = `${height}px`;
    const {offsetTop, offsetHeight} = rows.get(current);
    byId("sequence").scrollTop = offsetTop - 0.6 * (byId("sequence").clientHeight - offsetHeight);
  };
};
