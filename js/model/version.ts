/** The release that writes a report. A test keeps it equal to the version in package.json. */
export const VERSION = "0.25.0";

/** The `schema` of the reports that this release writes. */
export const SCHEMA = 2;
