/** Collects the facts for the picture of the valley: tonight's captured messengers, and who marched at dawn. */
import { defineChecks, meanDelay, type Illustration, type Micros, type NodeId } from "#sdk";
import type { Letter } from "./machine.ts";
import { atDawn, BEFORE_DAWN, type Dawn } from "./outcome.ts";
import { dawnOf, duskOf, nightAt } from "./schedule.ts";
import type { logEvents } from "./text.ts";

export interface Capture {
  /** The message's number: 0 is the plan, and the rest are acknowledgments. */
  readonly number: number;
  /** Whether the messenger got through, only to find that the general had crashed. */
  readonly isUnread: boolean;
}

interface Tonight extends Dawn {
  readonly night: number;
  readonly captures: readonly Capture[];
  /** The number of the message that each messenger delivered. */
  readonly arrivals: readonly number[];
  /** The travel times of the plan and the first ack, once each has left. */
  readonly departed: readonly Micros[];
  /** The generals who attacked at dawn, or null until then. */
  readonly attackers: readonly NodeId[] | null;
}

export interface Valley extends Omit<Tonight, "first" | "departed"> {
  readonly generals: readonly NodeId[];
  /** How many messengers carry each message. */
  readonly copies: number;
  /** How many acknowledgments follow the plan. */
  readonly acks: number;
  readonly dusk: Micros;
  readonly dawn: Micros;
  /** The travel times of the plan and the first ack, if the picture has a timetable. */
  readonly trips?: readonly [plan: Micros, ack: Micros];
}

const arrive = (state: Tonight, { night, number }: Letter): Tonight =>
  night === state.night ? { ...state, arrivals: [...state.arrivals, number] } : state;

const valleyMetric = (id: string, hasTimetable: boolean) =>
  defineChecks<typeof logEvents, Letter>().defineMetric<Tonight>({
    id,
    start: () => ({
      ...BEFORE_DAWN,
      night: 1,
      captures: [],
      arrivals: [],
      departed: [],
      attackers: null,
    }),
    on: {
      deliver: { Plan: arrive, Confirmation: arrive },
      drop(state, { data }) {
        const { night, number } = data.message as Letter;
        if (night !== state.night) return state;
        const isUnread = data.reason === "crashed";
        return { ...state, captures: [...state.captures, { number, isUnread }] };
      },
      log: {
        planned: (state, { night }, _, world) => ({
          ...state,
          night,
          captures: [],
          arrivals: [],
          departed: [meanDelay(world, "g1", "g2")],
          attackers: null,
        }),
        received: (state, _, __, world) =>
          state.departed.length === 1
            ? { ...state, departed: [...state.departed, meanDelay(world, "g2", "g1")] }
            : state,
        ...atDawn<Tonight, never>((state, { night, attackers }) => ({
          ...state,
          night,
          attackers,
          ...(night !== state.night && { captures: [], arrivals: [] }),
        })),
      },
    },
    // A night normally begins with the plan, but it also begins while the first general is down.
    step(state, _, { nodes, time, settings }) {
      const night = nightAt(time, settings);
      const hasBegun = night > state.night && time >= duskOf(night, settings);
      return hasBegun && nodes[0]!.status === "crashed"
        ? { ...state, night, captures: [], arrivals: [], attackers: null }
        : hasTimetable
          ? { ...state }
          : state;
    },
    read: () => [],
    figure: ({ night, captures, arrivals, departed, attackers }, world): Illustration<Valley> => ({
      type: "illustration",
      name: "two-generals/valley",
      title: "It takes both armies",
      facts: {
        night,
        captures,
        arrivals,
        attackers,
        generals: world.nodes.map(({ spec }) => spec.id),
        copies: Number(world.settings.parameters["copies"]),
        acks: Number(world.settings.parameters["confirmations"]),
        dusk: duskOf(night, world.settings),
        dawn: dawnOf(night, world.settings),
        ...(hasTimetable && {
          trips: [
            departed[0] ?? meanDelay(world, "g1", "g2"),
            departed[1] ?? meanDelay(world, "g2", "g1"),
          ],
        }),
      },
    }),
  });

export const valley = valleyMetric("valley", false);

/** Adds a timetable, which is redrawn after every step because the learner can change a latency. */
export const timetable = valleyMetric("timetable", true);
