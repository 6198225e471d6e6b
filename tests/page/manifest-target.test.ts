// The type under which the page's menus write a rule for manifests.

import { expect, test } from "vitest";
import { manifestTypesOf } from "#package/model/manifest-types.js";
import { withManifestType } from "../../www/src/engine/manifest-target.js";
import { crane, horn, streams } from "../support/manifests.js";

test.each<[string, object, object, string]>([
  ["ConfigMap", horn("a"), horn("b"), "ConfigMap"],
  ["Deployment", horn("a"), horn("b"), "*"],
  ["ConfigMap", [horn("a"), crane("a")], [horn("b"), crane("b")], "*"],
  ["topic", { size: 1 }, { size: 2 }, ""],
])("with rules for %s, an edit of %j applies", (name, old, now, expected) => {
  const rules = JSON.stringify({ [name]: {} });
  const tokens = manifestTypesOf(streams(old, now, { rules }));
  const target = withManifestType({ type: "", address: null }, rules, tokens);

  expect(target.type).toBe(expected);
});
