// What can be done about a change, in the language of the reader's tool.

import type { FixFields, FixKind } from "../generated/types.js";
import { joined } from "../text/strings.js";
import { SNIPPETS } from "../tools/index.js";
import type { Fix, Snippet, SnippetTable } from "./fix.js";

/** For a tool whose language is not known. */
const OTHER: SnippetTable = { keep: (fix) => [json(fix)] };

/** A step for a reader, out of what the core says of it. */
export function fixOf(fix: FixFields, tool = ""): Fix {
  const { kind, when, address, grade } = fix;
  const table = SNIPPETS[tool] ?? OTHER;
  const [text, cost = ""] = SENTENCES[kind](fix, table);
  return {
    kind,
    when,
    recurring: when === "recommended",
    address,
    text,
    cost,
    grade,
    snippets: table[kind]?.(fix) ?? [],
  };
}

/** The recorded properties. */
const json = ({ properties }: FixFields): Snippet => ({
  language: "json",
  code: `{${properties.map(({ name, recorded }) => `${JSON.stringify(name)}: ${recorded}`).join(", ")}}`,
});

const namesIn = ({ properties }: FixFields) =>
  joined(properties.map(({ blocks, name }) => `\`${[...blocks, name].join(".")}\``));

/** What differs in something that is replaced for another reason. */
const besides = (fix: FixFields): [cost?: string] =>
  fix.properties.length === 0 ? [] : [`The change of ${namesIn(fix)} may replace it all the same.`];

/** What to do, and what it costs. */
const SENTENCES = {
  keep: (fix) => {
    const wasThere = fix.properties.some(({ recorded }) => recorded !== "null");
    const source = fix.other === null ? "" : `, or put \`${fix.other}\` back if that changed`;
    const names = namesIn(fix);
    return [`To avoid this, ${wasThere ? `write ${names} as before` : `leave out ${names}`}${source}.`];
  },
  "in-place": () => ["To keep it, let it change in place."],
  ignore: (fix) => {
    const where = fix.address.endsWith("]") ? ", at each of its instances" : "";
    return [`Ignore changes of ${namesIn(fix)}.`, `Later ones are ignored, too${where}.`];
  },
  rename: (fix) => [
    `Write \`${fix.other}\` in place of ${namesIn(fix)}: under that name the service has it.`,
  ],
  return: (fix) => [`Let the provider return ${namesIn(fix)} from \`create\` and \`update\`, too.`],
  "read-early": ({ other }) => [
    `Take \`depends_on\` out of \`${other}\`, or out of the module around it: then it is read before the plan is made, and what did not change is known.`,
  ],
  yield: (fix) => [
    `Let only one of them set ${namesIn(fix)}: leave it out here, or ignore it. \`${fix.other}\` sets it, too, and each apply undoes the other.`,
  ],
  move: (fix) => {
    const [{ from, to } = { from: "", to: "" }] = fix.moves;
    const unless = fix.properties.length === 0 ? "" : `, unless the change of ${namesIn(fix)} replaces it`;
    return fix.grade === "certain"
      ? [`Say that it is the same object: then it is kept${unless}.`]
      : [
          `If \`${to}\` is the former \`${from}\`, say so: then it is kept${unless}.`,
          "If they are two, the new one takes over the old one's object.",
        ];
  },
  renumber: ({ moves }) => {
    const cost = "The state changes at once. `for_each` in place of `count` keeps this from coming back.";
    if (moves.length === 0) {
      return ["Tell the state which object has which number now: here that takes more than 100 moves.", cost];
    }
    const removed = moves.filter(({ to }) => /_removed\d*$/.test(to)).map(({ from }) => `\`${from}\``);
    const rest = removed.length === 0 ? "nothing goes" : `only the object of ${joined(removed)} goes`;
    return [`Tell the state which object has which number now: then ${rest}.`, cost];
  },
  adopt: () => ["Its type has another name now. Let go of the old one, and import it under the new one."],
  untaint: (fix) => ["Take its mark off, if the object is fine.", ...besides(fix)],
  "plan-again": (fix, { replaceOptions }) => [
    `Plan again, without the option that asks for it${replaceOptions ? `, such as ${replaceOptions}` : ""}.`,
    ...besides(fix),
  ],
  trigger: (fix, { triggerAdvice = "Leave its replacement trigger unchanged." }) => [
    triggerAdvice,
    ...besides(fix),
  ],
  forget: () => ["Keep it, and only take it out of the state.", "Nothing manages it from then on."],
  "forget-instance": () => ["Keep it, and only take it out of the state.", "The state changes at once."],
  finish: () => ["Nothing: an earlier replacement ends with it, and its successor is there."],
  protect: () => ["Refuse to destroy it.", "Every plan that would do so fails as a whole."],
} satisfies Record<FixKind, (fix: FixFields, tool: SnippetTable) => [text: string, cost?: string]>;
