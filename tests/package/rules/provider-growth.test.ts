// The work of generated code grows linearly with a list of objects. Calls are counted, so that load does not matter.

import { describe, expect, test } from "vitest";
import { toPython, toTypeScript } from "whyreplace";
import {
  type Diff,
  hasPython,
  loadTypeScript,
  PYTHON_SDK,
  pipeThroughPython,
} from "../../support/normalizers.js";
import type { Props } from "../../support/provider-calls.js";

/** A creation, and a preview of an edit. */
interface Life {
  inputs: Props;
  response: Props;
  news: Props;
}

interface Counted {
  calls: number;
  changes: boolean;
}

const RULES = {
  flat: { unordered: "set" },
  tree: {
    unordered: "set",
    "unordered[*].port": "integer",
    "unordered[*].pin": "write-only",
    named: "keyed(cidr)",
    ruled: "keyed(cidr, via)",
    "ruled[*].via": 'default("tcp")',
  },
};

const LISTS = { flat: ["ordered", "unordered"], tree: ["ordered", "unordered", "named", "ruled"] };

/** The service adds IDs, never returns `pin`, and reverses a list without an order. */
function lifeOf(key: string, count: number): Life {
  const list = Array.from({ length: count }, (_, at) => ({ cidr: `10.0.${at}.0/24`, port: at % 5, pin: at }));
  const served = list.map(({ cidr, port }, id) => ({ cidr, port, id }));
  const edited = list.map((each, at) => (at === 7 ? { ...each, port: 80 } : each));
  const response = { [key]: key === "ordered" ? served : served.reverse() };
  return { inputs: { [key]: list }, response, news: { [key]: edited } };
}

async function countInTypeScript(source: string, lives: Life[]): Promise<Counted[]> {
  const counting = source.replace(/^function member<.*$/m, "$& counter.calls++;");
  const modules = await loadTypeScript<{
    counter: { calls: number };
    outputs(inputs: Props, response: Props): Props;
    diff(id: string, olds: Props, news: Props): Promise<Diff>;
  }>([`${counting}\nexport const counter = { calls: 0 };`]);
  const { counter, outputs, diff } = modules[0] as (typeof modules)[number];

  const results: Counted[] = [];
  for (const { inputs, response, news } of lives) {
    counter.calls = 0;
    const { changes } = await diff("id", outputs(inputs, response), news);
    results.push({ calls: counter.calls, changes });
  }
  return results;
}

const PYTHON = `${PYTHON_SDK}
sys.modules["pulumi.dynamic"] = types.SimpleNamespace(DiffResult=diff_result)
run, module = json.load(sys.stdin), {}
exec(run["source"], module)

def counted(life):
    events = []
    sys.setprofile(lambda _frame, event, _argument: events.append(event))
    result = module["diff"]("id", module["outputs"](life["inputs"], life["response"]), life["news"])
    sys.setprofile(None)
    return dict(calls=events.count("call"), changes=result["changes"])

json.dump([counted(life) for life in run["lives"]], sys.stdout)
`;

const countInPython = async (source: string, lives: Life[]): Promise<Counted[]> =>
  pipeThroughPython(PYTHON, { source, lives });

describe.each([
  { language: "TypeScript", generate: toTypeScript, count: countInTypeScript },
  ...(hasPython ? [{ language: "Python", generate: toPython, count: countInPython }] : []),
])("in $language", ({ generate, count }) => {
  test.each(["flat", "tree"] as const)(
    "four times the elements take four times the calls: %s rules",
    async (kind) => {
      const keys = LISTS[kind];
      const lives = keys.flatMap((key) => [lifeOf(key, 25), lifeOf(key, 100)]);
      const results = await count(generate({ "*": RULES[kind] }), lives);

      expect(results.every(({ changes }) => changes)).toBe(true);
      for (const [index, key] of keys.entries()) {
        const [small, large] = results.slice(2 * index).map(({ calls }) => calls);
        expect(Number(large) / Number(small), key).toBeLessThan(5);
      }
    },
  );
});
