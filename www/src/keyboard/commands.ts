// What each command of the keyboard does.

import type { ComparisonController } from "../engine/analysis.js";
import type { InputPart } from "../input/controller.js";
import { TEXT } from "../messages.js";
import type { OutputPart } from "../output.js";
import type { Row } from "../report/types.js";
import type { ResultPart } from "../result.js";
import type { RuleChoices } from "../rules/controller.js";
import type { Announcer } from "../ui/announcer.js";
import { focus } from "../ui/focus.js";
import type { Navigation } from "../ui/navigation.js";
import type { Command } from "./shortcuts.js";

/** The parts of the page that keys are for. */
export interface Parts {
  page: { readonly readonly: boolean };
  comparison: ComparisonController;
  choices: RuleChoices;
  navigation: Navigation;
  announcer: Announcer;
  input: InputPart;
  output: OutputPart;
  result: ResultPart;
}

export function commandsFor(parts: Parts): Record<Command, () => void> {
  const { page, comparison, choices, navigation, announcer, input, output, result } = parts;

  /** Does something that takes the documents. */
  const ofDocuments = (act: () => void) =>
    comparison.isRecorded ? announcer.announce(TEXT.notRecorded) : act();

  /** Does something that changes the rules. */
  const chosen = (act: () => void) => (result.canChoose ? act() : announcer.announce(TEXT.noChoice));

  /** Does something with the row that has the focus. */
  const atRow = (act: (row: Row) => void) => {
    const { path } = navigation;
    const row = comparison.answer?.rows.find((row) => row.path === path);
    const isSpelling = comparison.answer?.pair?.spellings.some((spelling) => spelling.path === path);
    if (row === undefined) announcer.announce(isSpelling ? TEXT.spellingRow : TEXT.noRow);
    else act(row);
  };

  const travel = (way: "undo" | "redo") => page.readonly || choices.travel(way);

  return {
    "next-row": () => navigation.stepRow(1),
    "previous-row": () => navigation.stepRow(-1),
    "next-resource": () => result.plan?.step(1),
    "previous-resource": () => result.plan?.step(-1),
    search: () => navigation.to("#search"),
    "only-delete": () => result.plan?.listOnly("delete"),
    "only-replace": () => result.plan?.listOnly("replace"),
    look: () => ofDocuments(() => atRow((row) => result.look(row))),
    switch: () => chosen(() => atRow((row) => choices.switch(row))),
    unchanged: () => ofDocuments(() => void result.listUnchanged()),
    copy: () => void output.copy("markdown"),
    share: () => void output.share(),
    fold: () => input.fold(false),
    unfold: () => input.fold(true),
    help: () => void showHelp(navigation),
    "next-region": () => navigation.stepRegion(1),
    "previous-region": () => navigation.stepRegion(-1),
    "to-old": () => void input.toField("old"),
    "to-new": () => void input.toField("new"),
    compare: () => {
      input.left();
      void comparison.run();
    },
    undo: () => travel("undo"),
    redo: () => travel("redo"),
    close: () => navigation.closeMenu(),
  };
}

async function showHelp(navigation: Navigation) {
  const dialog = await navigation.dialog("help");
  dialog.showModal();
  // What takes the focus by itself stands at the end.
  focus(dialog.querySelector("h2"));
}
