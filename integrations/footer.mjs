// @ts-check
// The last line of a comment, which says where it came from.

/**
 * Returns Markdown to append to a comment. It leaves out a value that is missing or malformed.
 * @param {string | undefined} runUrl
 * @param {string | undefined} commit The full hash, which GitHub and GitLab shorten and link.
 * @returns {string}
 */
export function footer(runUrl = "", commit = "") {
  const parts = [
    /^[\da-f]{40,64}$/.test(commit) && `Planned for commit ${commit}`,
    /^https?:\/\/[\w.:/~%+-]+$/.test(runUrl) && `[View the run](${runUrl})`,
  ].filter(Boolean);
  return parts.length === 0 ? "" : `\n<sub>${parts.join(" · ")}</sub>\n`;
}
