// Shows the book to this machine, and beside it what the tests of this copy have said.

import {createReadStream, existsSync, readdirSync, readFileSync, statSync} from 'node:fs';
import {createServer} from 'node:http';
import {extname, join, normalize} from 'node:path';
import {ROOT} from './repository.js';

const SITE = join(ROOT, 'book/target/site');
/** Where a module's simulator draws the runs that broke a rule. */
const RUNS = 'target/simulation';
const TYPES = {'.html': 'text/html; charset=utf-8', '.js': 'text/javascript', '.css': 'text/css', '.json': 'application/json',
  '.svg': 'image/svg+xml', '.jpg': 'image/jpeg', '.png': 'image/png', '.woff2': 'font/woff2'};

/** Starts to listen, on this machine only. Port 0 is any that is free. `base` is the path that the site was built for. */
export function serve(port, root = ROOT, base = '/') {
  const server = createServer((request, response) => {
    const path = pathOf(request.url.startsWith(base) ? request.url.slice(base.length - 1) : '/404');
    if (path === '/learner.json') {
      sendProgress(response, root);
      return;
    }
    if (path === '/favicon.ico') {
      // A run that the simulator drew names no picture of its own.
      response.writeHead(204).end();
      return;
    }
    const [, module, run] = path.match(/^\/runs\/([\w-]+|exercises\/project)\/([\w-]+\.html)$/) ?? [];
    const file = run ? join(root, module, RUNS, run) : join(SITE, normalize(path.endsWith('/') ? `${path}index.html` : path));
    const found = (run || file.startsWith(SITE)) && existsSync(file) && statSync(file).isFile();
    const sent = found ? file : join(SITE, '404.html');
    response.writeHead(found ? 200 : 404, {'Content-Type': TYPES[extname(sent)] ?? 'application/octet-stream'});
    createReadStream(sent).pipe(response);
  });
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, '127.0.0.1', () => resolve(server));
  });
}

/** A file can vanish while it is being read, as during `mvn clean`. The board then asks again. */
function sendProgress(response, root) {
  try {
    const progress = JSON.stringify({served: true, modules: learner(root)});
    response.writeHead(200, {'Content-Type': TYPES['.json'], 'Cache-Control': 'no-store'}).end(progress);
  } catch (error) {
    console.error(`Cannot read your progress: ${error.message}`);
    response.writeHead(500).end();
  }
}

/** The path of an address, or nothing that exists for one that is damaged. */
function pathOf(address) {
  try {
    return decodeURIComponent(new URL(address, 'http://localhost').pathname);
  } catch {
    return '/404';
  }
}

/** What the runs of the tests have left in the learner's modules. */
function learner(root) {
  const text = (module, file) => {
    const path = join(root, module, file);
    return existsSync(path) ? readFileSync(path, 'utf8') : '';
  };
  const runs = module => {
    const folder = join(root, module, RUNS);
    return existsSync(folder) ? readdirSync(folder).filter(file => file.endsWith('.html')) : [];
  };
  return [...readdirSync(root).filter(module => /^week\d/.test(module)), 'exercises', 'exercises/project', 'exercises/system-design']
    .map(module => ({
      module,
      // Releases up to 1.2.0 wrote to target.
      progress: text(module, '.progress/progress.txt') + text(module, 'target/progress.txt'),
      board: text(module, 'target/board.json'),
      runs: runs(module),
    }));
}
