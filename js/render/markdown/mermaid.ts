// Draws a cascade as a Mermaid flowchart, which GitHub and GitLab render in comments.

import { compactName } from "../../text/names.js";
import { pluralize, withNamedCharacters } from "../../text/strings.js";
import { actionCaption } from "../../view/captions.js";
import { abridge } from "../../view/plan/change/cascade.js";
import { mayLoseData } from "../../view/plan/resource/labels.js";
import type { CascadeEdge, CascadeNode, CascadeView } from "../../view/types.js";
import { elide } from "../../view/values/text-diff.js";
import { codeBlock } from "./escape.js";

const MAX_NODES = 12;
const NAME_CONTEXT = 24;

const CLASSES = {
  loss: "fill:#b42318,stroke:#b42318,color:#fff",
  destroyed: "stroke:#d9534f",
  external: "stroke-dasharray:4",
};

export function mermaidBlock(whole: CascadeView): string {
  const { nodes, omitted } = abridge(whole, MAX_NODES);
  const classes = new Set(nodes.flatMap((node) => classOf(node) ?? []));
  const lines = [
    ...nodes.map(
      (node, index) => `n${index}["${nodeLabel(node)}"]${classOf(node) ? `:::${classOf(node)}` : ""}`,
    ),
    ...nodes.flatMap(({ edges }, to) => edges.map((edge) => `n${edge.from} ${arrow(edge)} n${to}`)),
    ...(omitted === 0 ? [] : [`n0 -.-> rest["${pluralize(omitted, "more resource")}"]`]),
    ...[...classes].map((name) => `classDef ${name} ${CLASSES[name]}`),
  ];
  return codeBlock(["flowchart LR", ...lines.map((line) => `  ${line}`)], "mermaid");
}

function classOf(node: CascadeNode): keyof typeof CLASSES | undefined {
  if (node.isExternal) return "external";
  if (mayLoseData(node)) return "loss";
  return node.destructive ? "destroyed" : undefined;
}

const nodeLabel = (node: CascadeNode): string =>
  `${text(compactName(node.name))}${node.count > 1 ? ` ×${node.count}` : ""}<br>${actionCaption(node).replace(/[^a-z, ]/g, " ")}`;

/** A dashed edge may skip resources. */
const arrow = ({ via, isDirect }: CascadeEdge): string =>
  (isDirect ? "-->" : "-.->") + (via === "" ? "" : `|"${text(via)}"|`);

/** Mermaid finds math (`$$`) and icons (`fa:fa-`) even after it has decoded entities. A zero-width space breaks them up. */
const DECODED_MARKUP = /(?<=\$)(?=\$)|(?<=:)(?=fa-)/g;

/**
 * Labels may contain HTML, Markdown and directives. Everything that could start one becomes an entity code: all but ASCII
 * letters and digits, and the separators inside a word. The dot of `www.` would start a link.
 */
const text = (name: string): string =>
  withNamedCharacters(elide(name, NAME_CONTEXT))
    .replace(DECODED_MARKUP, "\u200b")
    .replace(
      /(?<=www)\.|(?!(?<=[a-z\d])[./_-][a-z\d])[^a-z\d]/giu,
      (character) => `#${character.codePointAt(0)};`,
    );
