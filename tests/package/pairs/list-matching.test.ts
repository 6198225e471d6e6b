import { describe, expect, test } from "vitest";
import { compare, review } from "whyreplace";

const changes = (old: unknown[], next: unknown[]): string[] =>
  compare({ list: old }, { list: next }).findings.map(({ kind, path }) => `${kind} ${path}`);

const plan = (change: object) =>
  review({
    resource_changes: [{ address: "acme_vm.a", type: "acme_vm", change: { actions: ["update"], ...change } }],
  });

const disk = (letter: string, size: number) => ({ device_name: `/dev/sd${letter}`, size });
const rule = (port: number, peer: string) => ({ from: port, to: port, peer });

describe("list elements", () => {
  test.each<[string, unknown[], unknown[], string[]]>([
    ["value", ["a", "b"], ["x", "a", "b"], ["add list[0]"]],
    ["neighbors, if they repeat", ["-e", "a", "-e", "b"], ["-v", "-e", "a", "-e", "b"], ["add list[0]"]],
    ["identity", [disk("g", 20), disk("f", 10)], [disk("f", 20)], ["delete list[0]", "update list[0].size"]],
    [
      "identity at equal length",
      [disk("f", 1), disk("g", 2)],
      [disk("g", 2), disk("h", 1)],
      ["delete list[0]", "add list[1]"],
    ],
    ["similarity", [rule(80, "a")], [rule(22, "b"), rule(80, "c")], ["add list[0]", "update list[1].peer"]],
    ["position, if nothing shifts", ["a", "b"], ["x", "y"], ["update list[0]", "update list[1]"]],
  ])("are matched by %s", (_, old, next, expected) => {
    expect(changes(old, next)).toEqual(expected);
  });

  test.each([0, 2])("give two findings for an insertion and an edit, with indentation %i", (indent) => {
    const list = Array.from({ length: 500 }, (_, port) => rule(port, "a"));
    const next = [rule(999, "a"), ...list.map((each, port) => (port === 300 ? rule(port, "b") : each))];
    const report = compare(JSON.stringify({ list }), JSON.stringify({ list: next }, null, indent));
    expect(report.findings.map(({ path }) => path)).toEqual(["list[0]", "list[301].peer"]);
    expect(report.verdict.detailedDiff).toHaveLength(1002);
  });

  test("that move are not reported as removed", () => {
    const report = compare({ list: ["a", "b", "c"] }, { list: ["c", "x", "a", "b"] });
    expect(report.groups).toMatchObject([{ moved: { from: "list[2]", to: "list[0]" } }]);
  });

  test("of a plan are matched despite unknown members", () => {
    const [resource] = plan({
      actions: ["delete", "create"],
      before: {
        disks: [
          { ...disk("g", 20), id: "2" },
          { ...disk("f", 10), id: "1" },
        ],
      },
      after: { disks: [disk("f", 10)] },
      after_unknown: { disks: [{ id: true }] },
      replace_paths: [["disks"]],
    }).resources;
    expect(resource?.verdict.action).toBe("replace");
    expect(resource?.findings.filter(({ reallyChanges }) => reallyChanges === "yes")).toMatchObject([
      { kind: "delete", forcesReplace: true, old: { text: expect.stringContaining("/dev/sdg") } },
    ]);
  });

  test("stay masked when a sensitive one shifts", () => {
    const report = plan({
      before: {
        env: [
          { name: "A", value: "q7z" },
          { name: "B", value: "b" },
        ],
      },
      after: {
        env: [
          { name: "N", value: "n" },
          { name: "A", value: "a" },
          { name: "B", value: "b" },
        ],
      },
      before_sensitive: { env: [{ value: true }, {}] },
    });
    const details = report.resources[0]?.findings.map((finding) => report.detail(finding.id));
    expect(details?.length).toBeGreaterThan(0);
    expect(JSON.stringify([report, details])).not.toContain("q7z");
  });
});
