// Recognizes Pulumi's markers, because a value that holds one may differ from itself.

/** The signature key, and the sentinels for unknown values (crates/json-diff/src/pulumi_value.rs). */
const MARKER = /4dabf18193072939|1c4a061d-|3eeb2bf0-|04da6b54-|6a19a0b0-|030794c1-|e48ece36-|dd056dcd-/;

/** The length of the signature key, which is the shortest marker. */
const SHORTEST = 32;

/** Whether a key, a string or a whole JSON text may hold a marker. */
export const holdsMarker = (text: string): boolean => text.length >= SHORTEST && MARKER.test(text);
