// What docs/redaction.md says is hidden or printed, with the cases at each boundary, in the order of that page.

import { describe, expect, test } from "vitest";
import { type Comparison, compare, type Plan, review, reviewTemplates, toMarkdown, toText } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";
import { compareDiff } from "#package/api/pasted.js";

/** A printed value must be in every output, and a hidden one in none. */
function fateOf(value: string, report: Comparison | Plan): string {
  expect(report.format).not.toBe("refused");

  const outputs = [toText(report, { verbose: true }), toMarkdown(report), JSON.stringify(report)];
  const printing = outputs.filter((output) => output.includes(value));
  if (printing.length === 0) return "hidden";
  return printing.length === outputs.length ? "printed" : "partly printed";
}

const added = (values: object) => compare({ size: 1 }, { size: 1, ...values });

describe("names and content", () => {
  test("the text around a credential is printed", () => {
    const report = added({ url: "postgres://app:Winter2024x@db.example.com" });
    expect(fateOf("db.example.com", report)).toBe("printed");
    expect(fateOf("Winter2024x", report)).toBe("hidden");
  });

  test("the plain members of a partly secret Pulumi input are printed", () => {
    const urn = "urn:pulumi:dev::shop::acme:index:Kiln::main";
    const code = {
      "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
      plaintext: '"cedar-gate"',
    };
    const oldState = { urn, type: "acme:index:Kiln", inputs: { settings: { fuel: "gas" } } };
    const newState = { ...oldState, inputs: { settings: { fuel: "charcoal", code } } };

    const report = review({ steps: [{ op: "update", urn, oldState, newState }] });
    expect(fateOf("charcoal", report)).toBe("printed");
    expect(fateOf("cedar-gate", report)).toBe("hidden");
  });

  test("a Boolean under a secret's name is printed", () => {
    expect(added({ password: true }).rows).toMatchObject([{ new: { text: "true", masked: null } }]);
  });

  test.each([
    ["secret_permissions", "Purge", "printed"],
    ["password", "$DB_PASSWORD", "printed"],
    ["private_key", "/etc/ssl/key.pem", "printed"],
    ["password", "blue/horse.staple", "printed"],
    ["secret", "blue/horse.staple", "printed"],
    ["private_key", "key.pem", "hidden"],
    ["private_key", "/etc/ssl/Key.pem", "hidden"],
    ["private_key", "etc/ssl/key", "hidden"],
    ["password_encryption", "sha256", "printed"],
    ["password", "sha256", "hidden"],
    ["script", "TOKEN=$(cat token.txt)", "printed"],
    ["Password.$", "$.input.password", "printed"],
  ])("under the key %s, %s is %s", (key, value, fate) => {
    expect(fateOf(value, added({ [key]: value }))).toBe(fate);
  });

  test("the branches of a condition with a secret's name are printed", () => {
    const template = (size: string) => `
Parameters:
  ApiKey: { Type: String }
Conditions:
  HasApiKey: !Not [!Equals [!Ref ApiKey, ""]]
Resources:
  Bell:
    Type: AWS::SNS::Topic
    Properties:
      DisplayName: !If [HasApiKey, ${size}, small]
`;
    expect(fateOf("large", reviewTemplates(template("medium"), template("large"), { schemas }))).toBe(
      "printed",
    );
  });

  test.each([
    [{ secrets: [{ name: "cedar-gate" }] }, "cedar-gate", "printed"],
    [{ secrets: { door: "cedar-gate" } }, "cedar-gate", "hidden"],
    [{ secrets: { door: 731 } }, "731", "printed"],
    [{ secrets: { door: 7319 } }, "7319", "hidden"],
    [{ externalSecrets: { runAsUser: 7319 } }, "7319", "printed"],
    [{ externalSecrets: { doors: ["cedar-gate"] } }, "cedar-gate", "hidden"],
    [{ externalSecrets: { door: "cedar-gate\namber-gate" } }, "cedar-gate", "hidden"],
    [{ externalSecrets: { value: "cedar-gate" } }, "cedar-gate", "hidden"],
  ])("in %j, %s is %s", (values, value, fate) => {
    expect(fateOf(value, added(values))).toBe(fate);
  });
});

describe("copies", () => {
  const declared = (code: string, note: string) =>
    compare({ code, note: "none" }, { code, note }, { rules: { "*": { code: "secret" } } });

  test.each([
    ["zq7", "printed"],
    ["zq7w", "hidden"],
    ["zq7wxk2", "hidden"],
    ["zq7wxk2v", "hidden"],
  ])("a value that equals the declared secret %s is %s", (secret, fate) => {
    expect(fateOf(secret, declared(secret, secret))).toBe(fate);
  });

  test.each([
    ["zq7", "printed"],
    ["zq7wxk2v", "hidden"],
  ])("the declared secret %s inside longer text is %s", (secret, fate) => {
    expect(fateOf(secret, declared(secret, `before${secret}after`))).toBe(fate);
  });

  test.each([
    ["Xk29!a", "app/Xk29!a@db1", "hidden"],
    ["Xk29!a\n", "app/Xk29!a@db1", "hidden"],
    ["Xk29!a", '{"login":"app\\nXk29!a"}', "hidden"],
    ["Xk29!a", "app/Xk29!ab@db1", "printed"],
    ["otter", "app/otter@db1", "printed"],
    ["73195", "app/73195@db1", "printed"],
    ["v1.2", "shop:v1.2.3", "printed"],
  ])("the short declared secret %j in %s is %s", (secret, note, fate) => {
    expect(fateOf(secret.trim(), declared(secret, note))).toBe(fate);
  });

  test.each([
    ["cedar gate\namber door", "open cedar gate\r\namber door now"],
    ["cedar gate\r\namber door", "open cedar gate\namber door now"],
  ])("a copy of %j with other line endings is hidden", (secret, note) => {
    expect(fateOf("amber door", declared(secret, note))).toBe("hidden");
  });

  test.each([
    ["Xk29!a", "printed"],
    ["orders-admin", "printed"],
    ["Winter2024x", "hidden"],
    ["correct-horse-battery-staple", "hidden"],
  ])("a copy of the guessed secret %s is %s", (password, fate) => {
    expect(fateOf(password, added({ password }))).toBe("hidden");
    expect(fateOf(password, added({ password, note: password }))).toBe(fate);
  });
});

describe("a line diff without the parent key", () => {
  const diff = (key: string, value: string, { file = "values.yaml", section = "" } = {}) =>
    `--- a/${file}\n+++ b/${file}\n@@ -10,2 +10,2 @@${section}\n     size: 1\n-    ${key}: none\n+    ${key}: ${value}\n`;

  test.each([
    ["door", "cedar-gate", "printed"],
    ["door", btoa("the cedar gate"), "hidden"],
    ["door", "q7Zk2Xw9Lm4Rt8Vb3Nc6Hs1D", "hidden"],
    ["value", "cedar-gate", "hidden"],
  ])("%s: %s is %s", (key, value, fate) => {
    expect(fateOf(value, compareDiff(diff(key, value), {}))).toBe(fate);
  });

  test.each([{ file: "v1.Secret.default.kiln" }, { section: " credentials:" }])(
    "%j hides strings and numbers",
    (header) => {
      for (const value of ["cedar-gate", "7319", "731"])
        expect(fateOf(value, compareDiff(diff("door", value, header), {})), value).toBe("hidden");
    },
  );

  test("a secret rule for any path hides every value", () => {
    const report = compareDiff(diff("door", "cedar-gate"), { rules: { "*": { "tags.license": "secret" } } });
    expect(fateOf("cedar-gate", report)).toBe("hidden");
  });
});
