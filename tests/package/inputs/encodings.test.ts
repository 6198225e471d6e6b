// Files as editors and shells save them give the result of UTF-8. Other bytes are refused, and pass no gate.

import { describe, expect, test } from "vitest";
import { compare, gate, review, toText } from "whyreplace";
import { ENCODINGS } from "../../support/copies.js";
import { planFormats } from "../../support/plan-formats.js";
import { planText } from "../../support/plan-text.js";

const PLAN = planText("update", ['~ name = "é 😀 ─" -> "数据库 上海"']);
const CALM = "No changes. Your infrastructure matches the configuration.\n";

const utf16 = (text: string) => Buffer.from(text, "utf16le");
const errorsOf = (input: string | Uint8Array) =>
  review(input)
    .diagnostics.filter(({ severity }) => severity === "error")
    .map(({ code, range }) => [code, range?.start.line, range?.start.column]);

describe.each(Object.entries(ENCODINGS))("%s", (_, encode) => {
  test("a plan is read", () => expect(toText(review(encode(PLAN)))).toBe(toText(review(PLAN))));

  test("documents and rules are read", () => {
    const [old, now, rules] = ['{"é": "😀"}', '{"é": "上"}', '{"*": {"é": "immutable"}}'].map(encode) as [
      Buffer,
      Buffer,
      Buffer,
    ];
    expect(compare(old, now, { rules }).verdict.replaces).toEqual(["é"]);
  });
});

test.each([
  ["Latin-1", Buffer.from("a\ncafé\n", "latin1"), 2, 4],
  ["an unpaired surrogate in UTF-16", utf16("\ufeffa\n😀b\ud800c"), 2, 4],
  ["UTF-16 that is cut", utf16("\ufeffa\nbc").subarray(0, -1), 2, 2],
  ["an unpaired surrogate in a string", "a\n😀b\udc00", 2, 4],
  ["UTF-16LE without a mark", utf16(PLAN), 1, 1],
  ["UTF-16BE without a mark", utf16(PLAN).swap16(), 1, 1],
])("%s is refused, with its position", (_, input, line, column) => {
  expect(errorsOf(input)).toEqual([["encoding", line, column]]);
});

describe.each(Object.entries(planFormats("update")))("%s in another encoding passes no gate", (_, plan) => {
  const even = Buffer.from(Buffer.byteLength(plan) % 2 === 0 ? plan : `${plan}\n`);
  const hosts = { text: CALM, "an unfinished line": CALM.trimEnd(), "the same format": `${plan}\n` };

  test.each(Object.entries(hosts))("after %s", (_, host) => {
    const logs = [
      [Buffer.from(host), utf16(plan)],
      [Buffer.from(host), utf16(`\ufeff${plan}`)],
      [utf16(`\ufeff${host}`), even],
      [utf16(`\ufeff${host}`), even, utf16("Done.\r\n")],
    ];
    const results = logs.map((parts) => gate(review(Buffer.concat(parts)), { failOn: ["destroy"] }).result);
    expect(results).not.toContain("passed");
  });
});

test("one short line that is appended in another encoding passes no gate", () => {
  const log = Buffer.concat([
    utf16(`\ufeff${CALM}`),
    Buffer.from("Plan: 0 to add, 0 to change, 1 to destroy."),
  ]);
  expect(gate(review(log), { failOn: ["destroy"] }).result).toBe("undecided");
});

test.each([
  "./main.tf\0./outputs.tf\0",
  "\0",
  "─".repeat(120),
  "█".repeat(120),
  "生产环境的订单数据库实例即将更新，请先检查所有相关的备份和监控告警配置。",
  "═".repeat(120),
  "本番環境のデータベースを更新する前にバックアップを取得してからレビューをお願いします",
  "HEAD is now at 1a2b3c 修改生产环境订单数据库实例的备份保留时间和监控告警配置",
  "HEAD is now at 3f9c0a7 將一個不存在的檔案當作空檔案來處理",
  "แก้ไขการตั้งค่าฐานข้อมูลสำหรับระบบใหม่",
  ...["—", "•", "⎯", "⣿", "🚀", "一"].map((mark) => mark.repeat(40)),
  // Terraform's own ruled line, after a console has decoded it with a legacy code page.
  ...["ΓöÇ", "â”€", "тФА", "鈹€", "\ufffd"].map((mark) => mark.repeat(77)),
])("the log line %j is no error", (line) => {
  expect(errorsOf(`${line}\n${PLAN}${line}\n`)).toEqual([]);
});

test("a value that is deeply indented with no-break spaces is read", () => {
  const plan = planText("update", [`${" ".repeat(24)}~ name = "a" -> "b"`]);
  expect(toText(review(plan.replaceAll(" ", "\u00a0")))).toBe(toText(review(plan)));
});
