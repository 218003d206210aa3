/** Collects the facts for the picture of the valley: tonight's captured messengers, and who marched at dawn. */
import { defineChecks, type Illustration, type Micros, type NodeId } from "#sdk";
import type { Letter } from "./machine.ts";
import { atDawn, BEFORE_DAWN, type Dawn } from "./outcome.ts";
import { dawnOf, duskOf, nightAt } from "./schedule.ts";
import type { logEvents } from "./text.ts";

export interface Capture {
  /** The message's number: 0 is the plan, and the rest are acknowledgments. */
  readonly number: number;
  /** How far the messenger got, from 0 to 1. */
  readonly progress: number;
}

interface Tonight extends Dawn {
  readonly night: number;
  readonly captures: readonly Capture[];
  /** The generals who attacked at dawn, or null until then. */
  readonly attackers: readonly NodeId[] | null;
}

export interface Valley extends Omit<Tonight, "first"> {
  readonly generals: readonly NodeId[];
  readonly dusk: Micros;
  readonly dawn: Micros;
}

export const valley = defineChecks<typeof logEvents>().defineMetric<Tonight>({
  id: "valley",
  start: () => ({ ...BEFORE_DAWN, night: 1, captures: [], attackers: null }),
  on: {
    drop(state, { data }) {
      const { night, number } = data.message as Letter;
      if (night !== state.night) return state;
      return { ...state, captures: [...state.captures, { number, progress: data.at }] };
    },
    log: {
      planned: (state, { night }) => ({ ...state, night, captures: [], attackers: null }),
      ...atDawn<Tonight, never>((state, { night, attackers }) => ({
        ...state,
        night,
        attackers,
        ...(night !== state.night && { captures: [] }),
      })),
    },
  },
  // A night normally begins with the plan, but it also begins while the first general is down.
  step(state, _, { nodes, time, settings }) {
    const night = nightAt(time, settings);
    const hasBegun = night > state.night && time >= duskOf(night, settings);
    return hasBegun && nodes[0]!.status === "crashed"
      ? { ...state, night, captures: [], attackers: null }
      : state;
  },
  read: () => [],
  figure: ({ night, captures, attackers }, { nodes, settings }): Illustration<Valley> => ({
    type: "illustration",
    name: "two-generals/valley",
    title: "It takes both armies",
    facts: {
      night,
      captures,
      attackers,
      generals: nodes.map(({ spec }) => spec.id),
      dusk: duskOf(night, settings),
      dawn: dawnOf(night, settings),
    },
  }),
});
