// `./course book` makes the book and shows it at http://localhost:8090/.
// Node 20 is all it needs; what the book is made with is fetched the first time.

import {execFileSync} from 'node:child_process';
import {existsSync, readFileSync} from 'node:fs';
import {dirname, join} from 'node:path';
import {fileURLToPath} from 'node:url';

const folder = dirname(fileURLToPath(import.meta.url));
const port = Number(process.argv[2] ?? 8090);

if (!(port > 0 && port < 65536)) {
  console.error(`${process.argv[2]} is not a port. Try: ./course book 8091`);
  process.exit(1);
}
const {devDependencies, overrides} = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
const isInstalled = ([name, version]) => {
  const manifest = join(folder, 'node_modules', name, 'package.json');
  return existsSync(manifest) && JSON.parse(readFileSync(manifest, 'utf8')).version === version;
};
if (!Object.entries({...devDependencies, ...overrides}).every(isInstalled)) {
  execFileSync('npm', ['ci', '--no-audit', '--no-fund'], {cwd: folder, stdio: 'inherit', shell: process.platform === 'win32'});
}
const {make} = await import('./build/book.js');
const {serve} = await import('./build/serve.js');
await make();
try {
  await serve(port);
  console.log(`The book is at http://localhost:${port}/. Press Ctrl-C to stop the server.`);
} catch (error) {
  console.error(error.code === 'EADDRINUSE' ? `Port ${port} is already in use. Try: ./course book ${port + 1}` : error);
  process.exit(1);
}
