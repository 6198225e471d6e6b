// Checks each archive in cases/, except those that html-cases.test.ts has. The expectations are model-labelled.

import { readdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { COLUMNS } from "#package/render/text/lines.js";
import { checkCase, printsHtml, unwrapped } from "../support/check-case.js";
import { CASES, caseNames, readCase } from "../support/cli-cases.js";

const NAMES = caseNames();

test("forbidden text is found across a wrapped line, but not across two statements", () => {
  expect(unwrapped(`${"x".repeat(COLUMNS - 4)} no\n  change`)).toMatch(/no change/);
  expect(unwrapped("no\n  change")).not.toMatch(/no change/);
});

test("each plain file is the input of a case", () => {
  const used = new Set(
    NAMES.map(readCase).flatMap(({ path, args }) => [path, ...args.map((each) => join(dirname(path), each))]),
  );
  const isUsed = (path: string): boolean => path !== CASES && (used.has(path) || isUsed(dirname(path)));

  const files = readdirSync(CASES, { recursive: true, withFileTypes: true }).filter((each) => each.isFile());
  expect(files.map(({ parentPath, name }) => join(parentPath, name)).filter((path) => !isUsed(path))).toEqual(
    [],
  );
});

test.each(NAMES.filter((name) => !printsHtml(name)))("%s", checkCase);
