/** Returns the hidden first line of `toMarkdown` for a title. Search for it to update an earlier comment. */
export function commentMarker(title = ""): string {
  // Percent-encode the title and its repeated hyphens, because an HTML comment must not contain `>` or `--`.
  const encoded = encodeURIComponent(title.replace(/\p{Surrogate}/gu, "\ufffd")).replace(/-(?=-)/g, "%2D");
  return `<!-- whyreplace${encoded && `:${encoded}`} -->`;
}
