// What no verdict waits for: a script of its own, which is loaded behind the first result.

export { copyText } from "./clipboard.js";
export { help } from "./help.js";
export { inside } from "./inside.js";
export { notes } from "./notes.js";
export { moreInputs } from "./pair/more-inputs.js";
export { openedRow } from "./pair/opened-row.js";
export { planInput } from "./plan/input.js";
export { PlanPart } from "./plan/part.js";
export { problem } from "./problem.js";
export { Recorded } from "./recorded.js";
export { recordedInput } from "./recorded-input.js";
export { loadedFiles } from "./rule-files.js";
export { rules } from "./rules-field.js";
export { sharingViews } from "./share-dialog.js";
export { Sharing } from "./sharing.js";
export { dress } from "./style.js";
export { Takeaways } from "./takeaways.js";
export { takeawaysView } from "./takeaways-view.js";
export { unlistedKeys } from "./unlisted-keys.js";
