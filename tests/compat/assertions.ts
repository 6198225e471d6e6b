// The assertions of the earliest programs, built on `expect`, because Vitest does not count Node's own.

import { expect } from "vitest";

export function is(actual: unknown, expected: unknown): void {
  expect(actual).toStrictEqual(expected);
}

export function ok(value: unknown, message?: string): asserts value {
  expect(value, message).toBeTruthy();
}
