// Renders the Mermaid blocks of a page. The library is a file of the site, loaded only by pages that need it.

import {withBase} from 'vitepress';

const CONFIG = {
  startOnLoad: false,
  suppressErrorRendering: true,
  // style.css replaces the theme's colors, so a diagram follows dark mode and printing without being rendered again.
  theme: 'neutral',
  fontFamily: 'Inter, ui-sans-serif, system-ui, sans-serif',
  fontSize: 14,
  // Narrow boxes and margins let three participants fit a phone.
  sequence: {width: 64, height: 36, actorMargin: 16, diagramMarginX: 2, noteMargin: 6, wrapPadding: 6, boxMargin: 8},
};

let loading;
let count = 0;

function library() {
  loading ??= new Promise((resolve, reject) => {
    const onerror = () => {
      loading = null;
      reject(new Error('Mermaid could not be loaded'));
    };
    document.head.append(Object.assign(document.createElement('script'), {src: withBase('/mermaid.js'), onload: resolve, onerror}));
  }).then(() => {
    window.mermaid.initialize(CONFIG);
    return window.mermaid;
  });
  return loading;
}

/** Replaces the source of each diagram with its SVG. A diagram that cannot be rendered keeps showing its source. */
export async function renderDiagrams() {
  const figures = document.querySelectorAll('.diagram:not([data-state])');
  // Claim them all before the first await, because another call can start while this one is waiting.
  figures.forEach(figure => figure.setAttribute('data-state', 'rendering'));
  for (const figure of figures) {
    const source = figure.textContent;
    try {
      // Mermaid measures the labels, so the font must be loaded first.
      const [mermaid] = await Promise.all([library(), document.fonts.load('14px Inter', source)]);
      figure.innerHTML = (await mermaid.render(`diagram-${count++}`, source)).svg;
      figure.querySelector('svg').setAttribute('aria-label', figure.getAttribute('aria-label'));
      figure.dataset.state = 'rendered';
    } catch (error) {
      figure.dataset.state = 'failed';
      console.error(`Cannot render a diagram on ${location.pathname}: ${error.message}`);
    }
  }
}
