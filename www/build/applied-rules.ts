import { normalizePath, type Plugin } from "vite";
import { path } from "./paths.js";

const MODULE = normalizePath(path("src/report/applied-rules.ts"));

/** Leaves the code for `rules-applied` out of a page, which never sets that attribute, to make it smaller. */
export function withoutAppliedRules(): Plugin {
  return {
    name: "without-applied-rules",
    load: (id) => (normalizePath(id) === MODULE ? "export const withAppliedRules = () => undefined;" : null),
  };
}
