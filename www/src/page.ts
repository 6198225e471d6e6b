// The page around the element: the theme, and how to check what it says about the network.

import { FIRST_EXAMPLE } from "./examples/first.js";
import { THEMES, type Theme } from "./theme.js";
import { WhyReplace } from "./why-replace.js";

const find = <Name extends Element>(selector: string) => document.querySelector<Name>(selector);

const [address = ""] = document.URL.split("#");

/** What a link carries. It does not stay in the address bar: that is kept in the history, and passed on. */
function fragment(): string | undefined {
  const { hash } = new URL(document.URL);
  if (!/^#v\d/.test(hash)) return undefined;
  history.replaceState(null, "", address);
  return hash;
}

/** On a reload and on the way back, an example would be taken for the result that was here. */
const isReturn = performance
  .getEntriesByType("navigation")
  .some((entry) => /reload|back/.test((entry as PerformanceNavigationTiming).type));

const element = () => find<WhyReplace>("why-replace");
const opened = fragment();
if (opened !== undefined || isReturn) element()?.removeAttribute("example");
customElements.define("why-replace", WhyReplace);
Object.assign(element() ?? {}, {
  examples: [FIRST_EXAMPLE],
  // A link to a file leads nowhere on another machine.
  shareBase: address.startsWith("file:") ? undefined : address.split("?")[0],
} satisfies Partial<WhyReplace>);

const open = (link: string | undefined) => link !== undefined && void element()?.open(link);
open(opened);
addEventListener("hashchange", () => open(fragment()));

void import("./examples/examples.js").then(({ EXAMPLES }) => {
  Object.assign(element() ?? {}, { examples: EXAMPLES } satisfies Partial<WhyReplace>);
});

/** The only thing that this page ever stores. */
const STORED = "whyreplace-theme";

function storedTheme(): Theme {
  try {
    const stored = localStorage.getItem(STORED);
    return THEMES.find((theme) => theme === stored) ?? "auto";
  } catch {
    // A page in a sandbox has no storage.
    return "auto";
  }
}

function store(theme: Theme) {
  try {
    localStorage.setItem(STORED, theme);
  } catch {
    // Then it holds for this visit.
  }
}

const button = find<HTMLButtonElement>("#theme");

function show(theme: Theme) {
  document.documentElement.setAttribute("data-theme", theme);
  if (button !== null) button.textContent = `Theme: ${theme}`;
}

let theme = storedTheme();
show(theme);
button?.addEventListener("click", () => {
  theme = THEMES[(THEMES.indexOf(theme) + 1) % THEMES.length] ?? "auto";
  store(theme);
  show(theme);
});

const check = find<HTMLDialogElement>("#check");
find("#how")?.addEventListener("click", () => check?.showModal());
// Behind the open dialog nothing takes keys or pastes.
for (const name of ["keydown", "paste"])
  addEventListener(name, (event) => check?.open && event.stopPropagation(), { capture: true });
