import type { Direction } from "../editor/types.js";

const MAX_STEPS = 100;

/** Undo and redo for states whose fields are compared by identity. It skips steps that would change nothing. */
export class History<State extends object> {
  #states: Record<Direction, State[]> = { undo: [], redo: [] };
  #run: string | undefined;

  constructor(private readonly current: () => State) {}

  /** Records the state before a change. Consecutive changes in one `run`, such as keystrokes in a field, are one step. Returns whether it starts one. */
  record(run?: string): boolean {
    const { undo } = this.#states;
    const continues = run !== undefined && run === this.#run;
    this.#states = { undo: continues ? undo : [...undo, this.current()].slice(-MAX_STEPS), redo: [] };
    this.#run = run;
    return !continues;
  }

  endRun(): void {
    this.#run = undefined;
  }

  can(direction: Direction): boolean {
    return this.#states[direction].some((state) => this.differs(state));
  }

  /** Returns the state to restore, if there is one. */
  step(direction: Direction): State | undefined {
    const states = this.#states[direction];
    const index = states.map((state) => this.differs(state)).lastIndexOf(true);
    if (index < 0) return undefined;
    this.endRun();
    this.#states[direction === "undo" ? "redo" : "undo"].push(this.current());
    return states.splice(index)[0];
  }

  differs(state: State): boolean {
    return Object.entries(this.current()).some(([name, value]) => value !== state[name as keyof State]);
  }

  clear(): void {
    this.#states = { undo: [], redo: [] };
    this.endRun();
  }
}
