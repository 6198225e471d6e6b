// When a `mutable` rule overrides a provider fact that forces replacement.

import { expect, test } from "vitest";
import { type Comparison, compare, compareManifests, type RuleSet } from "whyreplace";
import { facts } from "whyreplace/provider-facts";
import { crane, horn, object } from "../../support/manifests.js";

type Edit = [type: string | undefined, old: object, now: object];

const ZONE: Edit = ["aws_ebs_volume", { availability_zone: "a" }, { availability_zone: "b" }];
const SELECTOR: Edit = [undefined, crane("a"), crane("b")];

const withDisk = (disk: object) => ({ ami: "a", root_block_device: [disk] });
const ENCRYPTION: Edit = ["aws_instance", withDisk({ encrypted: false }), withDisk({ encrypted: true })];
const ADDED_BLOCK: Edit = [
  "aws_instance",
  { ami: "a" },
  { ami: "a", ebs_block_device: [{ device_name: "b" }] },
];

const pod = (image: string) => object("Pod mill", { spec: { containers: [{ name: "a", image }] } });
const IMAGE: Edit = [undefined, pod("a:1"), pod("a:2")];

const mutable = (path: string): RuleSet => ({ "*": { [path]: "mutable" } });

const compared = ([type, old, now]: Edit, path: string) =>
  compare(old, now, { type, facts, rules: mutable(path) });

const notesOf = ({ diagnostics }: Comparison) =>
  diagnostics.filter(({ code }) => code === "mutable-overridden").map(({ message }) => message);

test.each<[string, Edit]>([
  ["availability_zone", ZONE],
  ["spec.selector", SELECTOR],
  ["spec.selector.matchLabels", SELECTOR],
  ["root_block_device[*].encrypted", ENCRYPTION],
  ["root_block_device[0].encrypted", ENCRYPTION],
  ["ebs_block_device", ADDED_BLOCK],
  // The facts exempt the image from the immutable `spec` of a Pod.
  ["*", IMAGE],
])("%s gives an update", (path, edit) => {
  const report = compared(edit, path);

  expect([report.verdict.action, notesOf(report)]).toEqual(["update", []]);
});

test.each<[string, Edit]>([
  ["*", ZONE],
  ["spec", SELECTOR],
  ["spec.*", SELECTOR],
  ["root_block_device", ENCRYPTION],
  ["root_block_device[*].*", ENCRYPTION],
  ["*", ADDED_BLOCK],
])("%s is too broad, and its note names a path that works", (path, edit) => {
  const report = compared(edit, path);
  expect(report.verdict.action).toBe("replace");

  const [, advised = ""] = /mark `(.*?)`/.exec(notesOf(report).join()) ?? [];
  expect(compared(edit, advised).verdict.action).toBe("update");
});

test("two files of manifests get the note too", () => {
  const report = compareManifests([horn("a"), crane("a")], [horn("a"), crane("b")], {
    facts,
    rules: mutable("spec"),
  });

  expect([report.verdict.action, notesOf(report).length]).toEqual(["replace", 1]);
});
