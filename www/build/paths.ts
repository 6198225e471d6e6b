import { fileURLToPath } from "node:url";

/** Resolves a path relative to www/. */
export const path = (relative: string) => fileURLToPath(new URL(`../${relative}`, import.meta.url));

/** A file of the built package. */
export const packaged = (name: string) => path(`../dist/package/${name}`);

/** A module compiled from js/. */
export const compiled = (name: string) => path(`../dist/js/${name}`);
