// Generated from crates/resource-diff/src/rules/lint.rs by `npm run update`. Do not edit.

/** The warnings for which `diff` refuses a rule set, as it does for any error. */
export const REFUSED_RULE_CODES: readonly string[] = ["ignored-cost","word-for-elements","path-notation","word-order"];
