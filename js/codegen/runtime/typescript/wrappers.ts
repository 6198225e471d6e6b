// Takes a resource out of its wrapper, as src/read/align does, and puts its state back.

import type { Wrapper } from "./rule.js";
import { isObject, type Key, member, objectOf, type Props, storable } from "./values.js";

/** The path to the resource in each document. With merged, all keys beside it belong to it. */
type WrapperPaths = { inputs?: Key[]; response?: Key[]; merged?: boolean };

/** The inputs or a response may be wrapped. Wrapped inputs get a wrapped state. */
export function wrappedIn({ inputs, response, merged }: WrapperPaths): Wrapper {
  const open = (props: object, path?: Key[], other?: object) =>
    path ? unwrapped(props, path, merged ? props : other) : (props as Props);
  return {
    key: inputs?.[0],
    inputs: (props) => open(props, inputs),
    response: (props) => open(props, response),
    restored: (given, state) => (inputs ? wrappedLike(given, inputs, state) : state),
    sides: (state, news, isNamed) => {
      const old = isNamed ? state : open(state, response, open(news, inputs));
      if (!inputs) return [old, { ...news }];

      // A plain response says nothing about the inputs beside the wrapper that it lacks.
      const isResponse = !merged && !isNamed && !isObject(valueAt(old, inputs));
      if (isResponse) return [old, unwrapped(news, inputs, old)];
      const flat = (props: object) => ({ ...unwrapped(props, inputs), ...shadowed(props, inputs) });
      return [flat(old), flat(news)];
    },
  };
}

/** Merge the object in a wrapper, if any, with the keys beside it that `other` has too. */
function unwrapped(props: object, wrapper: Key[], other = props): Props {
  const inner = valueAt(props, wrapper);
  if (!isObject(inner)) return storable(props);

  const beside = isObject(props) ? Object.keys(other).filter((key) => key !== wrapper[0]) : [];
  return { ...objectOf(beside, (key) => member(props, key)), ...storable(inner) };
}

/** Return the inputs that unwrapping drops: between two levels, or named like an inner key. */
function shadowed(inputs: object, wrapper: Key[]): Props {
  const inner = valueAt(inputs, wrapper);
  if (!isObject(inner)) return {};

  const entries = wrapper.flatMap((step, depth) => {
    const path = wrapper.slice(0, depth);
    const isDropped = (key: string) =>
      key !== String(step) && (depth > 0 || member(inner, key) !== undefined);
    const outer = valueAt(inputs, path) as object;
    const members = Object.entries(outer).filter(([key]) => isDropped(key));
    return members.map(([key, value]) => [["", ...path, key].join("/"), value]);
  });
  return Object.fromEntries(entries);
}

/** Put a state into the wrapper of its inputs, so that each secret keeps its path. */
function wrappedLike(inputs: object, wrapper: Key[], state: Props): Props {
  const inner = valueAt(inputs, wrapper);
  if (!isObject(inner)) return state;

  const isBeside = (key: string) => key !== wrapper[0] && member(inner, key) === undefined;
  const beside = new Set(Object.keys(inputs).filter(isBeside));
  const inside = objectOf(Object.keys(state), (key) => (beside.has(key) ? undefined : state[key]));
  const wrapped = withValueAt(inputs, wrapper, inside);
  return objectOf(Object.keys(inputs), (key) => member(beside.has(key) ? state : wrapped, key));
}

function valueAt(value: unknown, path: Key[]): unknown {
  return path.reduce((outer, step) => member(outer, step), value);
}

/** Return a copy with another value at a path. */
function withValueAt(outer: unknown, [step, ...rest]: Key[], value: unknown): unknown {
  if (step === undefined) return value;

  const inner = withValueAt(member(outer, step), rest, value);
  if (Array.isArray(outer)) return outer.map((item, at) => (at === step ? inner : item));
  return { ...(outer as Props), [step]: inner };
}
