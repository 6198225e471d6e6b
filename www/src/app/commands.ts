// The keyboard shortcuts, in the order of the help dialog.

import { editorAt } from "../editor/directive.js";
import type { Shortcut } from "../keyboard/shortcuts.js";
import type { Row } from "../report/types.js";
import type { RuleEditor } from "../rules/controller.js";
import { showInEditor, toggleKeys, toggleRow } from "../table/actions.js";
import { inResource } from "../ui/navigation.js";
import type { App } from "./features.js";

export function shortcutsOf(app: App): Shortcut[] {
  const { analysis, navigation, announcer, input, rules, plan, exports } = app;
  const unlessSaved = (action: () => unknown) => () =>
    analysis.isSaved ? announcer.announce("Not available in a saved report.") : action();
  // The empty Plan tab hides the result of the other one.
  const ifShown = (action: () => unknown) => () => input.awaitsPlan || action();
  const toggleRule = () =>
    rules.canEdit
      ? withFocusedRow(app, (row, editor) => editor.toggle(row))
      : announcer.announce("Rules cannot be changed here.");
  const setInputOpen = (isOpen: boolean) => () => {
    input.panels.setOpen("documents", isOpen);
    // If that removes the focused control, keep the focus in the element, so that its shortcuts still work.
    if (navigation.focused !== null) void navigation.recover("[data-region]");
  };
  const analyze = () => {
    input.typing.stop();
    analysis.schedule();
  };

  return [
    ["Next / previous difference", { j: () => stepDifference(app, 1), k: () => stepDifference(app, -1) }],
    [
      "Next / previous resource",
      { n: () => navigation.stepResource(1), p: () => navigation.stepResource(-1) },
    ],
    ["Search resources", { "/": () => navigation.to("#search") }],
    ["Toggle the Destroy filter", { d: () => plan.toggleFilter("delete") }],
    ["Toggle the Replace filter", { r: () => plan.toggleFilter("replace") }],
    [
      "Toggle the row's details",
      { o: unlessSaved(() => withFocusedRow(app, (row, { context }) => toggleRow(context, row))) },
    ],
    ["Toggle the row's rule", { x: toggleRule }],
    ["List unchanged keys", { u: unlessSaved(() => showUnchanged(app)) }],
    ["Copy as Markdown", { m: ifShown(() => exports.copy("markdown")) }],
    ["Share a link", { l: ifShown(() => plan.shareLink()) }],
    ["Collapse / expand the input", { "[": setInputOpen(false), "]": setInputOpen(true) }],
    ["Show shortcuts", { "?": () => showHelp(app) }],
    [
      "Next / previous region",
      { F6: () => navigation.stepRegion(1), "Shift+F6": () => navigation.stepRegion(-1) },
    ],
    ["Go from a row to its line, or back", { "Alt+Enter": () => followLink(app) }],
    ["Analyze now", { "Ctrl+Enter": analyze }],
    [
      "Undo / redo",
      { "Ctrl+Z": () => input.undo.step("undo"), "Ctrl+Shift+Z": () => input.undo.step("redo") },
    ],
  ];
}

/** In a plan, opens the row that has the focus, or else the first. */
async function openFocusedResource({ analysis, navigation, plan }: App): Promise<void> {
  if (!analysis.result?.plan || navigation.focusedRow !== undefined) return;

  if (navigation.focusedResource === undefined) navigation.stepResource(1);
  if (navigation.focusedResource !== undefined) await plan.goTo(navigation.focusedResource);
}

async function stepDifference(app: App, step: 1 | -1): Promise<void> {
  await openFocusedResource(app);
  app.navigation.stepRow(step);
}

async function showUnchanged(app: App): Promise<void> {
  if (!app.analysis.result?.plan) return toggleKeys(app, "unchanged");

  await openFocusedResource(app);
  await app.navigation.to(inResource(app.navigation.focusedResource, ".values > summary"));
}

export async function showHelp({ navigation }: App): Promise<void> {
  (await navigation.find<HTMLDialogElement>("#help"))?.showModal();
  await navigation.to("#help h2");
}

function followLink(app: App): void {
  const { focused, linkedRow } = app.navigation;
  if (editorAt(focused) === undefined) withFocusedRow(app, (row) => showInEditor(app, row));
  else if (linkedRow !== undefined) void app.navigation.toRow(linkedRow);
}

function withFocusedRow(
  { navigation, announcer, plan, rules }: App,
  action: (row: Row, editor: RuleEditor) => unknown,
): void {
  const key = navigation.focusedRow;
  const editor = plan.focused?.editor ?? rules;
  const { detail } = editor.context.table;
  const tables = detail ? [detail, ...detail.objects] : [];
  const row = tables.flatMap(({ rows }) => rows.items).find((row) => row.key === key);

  if (row !== undefined) action(row, editor);
  else if (key === undefined) announcer.announce("No row is focused. Press j to go to the first row.");
  else announcer.announce("Only the notation differs: this row has no details and needs no rule.");
}
