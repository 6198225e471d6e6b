// Whichever scalar outside `Resources` is edited, a report shows it, counts it or redacts it.

import { expect, test } from "vitest";
import { reviewTemplates, toMarkdown, toText } from "whyreplace";
import { schemas } from "whyreplace/cloudformation-schemas";
import { scaled } from "../../support/sampling.js";
import { seeded } from "../../support/seeded.js";

type Fate = "shown" | "counted" | "redacted";

/** `scalar` supplies each editable value, and learns what a report must do with its edit. */
function template(seed: number, scalar: (fate: Fate) => string) {
  const random = seeded(seed);
  const shown = () => scalar("shown");
  const list = () => Array.from({ length: 1 + random(4) }, shown);
  const maybe = (part: object) => (random(2) === 0 ? part : {});
  const equals = (Ref: string, value: string) => ({ "Fn::Equals": [{ Ref }, value] });
  const lookup = { "Fn::FindInMap": ["Sites", { Ref: "AWS::Region" }, "Label"] };

  const hasMacro = random(4) === 0;
  const unused = () => scalar(hasMacro ? "redacted" : "shown");
  return {
    Transform: [
      "AWS::Serverless-2016-10-31",
      ...(hasMacro ? [{ Name: "Macro", Parameters: { Mode: shown() } }] : []),
    ],
    Parameters: {
      Stage: { Type: "String", Description: shown() },
      Spare: { Type: "String", Default: unused(), AllowedValues: [unused(), unused()] },
      Phrase: { Type: "String", NoEcho: true, Default: scalar("redacted") },
    },
    Conditions: {
      IsLive: { "Fn::Or": [equals("Stage", unused()), { Condition: "IsKnown" }] },
      IsKnown: equals("Phrase", scalar("redacted")),
      CDKMetadataAvailable: equals("AWS::Region", scalar("counted")),
    },
    Mappings: {
      Sites: { eu: { Label: shown(), Zones: list() }, us: { Label: shown(), Token: scalar("redacted") } },
    },
    Rules: { Staged: { Assertions: [{ Assert: equals("Stage", unused()), AssertDescription: unused() }] } },
    Globals: {
      Function: {
        Runtime: shown(),
        Layers: list(),
        Environment: { Variables: { MODE: shown(), DB_PASSWORD: scalar("redacted") } },
      },
      Api: { Auth: { DefaultAuthorizer: shown() } },
    },
    Resources: {
      Alerts: { Type: "AWS::SNS::Topic", Properties: maybe({ DisplayName: lookup }) },
      ...maybe({ Door: { Type: "AWS::Serverless::Api" } }),
      ...maybe({
        Resize: {
          Type: "AWS::Serverless::Function",
          ...maybe({ IgnoreGlobals: ["Layers"] }),
          Properties: {
            ...maybe({ Runtime: "own", Layers: ["own"] }),
            ...maybe({ Environment: { Variables: { MODE: "own" } } }),
          },
        },
      }),
    },
    Outputs: { Topic: { Value: { Ref: "Alerts" }, Export: { Name: shown() } } },
  };
}

const EVIDENCE = { shown: "edited-value", counted: "1 CDK declaration", redacted: "(sensitive value)" };

test("an edited scalar is shown once, counted or redacted", () => {
  for (let seed = 0; seed < scaled(350); seed++) {
    const fates: Fate[] = [];
    const old = template(seed, (fate) => `word-${fates.push(fate) - 1}-end`);
    const index = seed % fates.length;
    const [fate = "shown", word] = [fates[index], `word-${index}-end`];
    const plan = reviewTemplates(old, JSON.stringify(old).replace(word, EVIDENCE.shown), { schemas });

    for (const output of [toText(plan), toMarkdown(plan)]) {
      expect(output, `seed ${seed}`).toContain(EVIDENCE[fate]);
      const counts = [word, EVIDENCE.shown].map((value) => output.split(value).length - 1);
      expect(counts, output).toEqual(fate === "shown" ? [1, 1] : [0, 0]);
    }
  }
});
