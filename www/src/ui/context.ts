import type { LitElement } from "lit";
import type { Analysis } from "../engine/analysis.js";
import type { WhyReplaceElement } from "../public.js";
import type { Announcer } from "./announcer.js";
import type { Navigation } from "./navigation.js";

/** The element and the services that all features use. */
export interface Context {
  host: LitElement & WhyReplaceElement & { infersType: boolean };
  analysis: Analysis;
  navigation: Navigation;
  announcer: Announcer;
}
