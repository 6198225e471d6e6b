import type { Action } from "whyreplace";

/** The CSS class that colors each action. */
export const TONE: Record<Action, "calm" | "change" | "destroy"> = {
  "no-op": "calm",
  read: "calm",
  forget: "change",
  import: "change",
  create: "calm",
  update: "change",
  replace: "destroy",
  delete: "destroy",
};
