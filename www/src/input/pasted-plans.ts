// The plan that the reader pasted before the current one. Only they know whether both are of one stack.

import { savedReportText } from "#package/saved/index.js";
import type { Source } from "../engine/source.js";

export class PastedPlans {
  #last: string | undefined;
  #previous: string | undefined;

  /** A file may change on disk, and a saved report lacks its input, so neither can be compared later. */
  add(plan: Source): void {
    if (plan === this.#last) return;

    this.#previous = this.#last;
    this.#last = typeof plan === "string" && savedReportText(plan) === undefined ? plan : undefined;
  }

  /** Undefined unless `shown` is the last paste. */
  before(shown: Source): string | undefined {
    return shown === this.#last ? this.#previous : undefined;
  }

  clear(): void {
    this.#last = this.#previous = undefined;
  }
}
