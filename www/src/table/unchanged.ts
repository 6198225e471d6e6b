// Rows for the unchanged top-level keys of a custom resource, so that its author can classify them too.

import { html } from "lit";
import { repeat } from "lit/directives/repeat.js";
import type { TopLevelKey } from "#package/bridge/source.js";
import type { RuleEditor } from "../rules/controller.js";
import { flagDetails, mutabilitySelect } from "../rules/mutability.js";
import type { Context } from "../ui/context.js";
import { button } from "../ui/fields.js";
import { breakable, count, showIf, userText, type View } from "../ui/text.js";

const MAX_ROWS = 8;

export function unchangedKeys({ host, analysis }: Context): TopLevelKey[] {
  const pair = analysis.result?.pair;
  if (host.compact || host.readonly || !pair?.isCustom) return [];
  return pair.topLevel?.keys.filter(({ isUnchanged }) => isUnchanged) ?? [];
}

/** `columns` names the columns of values. */
export function unchangedRows(
  rules: RuleEditor,
  keys: readonly TopLevelKey[],
  columns: readonly string[],
): View {
  const { analysis, navigation } = rules.context;
  const shown = analysis.selection.showsAllKeys ? keys : keys.slice(0, MAX_ROWS);
  const rowOf = ({ path, value }: TopLevelKey) => html`<tbody class="unchanged" data-key=${path}>
    <tr>
      <th scope="row"><code dir="auto">${breakable(path)}</code></th>
      ${columns.map((name) => html`<td data-label=${name}>${value === null ? "(not shown)" : html`<code dir="auto">${userText(value)}</code>`}</td>`)}
      <td colspan="2">${flagDetails(rules, path, "Unchanged")}</td>
      <td data-label="Mutability">${mutabilitySelect(rules, { path })}</td>
    </tr>
  </tbody>`;

  const showAll = async () => {
    await analysis.select({ showsAllKeys: true });
    await navigation.to(`tbody:nth-child(${MAX_ROWS + 1} of .unchanged) select`);
  };
  const more = button(`Show ${count(keys.length - shown.length, "more unchanged key")}`, showAll, "link");
  return [
    html`${repeat(shown, ({ path }) => path, rowOf)}`,
    showIf(
      shown.length < keys.length,
      html`<tbody><tr><td colspan=${columns.length + 4}>${more}</td></tr></tbody>`,
    ),
  ];
}
