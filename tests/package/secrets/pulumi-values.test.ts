// Redaction of Pulumi's secret outputs, and display of its special values.

import { expect, test } from "vitest";
import { compare, review, reviewExports, toMarkdown, toText } from "whyreplace";
import { facts } from "whyreplace/provider-facts";

const SIGNATURE = "4dabf18193072939515e22adb298388d";
const ENCRYPTED = { [SIGNATURE]: "1b47061264138c4ac30d75fd1eb44270", ciphertext: "v1:AAAA" };
const type = "acme:index:App";
const urn = `urn:pulumi:dev::shop::${type}::main`;

const state = (fields: object) => ({ urn, type, custom: true, id: "1", ...fields });
const preview = (op: string, old: object | null, now: object | null) =>
  JSON.stringify({
    steps: [{ op, urn, oldState: old ? state(old) : undefined, newState: now ? state(now) : undefined }],
    changeSummary: { [op]: 1 },
  });
const exported = (fields: object) =>
  JSON.stringify({ version: 3, deployment: { resources: [state(fields)] } });

const [OLD, NEW] = [{ inputs: { phrase: "canary old" } }, { inputs: { phrase: "canary new" } }];
const DECLARED = { additionalSecretOutputs: ["phrase"] };

test.each([
  ["an update with additionalSecretOutputs", () => review(preview("update", { ...OLD, ...DECLARED }, NEW))],
  ["a create with additionalSecretOutputs", () => review(preview("create", null, { ...NEW, ...DECLARED }))],
  [
    "an update with a masked output",
    () => review(preview("update", { ...OLD, outputs: { phrase: "[secret]" } }, NEW)),
  ],
  [
    "a delete with an encrypted output",
    () => review(preview("delete", { ...OLD, outputs: { phrase: ENCRYPTED } }, null)),
  ],
  [
    "an update with a secret inside an output",
    () => {
      const nested = (phrase: string) => ({ settings: [{ phrase }] });
      return review(
        preview(
          "update",
          { inputs: nested("canary old"), outputs: nested("[secret]") },
          { inputs: nested("canary new") },
        ),
      );
    },
  ],
  [
    "events that mark it only at the end",
    () => {
      const metadata = (outputs: object) => ({
        metadata: { op: "create", urn, type, new: state({ ...NEW, outputs }) },
      });
      const events = [
        { resourcePreEvent: metadata({}) },
        { resOutputsEvent: metadata({ phrase: ENCRYPTED }) },
        { summaryEvent: { resourceChanges: { create: 1 } } },
      ];
      return review(
        events.map((event, sequence) => JSON.stringify({ sequence, timestamp: 0, ...event })).join("\n"),
      );
    },
  ],
  [
    "two exports with an encrypted output",
    () =>
      reviewExports(
        exported({ ...OLD, outputs: { phrase: ENCRYPTED } }),
        exported({ ...NEW, outputs: { phrase: ENCRYPTED } }),
      ),
  ],
  ...Object.entries({
    "an encrypted output": { outputs: { phrase: ENCRYPTED } },
    additionalSecretOutputs: { ...DECLARED, outputs: OLD.inputs },
    "an encrypted output that was no input": { inputs: {}, outputs: { phrase: ENCRYPTED } },
  }).map(([name, fields]): [string, () => ReturnType<typeof compare>] => [
    `two entries with ${name}`,
    () => compare(state({ ...OLD, ...fields }), state(NEW)),
  ]),
  [
    "an entry compared with its new inputs",
    () => compare(state({ ...OLD, outputs: { phrase: ENCRYPTED } }), NEW.inputs, { facts }),
  ],
])("an input is hidden in %s", (_, read) => {
  const report = read();
  for (const output of [toText(report, { verbose: true }), toMarkdown(report), JSON.stringify(report)]) {
    expect(output).toContain("phrase");
    expect(output).not.toContain("canary");
  }
});

test("an output that is secret only because of one part of its input hides no other part", () => {
  const settings = (image: string) => ({ inputs: { settings: [{ image, key: "[secret]" }] } });
  const { resources } = review(
    preview("update", { ...settings("v1"), outputs: { settings: "[secret]" } }, settings("v2")),
  );
  expect(resources[0]?.findings.find(({ path }) => path === "settings[0].image")?.new?.text).toBe('"v2"');
});

test.each(["create", "update"])("the signature of an archive is not shown in its %s", (op) => {
  const code = (hash: string) => ({
    inputs: { code: { [SIGNATURE]: "0def7320c3a5731c473e5ecbe6d01bc7", hash, path: "app.zip" } },
  });
  const text = toText(review(preview(op, op === "update" ? code("aaaa") : null, code("bbbb"))), {
    verbose: true,
  });
  expect(text).toContain("bbbb");
  expect(text).not.toContain(SIGNATURE);
});
