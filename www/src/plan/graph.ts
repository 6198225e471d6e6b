// Draws a cascade. Its nodes are a list of buttons, which CSS positions over the edges. Each opens its row.

import { html, svg } from "lit";
import { until } from "lit/directives/until.js";
import { actionCaption, edgesCaption } from "#package/view/captions.js";
import type { CascadeNode, CascadeView } from "#package/view/types.js";
import { elide } from "#package/view/values/text-diff.js";
import { richText, userText, type View } from "../ui/text.js";
import { TONE } from "../ui/tone.js";
import type { PlanController } from "./controller.js";
import type { graphLayout } from "./graph-layout.js";
import { nodeNames } from "./node-names.js";

const LOSS: Partial<Record<CascadeNode["dataLoss"], string>> = {
  yes: "data loss",
  possible: "possible data loss",
};

type GraphLayout = typeof graphLayout;

let loadedLayout: GraphLayout | undefined;

/** The first verdict does not wait for the layout. If its download fails, the rows still list each resource. */
const layoutLoaded = import("./graph-layout.js").then(
  (module) => {
    loadedLayout = module.graphLayout;
  },
  () => {},
);

export function graphView(plan: PlanController, cascade: CascadeView): View {
  const draw = () => loadedLayout && drawnGraph(plan, cascade, loadedLayout);
  return loadedLayout ? draw() : html`${until(layoutLoaded.then(draw))}`;
}

function drawnGraph(plan: PlanController, cascade: CascadeView, layout: GraphLayout): View {
  const { nodes } = cascade;
  const names = nodeNames(nodes.map(({ name }) => name));
  // The module and the data loss have a line of their own, which keeps the graph narrow.
  const labels = nodes.map((node, index) => ({
    ...node,
    caption: [names[index]?.module, LOSS[node.dataLoss]].filter(Boolean).join(" · "),
    text: `${names[index]?.name}${node.count > 1 ? ` ×${node.count}` : ""}`,
    edges: node.edges.map((edge) => ({ ...edge, via: elide(edge.via, 7) })),
  }));
  const { width, height, boxes, edges } = layout(labels);

  const arrows = edges.map(
    ({ path, arrow, text, isDirect, x, y }) =>
      svg`<path d=${path} class=${isDirect ? "" : "indirect"} /><path d=${arrow} class="arrow" />
      ${text && svg`<text x=${x} y=${y}>${text}</text>`}`,
  );

  const items = nodes.map((node, index) => {
    const { caption = "", text = "" } = labels[index] ?? {};
    const { x, y, width } = boxes[index] ?? {};
    const edges = node.isExternal ? ["changes for another cause"] : edgesCaption(node, cascade, true);
    return html`<li .style="--x: ${x}; --y: ${y}; --width: ${width}">
      <button class="node ${TONE[node.action]}" data-loss=${node.dataLoss} ?data-external=${node.isExternal}
         title="${node.name} (${actionCaption(node)})"
        @click=${() => plan.goTo(node.id)}>${caption && html`<span class="caption">${userText(caption)}</span>`}<span aria-hidden="true">${node.symbol} </span>${userText(text)}</button>
      <small class="visually-hidden">${actionCaption(node)}${edges.length > 0 ? ", " : ""}${richText(edges)}</small>
    </li>`;
  });

  return html`<section role="group" class="cascade" aria-label="Affected resources" .style="--graph-width: ${width}">
    <div class="graph"><svg aria-hidden="true" viewBox="0 0 ${width} ${height}">${arrows}</svg><ul>${items}</ul></div>
  </section>`;
}
