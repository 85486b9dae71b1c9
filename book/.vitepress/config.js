import {join} from 'node:path';
import {sidebar} from '../build/course.js';
import {slug} from '../build/markdown.js';
import {originOf} from '../build/origin.js';
import {inTheBook} from '../build/renderer.js';
import {ROOT} from '../build/repository.js';
import {searchOptions} from '../build/search.js';
import {kills} from '../build/write.js';

// To host the book under a path: BASE=/rediscover/ node build/book.js
const base = process.env.BASE ?? '/';
const origin = originOf(process.env);

export default {
  title: 'Rediscover',
  description: 'Rebuild Redis in Java, in eight weeks',
  lang: 'en',
  base,
  srcDir: 'target/pages',
  outDir: 'target/site',
  cacheDir: 'target/cache',
  // A dead link in a learner's progress log must not stop the build. tests/links.js rejects it.
  ignoreDeadLinks: true,
  // Keeps the sidebar's data in one shared file instead of in every page.
  metaChunk: true,
  vite: {
    // esbuild 0.28 cannot compile destructuring for the oldest browsers of Vite's default target.
    build: {target: 'es2022', chunkSizeWarningLimit: 4000, reportCompressedSize: false},
    resolve: {alias: [{find: /^.*\/VPSidebarGroup\.vue$/, replacement: join(ROOT, 'book/.vitepress/theme/Contents.vue')}]},
  },
  head: [['link', {rel: 'icon', href: 'data:,'}]],
  markdown: {
    theme: {light: 'github-light-high-contrast', dark: 'github-dark-high-contrast'},
    anchor: {slugify: slug},
    attrs: {disable: true},
    config: md => inTheBook(md, base),
  },
  themeConfig: {
    outline: {level: [2, 3], label: 'On this page'},
    sidebar: sidebar({
      board: {text: 'Progress board', link: '/board.html'},
      mutants: kills.map(({file, title}) => ({text: title, link: `/${file.replace(/index\.md$/, '').replace(/\.md$/, '.html')}`})),
    }),
    nav: [
      {text: 'Start here', link: '/START-HERE.md'},
      {text: 'Progress board', link: '/board.md'},
      ...(origin ? [{text: 'Repository', link: origin}] : []),
    ],
    docFooter: {prev: 'Previous', next: 'Next'},
    notFound: {
      title: 'Page not found',
      quote: 'Use the search to find an exercise by its number, its title or a term that it teaches.',
      linkText: 'Go to the home page',
    },
    search: {provider: 'local', options: searchOptions(base)},
  },
};
