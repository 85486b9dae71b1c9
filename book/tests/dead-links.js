// Follows the links of a built site.

import {existsSync, readdirSync, readFileSync} from 'node:fs';
import {join} from 'node:path';
import querystring from 'node:querystring';

/**
 * Checks every link and image, down to the heading or line that it names. A link to `localhost`
 * counts as dead, because it leads nowhere for the reader of a hosted book.
 * @param {string} site the folder
 * @param {string} base the path that the site was built for
 * @returns {{count: number, dead: string[]}} `dead` has the page and the target of each dead link
 */
export function checkLinks(site, base) {
  const ids = new Map();
  const links = [];
  const files = readdirSync(site, {recursive: true}).map(path => path.replaceAll('\\', '/'));
  for (const file of files.filter(path => path.endsWith('.html'))) {
    const html = readFileSync(join(site, file), 'utf8');
    ids.set(base + file, new Set([...html.matchAll(/\sid="([^"]+)"/g)].map(match => match[1])));
    for (const [, to] of html.matchAll(/<(?:a|img)\b[^>]*?\s(?:href|src)="([^"]+)"/g)) {
      links.push({file, to: to.replaceAll('&amp;', '&')});
    }
  }
  const dead = links.filter(({file, to}) => {
    const from = `http://book${base}${file}`;
    if (!URL.canParse(to, from)) {
      return true;
    }
    const {origin, hostname, pathname, hash} = new URL(to, from);
    if (origin !== 'http://book') {
      return hostname === 'localhost';
    }
    const path = querystring.unescape(pathname).replace(/\/$/, '/index.html');
    const anchor = querystring.unescape(hash.slice(1));
    if (ids.has(path)) {
      return anchor && !ids.get(path).has(anchor);
    }
    return !path.startsWith(base) || !existsSync(join(site, path.slice(base.length)));
  });
  return {count: links.length, dead: [...new Set(dead.map(({file, to}) => `${file}: ${to}`))]};
}
