// Where the repository is published. Only the environment of a GitHub workflow says so.

/** The repository's address, or null. */
export const originOf = ({GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: name}) => (server && name ? `${server}/${name}` : null);

/** Adds the commands to a page's instruction to clone the repository. */
export const withCloneCommand = (text, origin) => (origin === null ? text : text.replace(/^Clone the repository and run /m,
  `Clone the [repository](${origin}):\n\n\`\`\`sh\ngit clone ${origin}.git\ncd ${origin.split('/').at(-1)}\n\`\`\`\n\nThen run `));
