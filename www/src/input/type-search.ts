// Ranks resource types for a query: whole words first, then the starts of words, then any substring.

import { commonEnds } from "#package/view/values/text-diff.js";

const MAX_MATCHES = 50;
/** The length of `aws_`. A shorter common prefix says nothing about the notation. */
const MIN_PREFIX = 4;
/** Shorter words are within one typo of too many others. */
const MIN_TYPO_LETTERS = 3;
/** Bounds the size of the patterns. */
const MAX_LETTERS = 40;

/** Service names and abbreviations that a type's own name lacks. The patterns apply to its words. */
const ALIASES: [type: RegExp, words: string][] = [
  [/^ aws db /, "rds"],
  [/^ aws rds /, "db aurora"],
  [/ (db|rds|sql) /, "database"],
  [/^ aws (instance|ami|ebs|eip|launch|key pair|security group|subnet|vpc) /, "ec2"],
  [/^ aws (a?lb|elb|elastic load balancing) /, "alb elb nlb load balancer"],
  [/^ aws elasti ?cache /, "redis"],
  [/^ aws msk /, "kafka"],
  [/^ aws route53 /, "dns"],
  [/^ aws sfn /, "step functions"],
  [/^ aws (cloudwatch event|events) /, "event bridge"],
  [/ auto ?scaling group /, "asg"],
  [/ security group /, "sg"],
  [/ network security (group|rule) /, "nsg"],
  [/ (virtual machine|compute instance|ec2 instance) |^ aws instance $/, "vm"],
  [/ virtual network /, "vnet"],
  [/^ azure\w* .*kubernetes cluster /, "aks"],
  [/^ azure\w* .*container registry /, "acr"],
  [/^ azurerm /, "azure"],
  [/^ google /, "gcp"],
  [/^ gcp /, "google"],
  [/^ g\w+ container (cluster|node pool) /, "gke"],
  [/^ g\w+ storage /, "gcs"],
  [/^ g\w+ compute /, "gce"],
  [/^ g\w+ sql /, "cloud sql"],
  [/^ kubernetes /, "k8s"],
  [/ persistent volume claim /, "pvc"],
  [/ horizontal pod autoscaler /, "hpa"],
];

/** A service's main type usually ends in one of these words. */
const MAIN_TYPE = /(instance|cluster|bucket|machine)$/i;

export interface TypeMatches {
  types: string[];
  /** Whether nothing matches as typed, and these types match with one typo in a word. */
  isCorrected: boolean;
}

/** Splits `AWS::RDS::DBInstance` into aws, rds, db and instance. */
const wordsOf = (text: string): string[] =>
  text
    .replace(/(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g, " ")
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu) ?? [];

const texts = new Map<string, string>();

/** A type's words and then its aliases, each between spaces. */
function textOf(type: string): string {
  let text = texts.get(type);
  if (text === undefined) {
    const own = ` ${wordsOf(type).join(" ")} `;
    text = own + ALIASES.map(([pattern, words]) => (pattern.test(own) ? `| ${words} ` : "")).join("");
    texts.set(type, text);
  }
  return text;
}

/** The spellings of a word with one letter added, dropped, changed or swapped. `\w` stands for any letter. */
const misspellings = (letters: string[]): string[][] =>
  letters.flatMap((letter, at) => {
    const [before, after] = [letters.slice(0, at), letters.slice(at + 1)];
    const swapped = [...after.slice(0, 1), letter, ...after.slice(1)];
    return [after, ["\\w", ...after], ["\\w", letter, ...after], swapped].map((rest) => [...before, ...rest]);
  });

/** The ways in which a word can match, best first. It may span words, as `dbinstance` does. */
function patternsOf(word: string, allowsTypo: boolean): RegExp[] {
  const letters = [...word].slice(0, MAX_LETTERS);
  const exact = letters.join(" ?");
  const patterns = [` ${exact} `, ` ${exact}`];
  if (allowsTypo && letters.length >= MIN_TYPO_LETTERS) {
    const near = misspellings(letters).map((each) => each.join(" ?"));
    patterns.push(` (?:${near.join("|")}) `);
  }
  return [...patterns, letters.join("")].map((pattern) => new RegExp(pattern));
}

/** Orders types whose words match equally well: the one typed, then those in its notation, then main types. */
function preference(type: string, typed: string): number {
  if (type.toLowerCase() === typed) return 1;
  const [prefix] = commonEnds(type.toLowerCase(), typed);
  return (prefix < MIN_PREFIX ? 0 : (0.8 * prefix) / typed.length) + (MAIN_TYPE.test(type) ? 0.01 : 0);
}

function ranked(types: readonly string[], query: string, allowsTypo: boolean): string[] {
  const words = wordsOf(query).map((word) => patternsOf(word, allowsTypo));
  const typed = query.trim().toLowerCase();
  const matches = types.flatMap((type) => {
    let cost = 0;
    for (const patterns of words) {
      const rank = patterns.findIndex((pattern) => pattern.test(textOf(type)));
      if (rank < 0) return [];
      cost += rank;
    }
    return { type, cost: cost - preference(type, typed) };
  });
  matches.sort((a, b) => a.cost - b.cost || a.type.length - b.type.length);
  return [...new Set(matches.map(({ type }) => type))].slice(0, MAX_MATCHES);
}

/** `fitting` are the types that have the keys of the documents. Those that match come first. */
export function searchTypes(
  types: readonly string[],
  query: string,
  fitting: readonly string[] = [],
): TypeMatches {
  const preferred = fitting.filter((type) => ranked([type], query, false).length > 0);
  const exact = [...new Set([...preferred, ...ranked(types, query, false)])];
  const corrected = exact.length === 0 ? ranked(types, query, true) : [];
  return { types: [...exact, ...corrected], isCorrected: corrected.length > 0 };
}
