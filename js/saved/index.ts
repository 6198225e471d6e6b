// Opens what any release stored. No code outside this folder knows of earlier releases.

export { HEAD_BYTES, mayBeSavedReport, savedReportText } from "./detect-report.js";
export { loadLink } from "./links.js";
export { loadComparedPlans, loadOutcome, loadReport, loadResource, loadSuggestion } from "./load.js";
export { InvalidReport } from "./migrate.js";
export { readReport } from "./read-report.js";
