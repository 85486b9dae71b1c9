// What the site's Markdown renderer does besides the usual, so that the lessons need no words for it.

import {address, designs, exercisePages, isFigure, link} from './repository.js';
import {demoFrame} from './demos.js';
import {draw, isDrawing} from './drawing.js';
import {sizeAttributes} from './images.js';
import {drawRace, isRace} from './race.js';
import {insertReference} from './reference.js';
import {drawTimeline, isTimeline} from './timeline.js';

const HTML = new Set(('a abbr b blockquote br code dd del details div dl dt em figure h1 h2 h3 h4 hr i img ins kbd li ol p pre '
  + 'small span strong sub summary sup table tbody td th thead tr u ul').split(' '));

/** A table with a longer cell than this is read like a text, not compared like numbers. */
const WORDY_LETTERS = 60;

/** About this many letters of a table fit across a phone. */
const PHONE_LETTERS = 40;

/** A cell of this length is a phrase, not a number or a name. */
const PHRASE_LETTERS = 25;

/** Words of commands up to this length stay in one piece: `-pl`, `week01-cache`. */
const WHOLE_LETTERS = 26;

const ALL_ANSWERS = '<p><button type="button" class="all-answers">Open all answers</button></p>\n';

/** Links lead into the book, drawings become SVG, tables fit a phone, and `<id>` in a sentence is what it says. */
export function inTheBook(md, base) {
  md.core.ruler.push('demos', state => {
    for (let at = 1; at < state.tokens.length; at++) {
      const content = state.tokens[at - 1].type === 'paragraph_open' && demoFrame(state.tokens[at].content, base);
      if (content) {
        state.tokens.splice(at - 1, 3, Object.assign(new state.Token('html_block', '', 0), {content}));
      }
    }
  });
  md.core.ruler.push('answers', ({env, tokens, Token}) => {
    if (!env.isForSearch && designs.some(({path}) => path === env.frontmatter?.source)) {
      tokens.splice(tokens.findIndex(({tag}) => tag === 'h2'), 0, Object.assign(new Token('html_block', '', 0), {content: ALL_ANSWERS}));
    }
  });
  md.core.ruler.push('reference', state => insertReference(state, base));
  md.core.ruler.push('links', state => {
    const source = state.env.frontmatter?.source;
    if (source) {
      state.tokens.forEach(token => walk(token, source, base));
      state.tokens.filter(({content}) => /^Needs: [\dp., ]+$/i.test(content)).forEach(token => {
        token.children = [Object.assign(new state.Token('html_inline', '', 0), {content: needs(token.content, base)})];
      });
    }
  });
  md.core.ruler.push('tables', ({tokens}) => tokens.forEach((token, index) => token.type === 'table_open' && label(tokens, index)));
  md.renderer.rules.table_open = (tokens, index, options, env, renderer) => {
    // So that the arrow keys can scroll it.
    tokens[index].attrSet('tabindex', '0');
    return renderer.renderToken(tokens, index, options);
  };
  md.renderer.rules.code_inline = (tokens, index) => `<code>${tokens[index].content.split(' ')
    .map(word => (word.length > WHOLE_LETTERS ? md.utils.escapeHtml(word) : `<span>${md.utils.escapeHtml(word)}</span>`)).join(' ')}</code>`;
  const fence = md.renderer.rules.fence;
  md.renderer.rules.fence = (tokens, index, ...rest) => {
    const {info, content} = tokens[index];
    if (info.trim() === 'mermaid') {
      return `<figure class="diagram" aria-label="${md.utils.escapeHtml(diagramName(content))}"><pre>${md.utils.escapeHtml(content)}</pre></figure>\n`;
    }
    if (info.trim() === 'text' && isRace(content)) {
      const {html, rest: results} = drawRace(content, md.utils.escapeHtml);
      // Sentences wrap on a phone, but the columns of a table must stay aligned.
      const kind = /\S {2,}\S.* {2,}\S/.test(results) ? 'results' : 'results wrapped';
      return `${html}<pre class="${kind}" tabindex="0">${md.utils.escapeHtml(results)}</pre>\n`;
    }
    const isPlain = ['', 'text'].includes(info.trim());
    if (isPlain && isTimeline(content)) {
      return drawTimeline(content, md.utils.escapeHtml);
    }
    if (!info.trim() && isDrawing(content)) {
      return draw(content);
    }
    const block = fence(tokens, index, ...rest);
    // A transcript wraps on a phone, unless it has aligned columns or underlines.
    return isPlain && !/\S {2,}\S|^ {4}|^ *\^/m.test(content) ? block.replace('class="', 'class="transcript ') : block;
  };
  const render = md.render.bind(md);
  md.render = (text, env = {}) => {
    const html = render(text, env);
    // Passing the page to Vue as one string skips the template compiler, which is slow and would interpret `{{ }}`.
    return env.frontmatter?.static && !env.isForSearch ? `<div v-html="${md.utils.escapeHtml(JSON.stringify(html))}"></div>` : html;
  };
}

