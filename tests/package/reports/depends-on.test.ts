// `DependsOn` is summarized by its logical IDs, unless `cdk diff` prints only a part of the list.

import { expect, test } from "vitest";
import { review, toMarkdown, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";

/** Each line starts with its sign. */
function planOf(key: string, lines: string[]) {
  const [old, now] = ["+", "-"].map((other) => lines.filter((line) => !line.startsWith(other)).length);
  const start = lines[0] === " [" ? 1 : 4;
  const text = [
    "Stack Shop",
    "Resources",
    "[~] AWS::CloudWatch::Alarm Errors",
    ` └─ [~] ${key}`,
    `     └─ @@ -${start},${old} +${start},${now} @@`,
    ...lines.map((line) => `        [${line[0]}] ${line.slice(1)}`),
    "",
    "✨  Number of stacks with differences: 1",
  ];
  return review(text.join("\n"), { facts });
}

const APPENDED = ['   "Logs",', '-  "Role"', '+  "Role",', '+  "Worker"', " ]"];

test.each([
  ["an addition at the end", APPENDED],
  ["an addition at the start", [" [", '+  "Api",', '   "Logs",', '   "Role",']],
  ["a removal in the middle", ['   "Logs",', '-  "Queue",', '   "Role",']],
])("a partial hunk with %s prints like that of any other list", (_, lines) => {
  for (const print of [toText, toMarkdown]) {
    const other = print(planOf("AlarmActions", lines));
    expect(print(planOf("DependsOn", lines))).toBe(other.replaceAll("AlarmActions", "DependsOn"));
  }
});

test("a hunk with the whole list is summarized", () => {
  expect(toText(planOf("DependsOn", [" [", ...APPENDED]))).toContain("~ DependsOn: adds Worker\n");
});
