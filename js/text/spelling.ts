// Recognizes misspelled names.

/** An edit is an insertion, a deletion, a swap of two neighbors or, unless it is excluded, a substitution. */
export function isWithinOneEdit(a: string, b: string, { substitution = true } = {}): boolean {
  let common = 0;
  while (common < a.length && a[common] === b[common]) common += 1;

  const [x, y] = [a.slice(common), b.slice(common)];
  const swapped = x.charAt(1) + x.charAt(0) + x.slice(2);
  return x.slice(1) === y || x === y.slice(1) || swapped === y || (substitution && x.slice(1) === y.slice(1));
}
