import type { Resource } from "../../../model/report.js";
import type { RichText } from "../../types.js";
import type { RiskKind } from "./risks.js";

/** One sentence about the resources that have one kind of risk. */
export interface RiskStatement {
  kind: RiskKind | "protection";
  text: RichText;
  resources: readonly Resource[];
  /** The risk in a few words, for the row of one of the resources. Empty if the row's effect on data states it. */
  labelOf(resource: Resource): RichText;
}
