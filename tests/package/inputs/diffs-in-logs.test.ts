// A diff of source code plans nothing. A diff of Kubernetes objects does, so a plan beside one passes no gate.

import { describe, expect, test } from "vitest";
import { gate, review } from "whyreplace";
import { planFormats } from "../../support/plan-formats.js";
import { runCliWith } from "../../support/run-cli.js";

const resultOf = (log: string) => gate(review(log), { failOn: ["destroy"] }).result;

const BLOCK = '-resource "aws_s3_bucket" "uploads" {\n-  bucket = "uploads"\n-}\n';
const HUNK = `@@ -1,3 +0,0 @@\n${BLOCK}`;
const ofFile = (name: string, hunk: string) =>
  `diff --git a/${name} b/${name}\n--- a/${name}\n+++ b/${name}\n${hunk}`;
const SOURCE_DIFF = ofFile("main.tf", HUNK);

const CLAIM = "- apiVersion: v1\n- kind: PersistentVolumeClaim\n";
const HELM_HEADING = "shop, data, PersistentVolumeClaim (v1) has been removed:";

const OBJECT_DIFFS = Object.entries({
  "helm diff": `${HELM_HEADING}\n${CLAIM}`,
  "colored helm diff": `\x1b[33m${HELM_HEADING}\x1b[0m\n${CLAIM}`,
  "helm diff after a log's prefix": `2027-01-05T10:00:00.0000000Z ${HELM_HEADING}\n`,
  "suppressed helm diff": "shop, db, Secret (v1) has changed, but diff is empty after suppression.\n",
  "simple helm diff": "shop, data, PersistentVolumeClaim (v1) to be removed.\n",
  "kubectl diff": `--- /tmp/LIVE-1/v1.Service.shop.web\n+++ /tmp/MERGED-2/v1.Service.shop.web\n@@ -1 +1 @@\n-a: 1\n+a: 2\n`,
  "argocd app diff without a namespace": "===== rbac.authorization.k8s.io/ClusterRole /system:view ======\n",
  "argocd app diff": "===== /Service shop/web ======\n1c1\n< a: 1\n---\n> a: 2\n",
});

const HARMLESS = Object.entries({
  "git diff of Terraform code": SOURCE_DIFF,
  "git diff of a manifest": ofFile("claim.yaml", `@@ -1,2 +0,0 @@\n${CLAIM}`),
  "fmt -diff": `--- old/main.tf\n+++ new/main.tf\n@@ -1 +1 @@\n-resource "a_b"  "c" {\n+resource "a_b" "c" {\n`,
  "a banner with a slash": "========== CI/CD Pipeline ==========\n",
  "a banner with a path": "===== stacks/Network =====\n",
  "a banner with two slashes": "===== CI/CD Build/Test =====\n",
  "a git diff that is cut": `${ofFile("main.tf", `@@ -1,30 +1,27 @@\n resource "a_b" "c" {\n }\n${BLOCK}`)}Done.\n`,
  "a rule of a test runner": "===== 3 passed in 0.1s =====\n",
});

describe.each(Object.entries(planFormats("update")).filter(([format]) => format !== "pairs"))(
  "beside %s",
  (_, plan) => {
    const results = (other: string) => [resultOf(`${plan}\n${other}`), resultOf(`${other}${plan}`)];

    test.each(OBJECT_DIFFS)("%s passes no gate", (_, diff) => {
      expect(results(diff)).toEqual(["undecided", "undecided"]);
    });

    test.each(HARMLESS)("%s passes", (_, diff) => expect(results(diff)).toEqual(["passed", "passed"]));
  },
);

test("a diff that is cut does not hide the changes after it", () => {
  const cut = ofFile("main.tf", `@@ -1,30 +1,27 @@\n${BLOCK}`);
  const changes = `  # aws_s3_bucket.logs will be destroyed
  - resource "aws_s3_bucket" "logs" {
      - bucket = "logs" -> null
    }

Plan: 0 to add, 0 to change, 1 to destroy.
`;
  const report = review(`${cut}\n${changes}`);
  expect(report.resources.map(({ address }) => address)).toEqual(["aws_s3_bucket.logs"]);
});

