// Clears the resource type when a new pair replaces both of the documents that it was used for.

import type { Inputs } from "../engine/inputs.js";
import { SIDES, type Side } from "../report/types.js";

export class PairType {
  /** The type of the previous pair, which the user can choose again. */
  cleared: string | undefined;

  /** The type of the last comparison, and the sides that have not been replaced since it was first used. */
  #used: { type: string; sides: Set<Side> } | undefined;

  constructor(
    private readonly host: Pick<Inputs, "type">,
    private readonly clear: () => void,
  ) {}

  /** Treats the current type as a new choice, which belongs to the next pair that is compared. */
  reset(): void {
    this.#used = this.cleared = undefined;
  }

  onCompared(): void {
    const { type } = this.host;
    if (type !== this.#used?.type) this.#used = type === "" ? undefined : { type, sides: new Set(SIDES) };
  }

  onReplaced(...sides: Side[]): void {
    const used = this.#used;
    if (used?.type !== this.host.type) return;
    for (const side of sides) used.sides.delete(side);
    if (used.sides.size > 0) return;
    this.#used = undefined;
    this.cleared = used.type;
    this.clear();
  }
}
