// Says that generated code lacks the facts of an inferred type. The page prints it without loading the core.

/** Without a `type`, several fit the keys. */
export function inferredTypeText(type: string | null | undefined): string {
  const [guess, remedy] = type
    ? [`that this is \`${type}\``, "Select Dismiss beside the type, and mark the immutable keys"]
    : ["the resource type from the keys", "Choose the type, or write a rule for each immutable key"];
  return `The page infers ${guess}, but this code has only your rules. ${remedy}.`;
}
