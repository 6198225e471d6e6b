// An edit in the rules' own syntax gives the same rules as one in JSON, however the text is laid out.

import { expect, test } from "vitest";
import { rulesIn, setWords } from "whyreplace";
import { editInPlace } from "../../www/src/engine/rule-comments.js";
import { seeded } from "../support/seeded.js";

const TEXTS = [
  '# Topics\ntopic:\n  # Fixed\n  name: immutable  # é\n  size: [integer, set]\n"*": {name: trim} # all\n',
  '// Topics\n{\n  "topic": {\n    "name": "immutable", // fixed\n    "size": ["integer"] /* é */\n  }\n}',
  "topic: &shared\r\n  name:\r\n    - trim # padded\r\nqueue: *shared\r\n",
];
const PIECES = ["", " ", "\n", ",", "#", "//", ":", "{", "}", '"', "é", "- "];

test("mutated rule sets keep their meaning", () => {
  const draw = seeded(1);
  const pick = <Item>(items: readonly Item[]) => items[draw(items.length)] as Item;
  let keptComments = 0;

  for (let round = 0; round < 1500; round++) {
    const source = pick(TEXTS);
    const at = draw(source.length);
    const original = source.slice(0, at) + pick(PIECES) + source.slice(at + draw(2));

    const [type, path] = [pick(["topic", "*", "queue"]), pick(["name", "size", "tags[*]"])];
    const words = pick([[], ["mutable"], ["trim", "set"]]);
    const edit = (rules: string) => setWords(rules, type, path, words);
    const { text, losesComments } = editInPlace(original, edit);

    expect(rulesIn(text), original).toEqual(rulesIn(edit(original)));
    if (text !== original && !losesComments) keptComments += 1;
  }
  expect(keptComments).toBeGreaterThan(0);
});
