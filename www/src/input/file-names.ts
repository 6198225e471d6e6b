import type { Side } from "../report/types.js";

const OLD_NAME =
  /(?<![a-z])(?:old|before|prev(?!iew))|Old|Before|Prev(?!iew)|OLD|BEFORE|PREV(?!IEW)|\.backup$/;
const NEW_NAME = /(?<![a-z])(?:new|after)(?![a-z])|New(?![a-z])|After(?![a-z])|NEW|AFTER/;

/** The side that a name such as `before.json` or `terraform.tfstate.backup` indicates. */
export function sideNamed(name: string): Side | undefined {
  if (OLD_NAME.test(name)) return "old";
  return NEW_NAME.test(name) ? "new" : undefined;
}

/** Orders two files as old and new, keeping their order unless the names indicate otherwise. */
export function oldThenNew<Named extends { name: string }>(first: Named, second: Named): [Named, Named] {
  const [a, b] = [sideNamed(first.name), sideNamed(second.name)];
  return a !== b && (a === "new" || b === "old") ? [second, first] : [first, second];
}
