// What no verdict waits for: a script of its own, which is loaded behind the first result.

export { Takeaways } from "../export/controller.js";
export { takeawaysView } from "../export/view.js";
export { moreInputs } from "../input/options.js";
export { planInput } from "../input/plan.js";
export { recordedInput } from "../input/saved.js";
export { help } from "../keyboard/help.js";
export { openedRow } from "../pair/opened-row.js";
export { PlanPart } from "../plan/controller.js";
export { Recorded } from "../report/saved.js";
export { loadedFiles } from "../rules/files.js";
export { rules } from "../rules/view.js";
export { Sharing } from "../share/controller.js";
export { sharingViews } from "../share/view.js";
export { inside } from "../table/row-detail.js";
export { unlistedKeys } from "../table/unlisted-keys.js";
export { copyText } from "../ui/clipboard.js";
export { problem } from "../ui/diagnostics.js";
export { notes } from "../ui/notes.js";
export { dress } from "./style.js";
