import type { AnyModel, Model } from "../../models/model.ts";
import { initialState } from "../../models/starting.ts";
import type { HistoryOperation } from "../../operation.ts";

/** A key's state and its fingerprint. */
interface Held {
  readonly state: unknown;
  readonly text: string;
}

/** The state of each key that has been modified, sorted by key. */
type States = ReadonlyMap<string, Held>;

/**
 * Combines a per-key model into one model of all keys, for consistency models that can't be checked one key at a time.
 */
export function allKeys(model: AnyModel): AnyModel {
  if (model.partition === "whole") return model;
  const holding = (state: unknown): Held => ({ state, text: String(model.fingerprint(state)) });
  const untouched = new Map<string, Held>();
  const untouchedOf = (key: string): Held => {
    const held = untouched.get(key) ?? holding(initialState(model, key));
    untouched.set(key, held);
    return held;
  };
  const heldBy = (states: States, { key }: HistoryOperation): Held =>
    states.get(key ?? "") ?? untouchedOf(key ?? "");
  const { pruningHints, initialOf: _, stateAfter: _after, narrowedTo: _narrowed, ...rest } = model;
  const { isReachable, restarts, begins, mayMatter } = pruningHints ?? {};
  const whole: Model<States> = {
    ...rest,
    id: `${model.id} of all keys`,
    initial: new Map(),
    partition: "whole",
    step(states, op) {
      const { state, text } = heldBy(states, op);
      return model.step(state, op).map((next: unknown) => {
        const held = next === state ? null : holding(next);
        return held === null || held.text === text ? states : withKey(states, op.key ?? "", held);
      });
    },
    fingerprint(states) {
      let text = "";
      for (const [key, held] of states)
        if (held.text !== untouchedOf(key).text)
          text += `${key.length}:${key}=${held.text.length}:${held.text};`;
      return text;
    },
    pruningHints: {
      ...(isReachable && restarts && begins
        ? {
            isReachable: (states, op) => isReachable(heldBy(states, op).state, op),
            restarts,
            begins,
          }
        : {}),
      ...(mayMatter ? { mayMatter } : {}),
    },
  };
  return whole;
}

function withKey(states: States, key: string, held: Held): States {
  const next = new Map(states).set(key, held);
  if (states.has(key)) return next;
  return new Map([...next].sort(([a], [b]) => (a < b ? -1 : 1)));
}
