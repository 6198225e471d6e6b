// A tally equals its rows: the headline, the terminal and the comment agree with the edits that were planted.

import { expect, test } from "vitest";
import { compare, toMarkdown, toText } from "whyreplace";
import { scaled } from "../../support/sampling.js";
import { seeded } from "../../support/seeded.js";

/** Each gives one row, with this sign, which the headline counts under this term. */
const EDITS = [
  { term: /changed value/, sign: "~", old: 2, now: 3 },
  { term: /type mismatch/, sign: "~", old: "8080", now: 8080 },
  { term: /added element/, sign: "+", old: ["fore", "aft"], now: ["fore", "aft", "port"] },
  { term: /removed element/, sign: "-", old: ["fore", "aft", "port"], now: ["fore", "aft"] },
  { term: /only in New/, sign: "+", old: undefined, now: "crane" },
  { term: /only in Old|removed key/, sign: "-", old: "winch", now: undefined },
];

const PLACES = [
  (values: object) => values,
  (values: object) => ({ spec: { limits: values } }),
  (values: object) => [{ name: "fetch" }, { name: "load", ...values }],
  (values: object) => JSON.stringify(values),
];

function plantedPair(seed: number) {
  const draw = seeded(seed);
  const groups = ["dock", "quay", "yard"].map((name) => ({
    name,
    place: PLACES[draw(PLACES.length)] ?? Object,
    edits: Array.from({ length: 1 + draw(4) }).flatMap(() => EDITS[draw(EDITS.length)] ?? []),
  }));

  const side = (which: "old" | "now") => {
    const members = groups.map(({ name, place, edits }) => {
      const values = edits.map((edit, index) => [`${name}_${index}`, edit[which]]);
      return [name, place({ zone: "north", ...Object.fromEntries(values) })];
    });
    return JSON.stringify(Object.fromEntries(members));
  };
  return { old: side("old"), now: side("now"), edits: groups.flatMap(({ edits }) => edits) };
}

/** The position in `EDITS` of each row that a headline counts. */
function countedIn(headline: string) {
  const terms = [...headline.replace(/ \(.*?\)/g, "").matchAll(/(\d+) ([^,]+)/g)];
  return terms.flatMap(([, count, noun = ""]) =>
    Array(Number(count)).fill(EDITS.findIndex(({ term }) => term.test(noun))),
  );
}

test("each planted edit is one row of the terminal and the comment, and is counted once", () => {
  for (let seed = 1; seed <= scaled(300); seed++) {
    const { old, now, edits } = plantedPair(seed);
    const report = compare(old, now);
    const [text, markdown] = [toText(report), toMarkdown(report)];
    const [headline = ""] = text.split("\n");
    const signs = [...(text.match(/(?<=^ {2})[-+~?](?= )/gm) ?? [])];

    expect(
      {
        counted: countedIn(headline).sort(),
        signs: signs.map((sign) => sign.replace("?", "-")).sort(),
        onlyInOld: Number(/(\d+) keys? only in Old/.exec(headline)?.[1] ?? 0),
        tableRows: markdown.match(/^\| `/gm)?.length,
        hasSameTitle: markdown.includes(headline),
      },
      `seed ${seed}:\n${text}`,
    ).toEqual({
      counted: edits.map((edit) => EDITS.indexOf(edit)).sort(),
      signs: edits.map(({ sign }) => sign).sort(),
      onlyInOld: signs.filter((sign) => sign === "?").length,
      tableRows: edits.length,
      hasSameTitle: true,
    });
  }
});
