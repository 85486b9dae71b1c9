// Inside a page of the book, a demonstration is compact, has the book's theme, and sets the height of its frame.

const frame = window.frameElement;
if (frame) {
  const root = document.documentElement;
  root.classList.add('embedded');
  new ResizeObserver(() => {
    frame.style.height = `${Math.ceil(root.getBoundingClientRect().height)}px`;
  }).observe(root);

  const book = frame.ownerDocument.documentElement;
  const darkRules = [...document.styleSheets].flatMap(({cssRules}) => [...cssRules])
    .filter(({media}) => media?.mediaText.includes('prefers-color-scheme: dark'));
  const followTheme = () => {
    const isDark = book.classList.contains('dark');
    root.style.colorScheme = isDark ? 'dark' : 'light';
    for (const {media} of darkRules) {
      media.mediaText = isDark ? 'all' : 'not all';
    }
  };
  followTheme();
  new MutationObserver(followTheme).observe(book, {attributeFilter: ['class']});
}
