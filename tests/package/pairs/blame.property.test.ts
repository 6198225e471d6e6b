// Marks, reasons, fixes and suggested rules hold when the documents are compared again.

import { describe, expect, test } from "vitest";
import { compare, type DiffRow, type PairEdit, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { isMarked } from "#package/model/effects.js";
import { editedList } from "../../support/edited-lists.js";
import { scaled } from "../../support/sampling.js";

const COSTS = { "berths[*].zone": "immutable", "berths[*].depth": "immutable" };

const SETTINGS = {
  "a list": COSTS,
  "a keyed list": { ...COSTS, berths: "keyed(name)" },
  "a list with one immutable element": { berths: "keyed(name)", 'berths[name="cedar"].depth': "immutable" },
};

function nameOf({ moves, kind, label }: DiffRow) {
  if (moves) return "order";
  return kind === "update" ? label : kind;
}

/** Applies edits by their `path` and `value` alone. */
function applied(document: object, edits: readonly PairEdit[]) {
  const copy = structuredClone(document);
  for (const { path, value } of edits) {
    const steps = path.split(/\W+/).filter(Boolean);
    const parent = steps.slice(0, -1).reduce((outer, step) => Reflect.get(outer, step), copy);
    Reflect.set(parent, steps.at(-1) ?? "", JSON.parse(value ?? ""));
  }
  return copy;
}

describe.each(Object.entries(SETTINGS))("in %s", (_, own) => {
  const rules = { "*": own };

  function replacements() {
    const all = Array.from({ length: scaled(140) }, (_, seed) => {
      const { edits, withEdits } = editedList(seed + 1);
      const [old, now] = [withEdits([]), withEdits(edits)];
      const actionOf = (document: object) =>
        compare(old, document, { rules, rulesApplied: false }).verdict.action;
      const causes = edits.filter((edit) => actionOf(withEdits([edit])) === "replace");
      return { seed, edits, withEdits, old, now, actionOf, causes, report: compare(old, now, { rules }) };
    });
    const replaced = all.filter(({ causes }) => causes.length > 0);
    expect(replaced.length).toBeGreaterThan(all.length / 5);
    return replaced;
  }

  test("a row is marked if its edit alone replaces, and the reason names no other", () => {
    for (const { seed, edits, causes, report } of replacements()) {
      const text = toText(report);
      const [reason = ""] = text.split("\n\n");
      const harmless = edits.filter((edit) => !causes.includes(edit) && edit.row.startsWith("berths"));

      expect(
        {
          marked: (report.rows ?? []).filter(isMarked).map(nameOf).sort(),
          wronglyNamed: harmless.filter(({ row }) => reason.includes(row)),
        },
        `seed ${seed}:\n${text}`,
      ).toEqual({ marked: causes.map(({ row }) => row).sort(), wronglyNamed: [] });
    }
  });

  test("the fix has the promised outcome, and keeps every harmless edit", () => {
    for (const { seed, edits, withEdits, now, actionOf, causes, report } of replacements()) {
      const { fix } = report.conclusion;
      const kept = withEdits(edits.filter((edit) => !causes.includes(edit) && !edit.isMismatch));

      expect(
        {
          corrected: JSON.parse(report.correctedNew() ?? "null"),
          byProgram: applied(now, fix?.edits ?? []),
          action: fix?.action,
        },
        `seed ${seed}:\n${toText(report)}`,
      ).toEqual({ corrected: kept, byProgram: kept, action: actionOf(kept) });
    }
  });

  test("the fix copies no key that the service sets, and still avoids the replacement", () => {
    for (const { seed, edits, withEdits, old, now, causes } of replacements()) {
      const live = { ...old, berths: old.berths.map((berth) => ({ ...berth, state: "ready" })) };
      const report = compare(live, now, { rules });
      const [corrected, message] = [report.correctedNew() ?? "null", `seed ${seed}:\n${toText(report)}`];

      // A removed element could be restored only with that key.
      if (causes.some(({ row }) => row === "delete")) continue;
      const kept = withEdits(edits.filter((edit) => !causes.includes(edit) && !edit.isMismatch));
      expect(JSON.parse(corrected), message).toEqual(kept);
    }
  });

  test("the suggested conversion makes its values equal", () => {
    const classes = replacements().flatMap(({ old, now, report }) =>
      report.findings.flatMap(({ path, cause, suggestion }) => {
        if (cause !== "type" || suggestion === null) return [];
        const accepted = { "*": { ...own, [suggestion.path]: suggestion.rule } };
        return compare(old, now, { rules: accepted }).findings.find((each) => each.path === path)?.class;
      }),
    );
    expect(new Set(classes)).toEqual(new Set(["spurious"]));
  });
});

test.each([
  { rows: 24, undoes: [23], action: "update" },
  { rows: 25, undoes: undefined, action: "no-op" },
])("a list with $rows rows is tried only within the bound", ({ rows, undoes, action }) => {
  const vats = (note: string) => Array.from({ length: rows - 1 }, (_, index) => ({ id: `v${index}`, note }));
  const now = { vats: [...vats("elm"), { id: "new" }] };
  const { fix } = compare({ vats: vats("oak") }, now, {
    rules: { "*": { "vats[*].id": "immutable" } },
  }).conclusion;

  expect({ undoes: fix?.edits[0]?.undoes, action: fix?.action }).toEqual({ undoes, action });
});

test("a default beside an edit has no effect, condition or rule, and is not counted", () => {
  const task = (container: object) => ({
    family: "quay",
    container_definitions: JSON.stringify([{ name: "crane", ...container }]),
  });
  const now = task({ image: "crane:2", essential: true, mountPoints: [] });
  const report = compare(task({ image: "crane:1" }), now, { facts, type: "aws_ecs_task_definition" });

  expect((report.rows ?? []).map(({ effect }) => effect?.verdict).slice(1)).toEqual([
    "likely-no-change",
    "likely-no-change",
  ]);
  expect(toText(report)).toMatchSnapshot();
});
