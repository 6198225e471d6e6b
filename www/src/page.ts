// The entry point of the standalone page: shared links, the warning before leaving, the theme and the privacy dialog.

import { DEFAULT_INPUTS } from "./engine/inputs.js";
import { EXAMPLES } from "./examples/examples.js";
import { THEMES, type Theme } from "./theme.js";
import { WhyReplace } from "./why-replace.js";

/** The only value that the page stores. */
const THEME_KEY = "whyreplace-theme";

const [pageUrl = ""] = document.URL.split("#");
const element = () => document.querySelector("why-replace") as WhyReplace;
const themeButton = document.querySelector("#theme") as HTMLButtonElement;
const privacyDialog = document.querySelector("#check") as HTMLDialogElement;

/** Opens a shared link, and removes its data from the address bar and the history. */
function openLink(): boolean {
  const { hash } = new URL(document.URL);
  if (!/^#v\d/.test(hash)) return false;
  history.replaceState(null, "", pageUrl);
  void element().open(hash);
  return true;
}

/** Applies and stores a theme. Without one, applies the stored theme. */
function applyTheme(chosen?: Theme): Theme {
  let theme = chosen ?? "auto";
  try {
    if (chosen !== undefined) localStorage.setItem(THEME_KEY, chosen);
    theme = THEMES.find((name) => name === localStorage.getItem(THEME_KEY)) ?? theme;
  } catch {
    // A sandboxed page has no storage, so the theme applies without being saved.
  }
  document.documentElement.setAttribute("data-theme", theme);
  themeButton.ariaLabel = themeButton.title = `Theme: ${theme}`;
  return theme;
}

customElements.define("why-replace", WhyReplace);
element().infersType = true;
element().ownsPage = true;
element().examples = EXAMPLES;
// A file URL does not work on another machine.
element().shareBase = pageUrl.startsWith("file:") ? undefined : pageUrl.split("?")[0];

// After a reload or back navigation, an example could be mistaken for the user's previous result.
const [visit] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
if (openLink() || /reload|back/.test(visit?.type ?? "")) element().removeAttribute("example");
const example = EXAMPLES.find(({ id }) => id === element().example);
const report = document.querySelector("[slot=precomputed]")?.textContent;
if (example && report) element().precomputed = { report, inputs: { ...DEFAULT_INPUTS, ...example.inputs } };
addEventListener("hashchange", openLink);
// By then, the module has been downloaded.
addEventListener("load", () => element().activate());

// In a frame, the warning would hold up someone else's page.
addEventListener("beforeunload", (event) => {
  if (window.parent === window && element().hasUnsavedInput) event.preventDefault();
});

let theme = applyTheme();
themeButton.addEventListener("click", () => {
  theme = applyTheme(THEMES[(THEMES.indexOf(theme) + 1) % THEMES.length]);
});

document.querySelector("#how")?.addEventListener("click", () => privacyDialog.showModal());
for (const type of ["keydown", "paste"]) {
  addEventListener(type, (event) => privacyDialog.open && event.stopPropagation(), { capture: true });
}
