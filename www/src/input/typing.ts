// Delays the analysis of a field, and its errors, while the user types in it.

import type { Input } from "whyreplace";
import type { Problem } from "../report/types.js";
import type { Context } from "../ui/context.js";

/** The pause in typing after which the input is analyzed, and after which its errors are shown and an undo step ends. */
const PAUSE_MS = { analyze: 200, showErrors: 600 };

export class Typing {
  #field: Input | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly context: Context,
    private readonly onStop: () => void,
  ) {}

  get debounceMs(): number {
    return this.#field === undefined ? 0 : PAUSE_MS.analyze;
  }

  errorAt(field: Input): Problem | undefined {
    return this.#field === field ? undefined : this.context.analysis.errorIn(field);
  }

  start(field: Input): void {
    this.#field = field;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.stop(), PAUSE_MS.showErrors);
  }

  /** Another kind of edit is analyzed at once, but may belong to the same undo step. */
  interrupt(): void {
    this.#field = undefined;
  }

  stop(): void {
    this.onStop();
    this.#field = undefined;
    this.context.host.requestUpdate();
  }
}
