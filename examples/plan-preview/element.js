// @ts-check
// Builds the DOM. A plan is user input, so its strings only ever become text nodes.

/** Invisible formatting characters, which could reorder or disguise an address. */
const INVISIBLE = /\p{Cf}/gu;

/**
 * @param {string} tag
 * @param {(Node | string)[]} children
 */
export function element(tag, children, className = "") {
  const node = document.createElement(tag);
  node.className = className;
  for (const child of children) {
    node.append(typeof child === "string" ? child.replace(INVISIBLE, "\uFFFD") : child);
  }
  return node;
}
