// Shows a table of `cdk diff`. Its text is often wider than the page, so it becomes a table whose cells wrap.

import { html } from "lit";
import { userText, type View } from "../ui/text.js";

const BORDER = /^\s*[┌├└]/;

/** The lines of each cell of each row. Returns null if a line does not have the cells of the others. */
function cellsOf(lines: readonly string[]): string[][][] | null {
  const rows: string[][][] = [];
  let isNewRow = true;

  for (const line of lines) {
    if (BORDER.test(line)) {
      isNewRow = true;
      continue;
    }

    const cells = line.split("│").slice(1, -1);
    if (cells.length === 0 || cells.length !== (rows[0] ?? cells).length) return null;

    // A row starts after a border, or at a line with a sign in its first cell. Other lines continue the row.
    if (isNewRow || cells[0]?.trim()) rows.push(cells.map(() => []));
    for (const [column, cell] of cells.entries()) rows.at(-1)?.[column]?.push(cell.slice(1).trimEnd());
    isNewRow = false;
  }
  return rows;
}

export function printedTableView(lines: readonly string[]): View {
  const start = lines.findIndex((line) => BORDER.test(line));
  const [head, ...rows] = (start < 0 ? null : cellsOf(lines.slice(start))) ?? [];
  if (head === undefined)
    return region(html`<pre>${lines.map((line) => html`${userText(line)}${"\n"}`)}</pre>`);

  const textOf = (cell: string[]) => userText(cell.join("\n").trimEnd());
  const headCell = (cell: string[]) =>
    cell.join("") === "" ? html`<td></td>` : html`<th scope="col">${textOf(cell)}</th>`;

  return region(html`<table>
    <caption>${userText(lines.slice(0, start).join(" "))}</caption>
    <thead><tr>${head.map(headCell)}</tr></thead>
    <tbody>${rows.map((row) => html`<tr data-sign=${row[0]?.[0] ?? ""}>${row.map((cell) => html`<td>${textOf(cell)}</td>`)}</tr>`)}</tbody>
  </table>`);
}

const region = (content: View): View =>
  html`<div class="printed-table" tabindex="0" role="group" aria-label="Table from cdk diff">${content}</div>`;
