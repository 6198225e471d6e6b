import type { PlainReport } from "whyreplace";

export type Draw = (limit: number) => number;

/** One change, read whole and in another presentation. */
export interface Presented {
  whole: PlainReport;
  view: PlainReport;
  /** The input of the view. */
  text: string;
  /** The planted secrets of which the view shows the evidence. */
  canaries: string[];
  /** The changed values that are no secret. */
  values: string[];
}

export interface View {
  /** Whether it states types that the whole input lacks, so that their facts may pass a gate. */
  addsTypes?: boolean;
  seeds: number;
  present(seed: number): Presented;
  /** The situations in which the view need not name every changed value. */
  limits?: Record<string, (presented: Presented) => boolean>;
}

export const pick = <Item>(draw: Draw, items: readonly Item[]): Item => items[draw(items.length)] as Item;
