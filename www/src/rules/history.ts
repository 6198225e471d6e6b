/** Each choice is one undo step, and so is an uninterrupted run of typing. */
export type Origin = "chosen" | "typed";

/** Undo and redo for a string. */
export class History {
  readonly #back: string[] = [];
  readonly #forward: string[] = [];
  #last: Origin | undefined;

  get canUndo(): boolean {
    return this.#back.length > 0;
  }

  /** Records the text before a change. */
  record(before: string, origin: Origin) {
    const continues = origin === "typed" && this.#last === "typed";
    if (!continues) this.#back.push(before);
    this.#forward.length = 0;
    this.#last = origin;
  }

  undo(now: string): string | undefined {
    return this.#step(this.#back, this.#forward, now);
  }

  redo(now: string): string | undefined {
    return this.#step(this.#forward, this.#back, now);
  }

  #step(from: string[], to: string[], now: string): string | undefined {
    const version = from.pop();
    if (version !== undefined) to.push(now);
    this.#last = undefined;
    return version;
  }
}
