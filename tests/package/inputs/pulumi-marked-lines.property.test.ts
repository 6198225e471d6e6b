// Pulumi's text is its own truth: no action is weaker than its word, every marked line has a row, and every row was printed.

import { expect, test } from "vitest";
import { review, toMarkdown, toText } from "whyreplace";
import { urn } from "../../support/pulumi-text.js";
import { seeded } from "../../support/seeded.js";

const TYPE = "acme:index/pool:Pool";
const [SECRET, UNKNOWN] = ["[secret]", "[unknown]"];

/** A marked line, with its values as printed. */
interface Change {
  path: string;
  old?: string | undefined;
  now?: string | undefined;
}

/** Writes random properties. All values differ, so that no element can be taken for another. */
class Writer {
  readonly lines: string[] = [];
  readonly changes: Change[] = [];
  private values = 0;

  constructor(private readonly draw: (limit: number) => number) {}

  object(path: string, depth: number): void {
    for (const key of ["alpha", "beta", "gamma"].slice(0, 1 + this.draw(3))) {
      this.member(key, path ? `${path}.${key}` : key, depth);
    }
  }

  private list(path: string, depth: number): void {
    let index = 0;
    for (let count = 1 + this.draw(4); count > 0; count--) {
      index += this.draw(3) === 0 ? 1 + this.draw(3) : 0;
      if (this.draw(5) === 0) this.print(depth, " ", `[${index++}]`, this.value());
      this.member(`[${index}]`, `${path}[${index}]`, depth);
      index++;
    }
  }

  private member(key: string, path: string, depth: number): void {
    const shape = this.draw(depth < 3 ? 7 : 4);
    if (shape >= 4) {
      const isList = shape > 4;
      this.print(depth, "~", key, isList ? "[" : "{");
      if (isList) this.list(path, depth + 1);
      else this.object(path, depth + 1);
      this.lines.push(`${"    ".repeat(depth + 1)}${isList ? "]" : "}"}`);
      return;
    }

    const lone = () => (this.draw(6) === 0 ? "<null>" : this.value());
    const now = () => (this.draw(3) === 0 ? UNKNOWN : this.value());
    const change: Change =
      shape === 0
        ? { path, now: lone() }
        : shape === 1
          ? { path, old: lone() }
          : { path, old: this.value(), now: now() };
    this.changes.push(change);
    this.print(depth, ["+", "-"][shape] ?? "~", key, [change.old, change.now].filter(Boolean).join(" => "));
  }

  private value(): string {
    return this.draw(8) === 0 ? SECRET : `"item ${++this.values}"`;
  }

  private print(depth: number, sign: string, key: string, value: string): void {
    this.lines.push(`${"    ".repeat(depth)}  ${sign} ${key}: ${value}`);
  }
}

/** A mask on one side covers both. */
function summary({ path, old, now }: Change): string {
  const sign = old === undefined ? "+" : now === undefined ? "-" : "~";
  const isMasked = old === SECRET || now === SECRET;
  return `${sign} ${path} ${isMasked ? SECRET : [old, now].join(" ")}`;
}

type Row = NonNullable<ReturnType<typeof review>["resources"][number]["rows"]>[number];

function asPrinted(value: Row["old"]): string | undefined {
  if (value === null) return undefined;
  if (value.type === "unknown") return UNKNOWN;
  return value.type === "null" ? "<null>" : (value.text ?? SECRET);
}

test.each([1, 2])("the rows are the marked lines, seed %d", (seed) => {
  const draw = seeded(seed);
  for (let trial = 0; trial < 75; trial++) {
    const writer = new Writer(draw);
    writer.object("", 0);
    const action = draw(2) === 0 ? "update" : "replace";
    const header = `${action === "update" ? "~ " : "+-"}${TYPE}: (${action})\n    [urn=${urn(TYPE, "edge")}]`;
    const text = `${header}\n${writer.lines.join("\n")}\n`;

    const plan = review(text);
    const [resource] = plan.resources;
    const rows = (resource?.rows ?? []).map(({ path, old, new: now }) => ({
      path,
      old: asPrinted(old),
      now: asPrinted(now),
    }));
    expect(rows.map(summary).sort(), text).toEqual(writer.changes.map(summary).sort());

    const certainty = writer.changes.every(({ now }) => now === UNKNOWN) ? "possible" : "definite";
    expect(resource?.happens, text).toMatchObject({ action, certainty });

    const outputs = [JSON.stringify(plan), toText(plan, { verbose: true }), toMarkdown(plan)].join("\n");
    expect(outputs, text).not.toMatch(/\ufdd0|"…\\?"|moves from/);
    plan.dispose();
  }
});

test("a removed secret does not hide the edit of another element", () => {
  const items = ['+ [0]: "first"', '~ [1]: "small" => "large"', `- [2]: ${SECRET}`];
  const list = `  ~ sizes: [\n${items.map((item) => `      ${item}\n`).join("")}    ]\n`;
  const [resource] = review(`~ ${TYPE}: (update)\n    [urn=${urn(TYPE, "edge")}]\n${list}`).resources;
  expect(resource?.rows.find(({ path }) => path === "sizes[1]")?.new?.text).toBe('"large"');
});
