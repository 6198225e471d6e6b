// The YAML of Kubernetes and CloudFormation has those tools' types.

import { describe, expect, test } from "vitest";
import { compare, gate, reviewTemplates, toMarkdown, toText } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";
import { facts } from "whyreplace/provider-facts";
import { comparePasted } from "#package/api/pasted.js";

const manifest = (kind: string, body: string) =>
  `apiVersion: v1\nkind: ${kind}\nmetadata: {name: mill}\n${body}\n`;
const widget = (value: string) => manifest("Widget", `spec: {size: ${value}}`);
const settings = (data: string) => manifest("ConfigMap", `data: {${data}}`);
const pod = (env: string) =>
  manifest("Pod", `spec: {hostPID: no, containers: [{name: main, env: [${env}]}]}`);
const actionOf = (old: string, now: string) => compare(old, now).verdict.action;

describe("Kubernetes", () => {
  test.each([
    ["0644", "420"],
    ["-010", "-8"],
    ["089", "89"],
    ["00.5", "0.5"],
    ["1_000", "1000"],
    ["0b11", "3"],
    ["Yes", "true"],
    ["y", "true"],
    ["OFF", "false"],
    ["oN", '"oN"'],
    ["22:22", '"22:22"'],
    ["[&mode 0644, *mode]", "[420, 420]"],
    [
      "[&a {m: 0644}, &b {n: off}, {x: '010', <<: [*a, *b]}]",
      "[{m: 420}, {n: false}, {x: '010', m: 420, n: false}]",
    ],
    ["{<<: {m: 0644, n: 010}, m: '0644'}", "{m: '0644', n: 8}"],
    ["{on: 1}", '{"on": 1}'],
  ])("%s is %s", (written, value) => {
    const { verdict, diagnostics } = compare(widget(value), widget(written));
    expect(verdict.action).toBe("no-op");
    expect(diagnostics.map(({ code }) => code)).not.toContain("yaml-ambiguous");
  });

  test.each([
    ["0644", "644"],
    ["0644", '"0644"'],
    ['"off"', "false"],
    ["!!str off", "false"],
    [".inf", '".inf"'],
  ])("%s is not %s", (written, value) => {
    expect(actionOf(widget(value), widget(written))).toBe("update");
  });

  test.each([
    ["0644", "420", "0644"],
    ["0x1F", "31", "0x1F"],
    ["[&mode 0600, *mode, off]", "[384,384,false]", "[0600,0600,false]"],
    ["420", "420", undefined],
  ])("%s has the text %s, and is spelled %s", (written, text, spelledText) => {
    const value = compare(widget("a"), widget(written)).findings[0]?.new;
    expect([value?.text, value?.spelledText]).toEqual([text, spelledText]);
  });

  test("each manifest of a stream or a List has the types, and no other document", () => {
    const stream = (value: string) => `${settings("a: b")}---\n${widget(value)}`;
    const list = (value: string) =>
      `apiVersion: v1\nkind: List\nitems:\n- ${widget(value).replaceAll("\n", "\n  ")}`;
    const other = (value: string) => `${widget("1")}---\nsize: ${value}\n`;

    const actions = [stream, list, other].map((write) => actionOf(write("420"), write("0644")));
    expect(actions).toEqual(["no-op", "no-op", "update"]);
  });

  test("the live state has them too", () => {
    expect(compare(widget("420"), widget("420"), { remote: widget("0644") }).verdict.action).toBe("no-op");
  });

  test("a Secret's values stay as written", () => {
    const secret = (value: string) => manifest("Secret", `stringData: {flag: ${value}}`);
    expect(actionOf(secret("no"), secret("off"))).toBe("update");
    expect(actionOf(secret('"off"'), secret("off"))).toBe("update");
  });

  test.each([
    ['"on"', "off"],
    ['"off"', "off"],
    ['"false"', "off"],
    ['"420"', "0644"],
    ['"a"', "0o644"],
    ['"a"', "True"],
    ["on", "yes"],
    ["8", "010"],
  ])("after %s, the fix for %s adds quotes", (old, written) => {
    const write = (value: string) => `${settings(`horn: ${value}`)}immutable: no # for now\n`;
    const report = compare(write(old), write(written), { facts });

    expect(report.conclusion?.expected.verdict).toBe("rejected");
    expect(report.conclusion?.fix?.edits.map(({ value }) => value)).toEqual([`"${written}"`]);
    expect(report.correctedNew()).toBe(write(`"${written}"`));
  });

  test.each([
    ["on", "yes"],
    ["010", "8"],
  ])("in a string field, an edit from %s to %s is rejected, and passes no gate", (old, now) => {
    const alone = compare(settings(`horn: ${old}`), settings(`horn: ${now}`), { facts });
    expect(alone.conclusion.expected).toMatchObject({ verdict: "rejected", paths: ["data.horn"] });
    expect(gate(alone, { failOn: ["any"] }).result).toBe("undecided");

    const stream = (value: string) => `${settings(`horn: ${value}`)}---\n${widget(value)}`;
    const inStream = comparePasted(stream(old), stream(now), { facts });
    expect(inStream.objects?.map(({ name }) => name)).toEqual(["ConfigMap mill"]);
    expect([toText(alone), toText(inStream)]).toMatchSnapshot();
  });

  const secret = `${manifest("Secret", 'stringData: {pin: "07654321"}')}---\n`;
  test.each([
    [settings("a: b"), settings("password: 07654321, args: --login 07654321")],
    [settings("a: b"), settings("a: &pin 07654321, password: *pin, args: --login 07654321")],
    [settings("a: b"), settings("ruled: 07654321, args: --login 07654321")],
    [settings("a: b"), settings('ruled: "07654321", a: 07654321')],
    [settings("password: 2054353"), settings("password: 07654321")],
    [settings("ruled: 2054353, a: b"), settings("ruled: 07654321, a: c")],
    [pod("{name: DB_PASSWORD, value: 2054353}"), pod("{name: DB_PASSWORD, value: 07654321}")],
    [pod(""), pod("{name: DB_PASSWORD, value: 07654321}")],
    [secret + pod(""), secret + pod("{name: A, value: 07654321}")],
    [secret + pod("{name: A, value: b}"), secret + pod("{name: B, value: c}, {name: A, value: 07654321}")],
    [secret + widget("[1, 2]"), secret + widget("[2, 07654321, 1]")],
  ])("a secret that looks octal is printed in neither base (%#)", (old, now) => {
    const report = compare(old, now, { facts, rules: { "*": { "data.ruled": "secret" } } });
    const outputs = [toText(report, { verbose: true }), toMarkdown(report), JSON.stringify(report)];
    expect(outputs.join("\n")).not.toMatch(/7654321|2054353/);
  });
});

describe("CloudFormation", () => {
  const resource = (value: string) => `Type: AWS::EFS::FileSystem\nProperties: {Encrypted: ${value}}\n`;
  const template = (value: string) => `Resources:\n  Files:\n${resource(value).replace(/^/gm, "    ")}`;

  test.each([
    ["yes", "true", true],
    ["false", "Off", true],
    ["no", "true", false],
    ['"yes"', "true", false],
    ["yes", "on", false],
    ["!Select [0, [yes]]", "!Select [0, [true]]", false],
  ])("%s equals %s: %s", (old, now, isEqual) => {
    const { resources } = reviewTemplates(template(old), template(now), { schemas });
    expect(resources.some(({ happens }) => happens?.action === "replace")).toBe(!isEqual);
    expect(actionOf(resource(old), resource(now))).toBe(isEqual ? "no-op" : "update");
  });
});
