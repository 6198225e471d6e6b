// Generated from src/providers/mod.rs by `npm run update`. Do not edit.

/** The attributes that identify an object. */
export const IDENTIFIERS: readonly string[] = ["arn","self_link","selfLink","metadata.uid","object.metadata.uid","id"];
