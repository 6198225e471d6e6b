// In a compact element, the author's rules and answers are part of the example. The reader gets no control
// to take them back, other than the editor of the rules.

import type { PairResult, QuestionKey } from "../report/types.js";
import type { Context } from "../ui/context.js";

export function areAuthored({ host, analysis }: Context, path: string, keywords: readonly string[]): boolean {
  const authored = analysis.hostAnswers?.keywords.get(path) ?? [];
  return host.compact && keywords.every((keyword) => authored.includes(keyword));
}

/** The keys that only Old has, less those for which the author has answered. The footer counts them. */
export function askedKeys(context: Context, { question, conclusion }: PairResult): QuestionKey[] {
  const { host, analysis } = context;
  if (host.oldIs !== analysis.hostAnswers?.oldIs) return question;

  const open = new Set(conclusion.open?.keys.map(({ pattern }) => pattern));
  return question.filter(
    ({ pattern }) =>
      open.has(pattern) || !areAuthored(context, pattern, analysis.rules.keywords.get(pattern) ?? []),
  );
}
