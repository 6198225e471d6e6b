// Fuzzes the parser of Terraform addresses, whose output `--emit moves` writes into HCL.

import { expect, test } from "vitest";
import { addressAsHcl } from "#package/tools/terraform-address.js";
import { HOSTILE } from "../../support/harmless.js";
import { seeded } from "../../support/normalizers.js";

const PIECES = ["a", ".", "b.c", "[0]", '["', '"]', "$", "%", "{", "}", "\\U0011ffff", "\\n", ...HOSTILE];

test("an address is refused, or is one line of HCL without a template", () => {
  const random = seeded(52);
  const noise = () =>
    Array.from({ length: Math.floor(random() * 5) }, () => PIECES[Math.floor(random() * PIECES.length)]).join(
      "",
    );
  const addresses = Array.from({ length: 2000 }, () => [
    `t.r${noise()}`,
    `t.r[${JSON.stringify(noise())}]`,
  ]).flat();
  const accepted = addresses.flatMap((address) => addressAsHcl(address) ?? []);
  expect(accepted.length).toBeGreaterThan(1000);
  expect(accepted.filter((hcl) => /[\r\n]|(?<!\$)\$\{|(?<!%)%\{/.test(hcl))).toEqual([]);
  const outsideKeys = accepted.map((hcl) => hcl.replace(/\[(?:"(?:[^"\\]|\\.)*"|\d+)\]/gs, ""));
  expect(outsideKeys.filter((names) => !/^[\p{ID_Continue}.-]+$/u.test(names))).toEqual([]);
});
