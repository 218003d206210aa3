/** Whether a rule that is off was missed in a step: the node is asked what it would have done with every rule on. */
import type { Effect, Step } from "../sim/behavior.ts";
import type { Reaction } from "../sim/engine.ts";
import type { Settings } from "../sim/settings.ts";
import type { Rng } from "./rng.ts";
import type { Play } from "./play.ts";

/** Whether a rule that is off has been missed in a run: in its last step, or before. */
export type Missed = "never" | "earlier" | "now";

const wholes = new WeakMap<Settings, Settings | null>();

/** The same settings with every rule on; null when none is off. */
export function withAllRules(settings: Settings): Settings | null {
  if (!wholes.has(settings)) wholes.set(settings, switchedOn(settings));
  return wholes.get(settings)!;
}

function switchedOn({ parameters, rules }: Settings): Settings | null {
  if (Object.values(rules).every((on) => on)) return null;
  return { parameters, rules: Object.fromEntries(Object.keys(rules).map((id) => [id, true])) };
}

/** Whether the node would have sent, stored or noted other kinds of things under these settings. Programs are pure, so asking changes nothing. */
export function differsUnder(
  { behavior, before, event, step }: Reaction,
  settings: Settings,
): boolean {
  const { now, monotonic, random } = event;
  const switched = { type: "settings", settings, now, monotonic, random };
  let other: Step<unknown>;
  try {
    other = behavior.react(behavior.react(before, switched).state, event);
  } catch {
    // The rule forbids the very state that the node is in.
    return true;
  }
  return (
    other.effects.length !== step.effects.length ||
    other.effects.some((effect, i) => kindOf(effect) !== kindOf(step.effects[i]!))
  );
}

function kindOf({ type, params }: Effect): string {
  if (type === "send" || type === "broadcast") return params.message.type;
  if (type === "persist")
    return Object.entries(params)
      .map(([key, value]) => (typeof value === "object" ? key : `${key} ${JSON.stringify(value)}`))
      .join();
  return type === "log" ? params.name : type;
}

/** On one occasion so many nodes are asked in any case. Of the later ones, about as many for each time that the rule was missed. */
const ASKS = 60;

/** Asks nodes whether they miss a rule. That costs two steps, so it is seldom done on occasions on which the rule was never missed. */
export class MissingRules {
  private readonly answers = new Map<string, { asked: number; missed: number }>();

  /** Whether a rule was missed in a walk's last step. @param occasion what has just happened, in a word. */
  isMissed({ reaction, world }: Play, occasion: string, rng: Rng): boolean {
    const whole = reaction && withAllRules(world.settings);
    if (!whole) return false;
    const key = `${occasion} ${reaction.event.type}`;
    let known = this.answers.get(key);
    if (!known) this.answers.set(key, (known = { asked: 0, missed: 0 }));
    if (!rng.chance(Math.max(1 / 8, (ASKS * (known.missed + 1)) / (known.asked + 1)))) return false;
    known.asked++;
    const missed = differsUnder(reaction, whole);
    if (missed) known.missed++;
    return missed;
  }
}
