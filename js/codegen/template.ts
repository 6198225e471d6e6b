// Expands source templates, so that generated code has only the lines that its rules need.
//
// A line that ends in conditions, such as `  @order @!set`, is kept only if they all hold. `$NAME` is a slot.

/** A feature that a module's rules or options require. */
export type Feature =
  | RuleField
  | "tree"
  | "state"
  | "ignore"
  | "json"
  /** A flat module's list of computed properties, and the same keyword in a tree. */
  | "computed"
  | "computedScope"
  /** A scope keyword for list elements. */
  | "itemScope"
  /** A normalizer that adds or removes keys. */
  | "absence"
  /** `set` or `keyed`. */
  | "order"
  /** `increase-only` or `decrease-only`. */
  | "direction"
  /** A flat module's lists of properties with those costs. */
  | "increase"
  | "decrease"
  /** A normalizer that makes a value equal to a missing one. */
  | "unset"
  /** A cost below a top-level property. */
  | "innerCost"
  /** A cost that depends on the values. */
  | "values";

/** The fields of a generated rule. */
export type RuleField =
  | "cost"
  | "default"
  | "replaceOnChanges"
  | "unique"
  | "stable"
  | "pulumi"
  | "ignoreChanges"
  | "scope"
  | "extraKeys"
  | "optional"
  | "block"
  | "same"
  | "form"
  | "oneOrMany"
  | "ignoreKeyCase"
  | "set"
  | "keyed"
  | "keys"
  | "at"
  | "named"
  | "each"
  | "others";

export type Slots = Readonly<Record<string, string>>;

/** Slots are filled last and once, so their content is never read as a template. */
export function expand(template: string, features: ReadonlySet<string>, slots: Slots): string {
  const lines = template.split("\n").flatMap((line) => {
    const [, code = "", conditions = ""] = /^(.*?)(?: {2}(@!?\w+(?: @!?\w+)*))?$/.exec(line) ?? [];
    const holds = ([, not, name = ""]: RegExpMatchArray) => features.has(name) === (not === "");
    return [...conditions.matchAll(/@(!?)(\w+)/g)].every(holds) ? code : [];
  });
  return lines
    .join("\n")
    .trim()
    .replace(/\$([A-Z_]{2,})/g, (slot, name: string) => slots[name] ?? slot);
}
