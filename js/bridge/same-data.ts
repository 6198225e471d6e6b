import { isPlain, isPlainData, LEVELS } from "./encode.js";

/** Whether both values are plain data with the same JSON text. One walk is cheaper than checking and serializing each. */
export function isSameData(old: unknown, now: unknown, levels = LEVELS): boolean {
  if (typeof old !== "object" || old === null) return old === now && isPlainData(old);
  if (typeof now !== "object" || now === null || levels === 0 || !isPlain(old) || !isPlain(now)) return false;

  if (Array.isArray(old)) return Array.isArray(now) && haveSameElements(old, now, levels - 1);
  return !Array.isArray(now) && haveSameMembers(old as Members, now as Members, levels - 1);
}

type Members = Readonly<Record<string, unknown>>;

function haveSameElements(old: readonly unknown[], now: readonly unknown[], levels: number): boolean {
  if (old.length !== now.length) return false;

  for (let index = 0; index < old.length; index++) {
    if (!isSameData(old[index], now[index], levels)) return false;
  }
  return true;
}

function haveSameMembers(old: Members, now: Members, levels: number): boolean {
  const keys = Object.keys(now);
  let index = 0;
  for (const key in old) {
    if (key !== keys[index++] || !isSameData(old[key], now[key], levels)) return false;
  }
  return index === keys.length;
}