/** The accessible name of a Mermaid diagram, which lists its participants. */
function diagramName(source) {
  const participants = [...source.matchAll(/^\s*(?:participant|actor) (?:\S+ as )?(.+)$/gm)].map(([, name]) => name.replace(/<br\/?>/g, ' '));
  return participants.length > 0 ? `Sequence diagram: ${participants.join(', ')}` : 'Diagram';
}

/** A phone shows each row of a wordy table as a paragraph: so each cell must know the head of its column. */
function label(tokens, begin) {
  const cells = tokens.slice(begin, tokens.findIndex(({type}, at) => at > begin && type === 'table_close'));
  const text = token => token.children.filter(({type}) => /^(text|code_inline)$/.test(type)).map(({content}) => content).join('');
  const heads = cells.flatMap(({type}, at) => (type === 'th_open' ? [text(cells[at + 1])] : []));
  const texts = cells.filter(({type}) => type === 'inline').map(text);
  const columns = heads.map((_, column) => texts.filter((_, at) => at % heads.length === column));
  const longest = list => Math.max(...list.map(({length}) => length));
  const leastWidth = columns.reduce((sum, column) => sum + longest(column.join(' ').split(' ')) + 2, 0);
  const hidesPhrases = leastWidth > PHONE_LETTERS && longest(columns.at(-1)) > PHRASE_LETTERS;
  if (!hidesPhrases && (heads.length < 3 || longest(texts) <= WORDY_LETTERS)) {
    return;
  }
  tokens[begin].attrJoin('class', 'wordy');
  cells.filter(({type}) => type === 'td_open').forEach((cell, index) => cell.attrSet('data-head', heads[index % heads.length]));
}

/** Links each exercise number in a line such as `Needs: 1.1, 1.2` to its page. */
function needs(line, base) {
  return line.replace(/p?\d+\.\d+/gi, id => {
    const page = exercisePages.find(({exercise}) => exercise.id === id.toLowerCase());
    return page ? `<a href="${base}${link(page).slice(1)}">${id}</a>` : id;
  });
}

function walk(token, source, base) {
  token.children?.forEach((child, index, all) => {
    if (child.type === 'link_open') {
      const end = all.findIndex((each, at) => at > index && each.type === 'link_close');
      const words = all.slice(index + 1, end).map(each => each.content).join('');
      const href = address(source, child.attrGet('href'), words);
      const isAlone = href.startsWith('/code/');
      child.attrSet('href', isAlone ? base + href.slice(1) : href);
      if (isAlone || !URL.canParse(href, 'http://book')) {
        // A page of its own, not one that the book's script can show. VitePress also leaves such a
        // link unparsed, so an address like http://localhost:PORT cannot fail the build.
        child.attrSet('target', '_self');
      }
    } else if (child.type === 'image') {
      const src = address(source, child.attrGet('src'));
      child.attrSet('src', src.replace(/^\/(?!\/)/, base));
      sizeAttributes(src.slice(1)).forEach(([name, value]) => child.attrSet(name, value));
      if (isFigure(src.slice(1))) {
        child.attrJoin('class', 'figure');
      }
    } else if (child.type === 'html_inline' && !HTML.has(child.content.match(/^<\/?([a-z][\w-]*)/i)?.[1]?.toLowerCase())) {
      child.type = 'text';
    }
  });
}