describe.each(Object.entries(planFormats("delete")).filter(([format]) => format !== "pairs"))(
  "a cut diff does not hide %s",
  (format, plan) => {
    const calm = Object.entries(planFormats("update")).find(([each]) => each === format)?.[1];
    const length = plan.trimEnd().split("\n").length;

    test.each([
      ["that is indented", "  ", 90, ""],
      ["that is quoted", "> ", 90, ""],
      ["with which its counts end", "  ", length + 1, "  Done.\n"],
      ["before an echoed command", "  ", 90, "+ echo done\n"],
    ])("%s", (_, margin, count, end) => {
      const cut = ofFile("main.tf", `@@ -1,${count + 1} +1,${count} @@\n-  size = 1\n`);
      expect(resultOf(`${calm}\n${cut}${plan.trimEnd().replace(/^/gm, margin)}\n${end}`)).not.toBe("passed");
    });
  },
);

test.each([
  ["whole", "@@ -1,3 +1,3 @@"],
  ["cut", "@@ -1,7 +1,7 @@"],
])("a comment in a %s diff is no resource of a plan", (_, header) => {
  const hunk = `${header}\n # image.tag will be replaced by the pipeline\n image:\n-  tag: b\n+  tag: c\n`;
  const { stdout } = runCliWith({ "a.diff": ofFile("values.yaml", hunk) }, ["a.diff", "--json"]);
  expect(JSON.parse(stdout).findings).toMatchObject([{ path: "image.tag" }]);
});

test("a comment in a diff of Terraform code is no resource of a plan", () => {
  const context = ' # aws_instance.web will be replaced if this changes\n resource "aws_instance" "web" {\n';
  const diff = ofFile("main.tf", `@@ -1,4 +1,4 @@\n${context}-  ami = "b"\n+  ami = "c"\n }\n`);
  expect(review(diff).format).toBe("refused");
});

test("an indented plan after a cut diff is read", () => {
  const plan = planFormats("delete")["Terraform text"]?.replace(/^/gm, "  ");
  expect(resultOf(`${ofFile("main.tf", `@@ -1,90 +1,87 @@\n${BLOCK}`)}${plan}`)).toBe("failed");
});

test("a plan in the context of a whole diff is the content of a file", () => {
  const context =
    '   # a_b.c will be destroyed\n   - resource "a_b" "c" {\n Plan: 0 to add, 0 to change, 1 to destroy.\n';
  const diff = ofFile("README.md", `@@ -1,4 +1,4 @@\n-Old\n+New\n${context}`);
  expect(resultOf(`${diff}No changes. Your infrastructure matches the configuration.\n`)).toBe("passed");
});

test("a helm diff inside a value of the plan passes", () => {
  const plan = `Terraform will perform the following actions:

  # helmfile_release_set.shop will be updated in-place
  ~ resource "helmfile_release_set" "shop" {
      + diff_output = <<-EOT
            ${HELM_HEADING}
            - kind: PersistentVolumeClaim
        EOT
    }

Plan: 0 to add, 1 to change, 0 to destroy.
`;
  const json = JSON.stringify({ format_version: "1.2", resource_changes: [] });
  expect(resultOf(plan)).toBe("passed");
  expect(resultOf(`${json}\n      + diff_output = <<-EOT\n            ${HELM_HEADING}\n`)).toBe("passed");
});

test.each(
  Object.entries({
    "a removed block": SOURCE_DIFF,
    "an edited argument": ofFile(
      "db.tofu",
      "@@ -2 +2 @@\n-  storage_encrypted = false\n+  storage_encrypted = true\n",
    ),
    "a variable": ofFile("prod.tfvars", '@@ -1 +1 @@\n-note = "a: 1"\n+note = "a: 2"\n'),
    "a hunk without its file": HUNK,
    "a commit": `commit 1a2b3c\n\n    size = 20 is enough\n\n${SOURCE_DIFF}`,
    "code beside prose": SOURCE_DIFF + ofFile("README.md", "@@ -1 +1 @@\n-Old words\n+New words\n"),
  }),
)("a diff of Terraform code is refused as a configuration: %s", (_, diff) => {
  const message = "expected a plan, but found a Terraform configuration";
  expect(review(diff)).toMatchObject({ format: "refused", diagnostics: [{ message }] });
  expect(runCliWith({ diff }, ["diff"])).toMatchObject({
    status: 2,
    stderr: expect.stringContaining(message),
  });
});
