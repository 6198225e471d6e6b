// The `gate` option of `toText`, `toMarkdown` and `toHtml`.

import type { GateResult } from "../../../model/gate.js";
import type { GateView, ViewOptions } from "../../types.js";

/** A global symbol, because the CommonJS build of `whyreplace/html` has its own copy of this module. */
const VIEW = /* @__PURE__ */ Symbol.for("whyreplace.gateView");

/** Lets renderers show a result with the options that led to it. */
export function withGateView(result: GateResult, view: (options: ViewOptions) => GateView): GateResult {
  return Object.defineProperty(result, VIEW, { value: view });
}

export function gateViewOf(result: GateResult | undefined, options: ViewOptions): GateView | undefined {
  if (result === undefined) return undefined;

  const view = Object(result)[VIEW];
  if (typeof view !== "function") throw new TypeError("gate must be the object that gate() returned");
  return view(options);
}
