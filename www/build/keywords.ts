import { pathToFileURL } from "node:url";
import { normalizePath, type Plugin } from "vite";
import { KEYWORD_FIELDS } from "../src/rules/keyword-fields.js";
import { compiled } from "./paths.js";

const CATALOGUE_FILE = compiled("generated/catalogue.js");

/** When a bundle imports the keyword catalog, keeps only `KEYWORD_FIELDS`, to make the page smaller. */
export function withShortKeywords(): Plugin {
  return {
    name: "with-short-keywords",
    async load(id) {
      if (normalizePath(id) !== normalizePath(CATALOGUE_FILE)) return null;

      const { CATALOGUE } = await import(pathToFileURL(CATALOGUE_FILE).href);
      return `export const CATALOGUE = ${JSON.stringify(CATALOGUE, KEYWORD_FIELDS)};`;
    },
  };
}
