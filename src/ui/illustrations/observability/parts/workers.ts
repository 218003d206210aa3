/** Decides how the five workers look, and how they react to the evidence. */
import type { Shop } from "../../../../protocols/observability/evidence.ts";
import { useEnvironment, type Hue, type Mood } from "../../kit/index.ts";
import { causeIn } from "./cause.ts";

const LOOKS: Readonly<Record<string, number>> = { web: 3, cart: 5, db: 6, pay: 2, bank: 4 };

export const lookOf = (id: string): number => LOOKS[id] ?? 0;

const SPAN_HUES: Readonly<Record<string, Hue>> = { web: "blue", cart: "green", pay: "purple" };

/** Returns the color that matches a span's ID with its children's parent IDs. A span without children is gray. */
export const spanHueOf = (id: string): Hue => SPAN_HUES[id] ?? "gray";

export interface Reaction {
  readonly mood: Mood;
  readonly says?: string;
  /** A verdict puts the worker in the spotlight. */
  readonly verdict?: string;
}

/** Returns a function that gives each worker's reaction. No one confesses before being accused. */
export function useReactions(facts: Shop): (id: string) => Reaction {
  const { nodeOf, isCut } = useEnvironment();
  const { evidence, services, isLab, buggy, rolledBack } = facts;
  const isAlerting = !isLab && nodeOf("ops")?.stateName === "alerting";
  const accused = causeIn(facts) ?? (evidence.type === "timelines" ? rolledBack : null);
  const errors = evidence.type === "counts" && evidence.counter === "errors" ? evidence.counts : [];
  return (id) => {
    if (id === accused) {
      if (evidence.type === "timelines" && !evidence.timelines[0]?.id)
        return { mood: "neutral", says: "Prove it!" };
      if (id === buggy) return { mood: "worried", says: "Okay, it was me.", verdict: "Caught!" };
      return id === rolledBack
        ? { mood: "sad", says: "I’m innocent!" }
        : { mood: "sad", says: "I was framed!", verdict: "Blamed!" };
    }
    if (errors[services.findIndex((one) => one.id === id)]) return { mood: "worried" };
    if (facts.activities?.[id] === "waiting") return { mood: "waiting" };
    if (isAlerting) return { mood: "neutral" };
    if (id === "web" && !isLab && isCut("c1", id))
      return { mood: "happy", says: "No complaints today!" };
    return { mood: "happy" };
  };
}

/** The learner's look while on call, which sets them apart from the collector. */
export const YOUR_LOOK = 1;
