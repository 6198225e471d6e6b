// Finds the comments, strings and keywords in generated code. It knows only the syntax that the generators write.

export interface Token {
  text: string;
  /** Absent for any other code. */
  kind?: (typeof KINDS)[number];
}

const KINDS = ["comment", "string", "keyword"] as const;

const QUOTED = /"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'/;

/** It can contain quotes and `//`. A division has a space before and after its slash. */
const REGEX_LITERAL = /(?!(?<= )\/ )\/(?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/[\\\n])+\/[a-z]*/;

/** Captures one group for each of the `KINDS`. */
const syntax = (comment: RegExp, strings: readonly RegExp[], keyword: RegExp): RegExp =>
  new RegExp(
    `(${comment.source})|(${strings.map(({ source }) => source).join("|")})|(${keyword.source})`,
    "gs",
  );

const SYNTAX = {
  // After a single dot or before a colon, a word is the name of a property.
  typescript: syntax(
    /\/\/[^\n]*|\/\*.*?\*\//,
    [QUOTED, REGEX_LITERAL],
    /(?<![^.]\.|\$)\b(?:as|async|await|break|catch|const|continue|else|export|extends|false|for|from|function|if|import|in|instanceof|interface|let|new|null|of|return|throw|true|try|type(?= [A-Z])|typeof|undefined|while)\b(?!\??:|\$)/,
  ),
  // A docstring counts as a comment.
  python: syntax(
    /#[^\n]*|""".*?"""/,
    [QUOTED],
    /\b(?:False|None|True|and|as|assert|break|class|continue|def|elif|else|except|for|from|if|import|in|is|lambda|not|or|raise|return|try|while)\b/,
  ),
};

/** The tokens add up to the source. */
export function tokensOf(source: string, language: keyof typeof SYNTAX): Token[] {
  // `split` gives the code before each match, and then each group, which is undefined unless it matched.
  const cycle = [undefined, ...KINDS];
  return source.split(SYNTAX[language]).flatMap((text, index) => {
    const kind = cycle[index % cycle.length];
    return text ? [{ text, ...(kind && { kind }) }] : [];
  });
}
