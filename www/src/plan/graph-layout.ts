// Positions the nodes and edges of a cascade: left to right, or top down if that is too wide.
// This is a script of its own, which cannot import the page's code.

import { Graph, layout } from "@dagrejs/dagre";
import type { CascadeNode } from "#package/view/types.js";

/** In pixels, for the monospace fonts in graph.css. */
const NODE = { character: 7.3, padding: 18, height: 32, heightWithCaption: 40 };
const SMALL_CHARACTER = 6.7;
/** About the width of a card on a desktop, if the graph shrinks a little. */
const MAX_WIDTH = 1300;

type Point = { x: number; y: number };
type LabeledNode = CascadeNode & { caption: string; text: string };

interface Layout {
  width: number;
  height: number;
  /** The center and width of each node. */
  boxes: (Point & { width: number })[];
  /** SVG paths, and the position of the label. */
  edges: (Point & { path: string; arrow: string; text: string; isDirect: boolean })[];
}

export function graphLayout(nodes: readonly LabeledNode[]): Layout {
  const across = layoutOf(nodes, false);
  const down = across.width > MAX_WIDTH ? layoutOf(nodes, true) : across;
  return down.width < across.width ? down : across;
}

function layoutOf(nodes: readonly LabeledNode[], isDown: boolean): Layout {
  const graph = new Graph().setGraph({
    rankdir: isDown ? "TB" : "LR",
    nodesep: 14,
    edgesep: 10,
    ranksep: 40,
    marginx: 4,
    marginy: 6,
  });

  for (const [to, { symbol, text, caption, edges }] of nodes.entries()) {
    graph.setNode(`${to}`, {
      width:
        Math.max(`${symbol} ${text}`.length * NODE.character, caption.length * SMALL_CHARACTER) +
        NODE.padding,
      height: caption === "" ? NODE.height : NODE.heightWithCaption,
    });
    for (const { from, via: text, isDirect } of edges) {
      graph.setEdge(`${from}`, `${to}`, {
        text,
        isDirect,
        width: text.length * SMALL_CHARACTER,
        height: 14,
        labelpos: "c",
      });
    }
  }
  layout(graph);

  const border = ({ x, y, width, height }: Point & { width: number; height: number }, side: number) =>
    isDown ? { x, y: y + (side * height) / 2 } : { x: x + (side * width) / 2, y };
  const edges = graph.edges().map((edge) => {
    const label = graph.edge(edge);
    const { points, text, isDirect, x, y } = label;
    const end = border(graph.node(edge.w), -1);
    // Replace the bend at the label's center with the label's two ends, so that the edge runs straight there.
    const bends = points
      .slice(1, -1)
      .flatMap((point: Point) =>
        point.x === x && point.y === y ? [border(label, -1), border(label, 1)] : point,
      );
    const path = curve([border(graph.node(edge.v), 1), ...bends, end], isDown);
    const arrow = `M${end.x} ${end.y}${isDown ? "l-4-7h8z" : "l-7-4v8z"}`;
    return { path, arrow, text, isDirect, x, y: y + (isDown ? 3 : -5) };
  });

  const { width = 0, height = 0 } = graph.graph();
  return { width, height, edges, boxes: nodes.map((_, index) => graph.node(`${index}`)) };
}

/** Joins points with curves that follow the direction of the graph at each point. */
const curve = (points: Point[], isDown: boolean): string =>
  points
    .map(({ x, y }, index) => {
      const last = points[index - 1];
      if (last === undefined) return `M${x} ${y}`;
      const [midX, midY] = [(last.x + x) / 2, (last.y + y) / 2];
      return `C${isDown ? [last.x, midY, x, midY] : [midX, last.y, midX, y]} ${x} ${y}`;
    })
    .join("");
