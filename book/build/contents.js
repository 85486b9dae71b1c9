// Decides which Markdown files are pages of the course. Git cannot decide that, because a ZIP
// download has no history, and a learner may commit notes.

/**
 * The pages from which links lead to all others. The manual's pages that a handout contains are
 * listed too, because its README does not link to them.
 */
const ENTRY_PAGES = [
  'README.md', 'AGENTS.md', 'book/home.md', 'coursekit/README.md', 'python/README.md',
  ...['week03-replication', 'week05-sharding', 'week07-raft']
    .map(module => `solutions/${module}/README.md`),
  ...['cluster', 'commands', 'compatibility', 'configuration', 'java-client', 'limits', 'memory',
    'monitoring', 'performance', 'persistence', 'raft', 'raft-clients', 'raft-operations',
    'replication', 'scripting', 'security', 'settings', 'upgrading']
    .map(name => `docs/${name}.md`),
];

/**
 * Selects the entry pages, and every page that a chain of links from one of them reaches.
 * @param {string[]} candidates the paths of all Markdown files
 * @param {(path: string) => string[]} linksOf the paths to which a page links
 * @returns {string[]} the selected paths, in the order of `candidates`
 */
export function coursePages(candidates, linksOf) {
  const isCandidate = (/** @type {string} */ path) => candidates.includes(path);
  const reached = new Set(ENTRY_PAGES.filter(isCandidate));
  // Iterating over a set also visits the elements that are added meanwhile.
  for (const page of reached) {
    linksOf(page).flatMap(path => [path, `${path}/README.md`]).filter(isCandidate)
      .forEach(path => reached.add(path));
  }
  return candidates.filter(path => reached.has(path));
}
