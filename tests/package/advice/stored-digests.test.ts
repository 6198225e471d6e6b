// Some providers store a digest in place of a script. Assigning it would replace the machine with one that has no script.

import { createHash } from "node:crypto";
import { describe, expect, test } from "vitest";
import { compare, review } from "whyreplace";
import { planOf, replaced } from "../../support/plans.js";

/** Two servers share the edit, so that their cause gets advice too. */
function adviceOn(property: string, old: unknown, now: unknown): string {
  const changes = ["one", "two"].map((name) =>
    replaced(`demo_server.${name}`, property, JSON.stringify(old), JSON.stringify(now)),
  );
  const { resources, causes } = review(planOf(changes));
  return JSON.stringify([...resources, ...causes].flatMap(({ fixes }) => fixes));
}

describe.each(["md5", "sha1", "sha256", "sha512"])("%s", (algorithm) => {
  test.each(["hex", "base64", "base64url"] as const)("no fix quotes a digest in %s", (encoding) => {
    const [old, now] = ["one", "two"].map((script) => createHash(algorithm).update(script).digest(encoding));

    expect(adviceOn("user_data", old, now)).not.toContain(old);
    expect(adviceOn("userData", old, now)).not.toContain(old);
    expect(adviceOn("user_data", `${algorithm}:${old}`, `${algorithm}:${now}`)).not.toContain(old);
    expect(adviceOn("profile", [{ custom_data: old }], [{ custom_data: now }])).not.toContain(old);
    expect(adviceOn("launch", [{ user_data: old, size: 1 }], [])).not.toContain(old);
  });
});

test("the fix for two documents restores a script, but not its digest", () => {
  const rules = { "*": { user_data: "immutable" } };
  const corrected = (old: string) =>
    compare({ user_data: old }, { user_data: "echo two" }, { rules }).correctedNew();

  expect(corrected("echo one")).toContain("echo one");
  expect(corrected(createHash("sha1").update("echo one").digest("base64"))).toBeNull();
});

test("a script, and a digest in another attribute, keep their undo", () => {
  const commit = "a1".repeat(20);
  expect(adviceOn("user_data", "echo one", "echo two")).toContain("echo one");
  expect(adviceOn("commit", commit, "b2".repeat(20))).toContain(commit);
});

describe("a digest in Old", () => {
  const hex = createHash("sha256").update("select 1").digest("hex");
  const fixOf = (old: unknown, now: unknown, rules: Record<string, string | string[]>) =>
    compare({ title: "Sales", body: old }, { title: "Revenue", body: now }, { rules: { "*": rules } })
      .conclusion.fix;
  const editsOf = (old: unknown, now: unknown, rules: Record<string, string | string[]>) =>
    fixOf(old, now, rules)?.edits ?? [];

  test.each([
    ["hashed", `sha256:${hex}`, { body: ["hashed", "ignore-remote", "immutable"] }],
    ["hash-of", hex, { body: ["hash-of(sha256)", "immutable"] }],
  ])("is not copied under `%s`, whether or not the content changes", (_, digest, rules) => {
    expect(editsOf(digest, "select 1", rules)).toEqual([]);
    expect(editsOf(digest, "select 2", rules)).toEqual([]);
  });

  test.each([
    ["hashed", `sha256:${hex}`, { body: ["hashed", "ignore-remote", "immutable"] }],
    ["hash-of", hex, { body: ["hash-of(sha256)", "immutable"] }],
  ])("is not copied in a plan under `%s`", (_, digest, rules) => {
    const entry = (body: string) => ({
      address: body,
      action: "replace",
      old: { body: digest },
      new: { body },
    });
    const [same, edited] = review([entry("select 1"), entry("select 2")], {
      rules: { "*": rules },
    }).resources;

    expect(same?.fixes.map(({ kind }) => kind)).not.toContain("keep");
    expect(edited?.fixes).toContainEqual(expect.objectContaining({ kind: "keep", snippets: [] }));
    expect(JSON.stringify([same?.fixes, edited?.fixes])).not.toContain(hex);
  });

  test("is not copied without a rule, if it is the hash of New", () => {
    expect(editsOf(hex, "select 1", { body: "immutable" })).toEqual([]);
  });

  test("is not copied with a removed element", () => {
    const rules = { body: "immutable", "body[*].query": "hash-of(sha256)" };
    expect(editsOf([{ query: hex }], [], rules)).toEqual([]);
  });

  test("needs no advice if it is equal as written", () => {
    expect(fixOf(`sha256:${hex}`, "select 1", { body: ["hashed", "ignore-remote"] })).toBeFalsy();
  });

  test("is not assumed: content under such a rule is restored", () => {
    const rules = { body: ["hash-of(sha256)", "immutable"] };
    expect(editsOf("select 1", hex, rules)).toMatchObject([{ path: "body", kind: "restore-secret" }]);
  });
});
