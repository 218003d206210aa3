/**
 * A party needs a room, a cake, and a band on the same day, and each is in a different database. A second client
 * shows what the locks do to other requests.
 */
import {
  availability,
  nodeGroup,
  lesson,
  MILLISECOND,
  definePresets,
  SECOND,
  serviceLinks,
  DEFAULT_FAULTS,
  numberOf,
  type NodeId,
  type NodeSpec,
  type Position,
  type World,
  type Choices,
  type LessonVariant,
} from "#sdk";
import {
  bookingClient,
  type BookingClientConfig,
} from "../../protocols/two-phase-commit/client.ts";
import type { CoordinatorConfig } from "../../protocols/two-phase-commit/coordinator-state.ts";
import { coordinator } from "../../protocols/two-phase-commit/coordinator.ts";
import { atomicCommitment } from "../../protocols/two-phase-commit/invariants.ts";
import {
  bookingOperations,
  childNames,
  EMBLEMS,
  GOODS,
  names,
  participantArc,
} from "../../protocols/two-phase-commit/topology.ts";
import {
  blocking,
  locks,
  messagesPerCommit,
  mixedOutcomes,
} from "../../protocols/two-phase-commit/metrics.ts";
import type { ParticipantConfig } from "../../protocols/two-phase-commit/participant-state.ts";
import { participant } from "../../protocols/two-phase-commit/participant.ts";
import { bookingsServed } from "../../protocols/two-phase-commit/progress.ts";
import { participantsOf } from "../../protocols/two-phase-commit/selectors.ts";
import { examples, labStreet, street, twoWorlds } from "../../protocols/two-phase-commit/street.ts";
import { lockTimes, rounds } from "../../protocols/two-phase-commit/timeline.ts";
import { commitLegend, commitRenderers } from "../../protocols/two-phase-commit/view.ts";
import { waiting } from "../../protocols/two-phase-commit/waiting.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, presetTexts, rules } from "./text.ts";
import { bookingFrom, PREPARED, type Booking } from "./presets.ts";
import { withPictures } from "../../protocols/two-phase-commit/pictures.ts";
import { lab } from "./lab.ts";

const DAYS = ["mon", "tue", "wed"];

function participantConfig(good: string): ParticipantConfig {
  return {
    good,
    places: Object.fromEntries(DAYS.map((day) => [day, 6])),
    free: Object.fromEntries(DAYS.map((day) => [day, 4])),
    decisionTimeout: 1_000 * MILLISECOND,
    ask: 800 * MILLISECOND,
  };
}

const client: BookingClientConfig = {
  servers: "coordinator",
  days: DAYS,
  reads: 0.35,
  bookings: 0.6,
  thinkLow: 500 * MILLISECOND,
  thinkHigh: 1_300 * MILLISECOND,
  attempt: 1_800 * MILLISECOND,
  timeout: 4 * SECOND,
  retry: 200 * MILLISECOND,
};

const THREE: Readonly<Record<NodeId, Position>> = {
  p1: { x: 0.14, y: 0.72 },
  p2: { x: 0.48, y: 0.84 },
  p3: { x: 0.82, y: 0.72 },
};

const PORTRAIT: Readonly<Record<NodeId, Position>> = {
  c1: { x: 0.12, y: 0.1 },
  tm: { x: 0.2, y: 0.5 },
  c2: { x: 0.12, y: 0.9 },
  p1: { x: 0.78, y: 0.12 },
  p2: { x: 0.78, y: 0.5 },
  p3: { x: 0.78, y: 0.88 },
};

function variant({ participants = "3", "vote-timeout": timeout = "1500" }: Choices) {
  const coordinatorConfig: CoordinatorConfig = {
    voteTimeout: numberOf(timeout) * MILLISECOND,
    resend: 600 * MILLISECOND,
  };
  const count = numberOf(participants);
  const layout = {
    tm: { x: 0.5, y: 0.17 },
    ...(count === 3 ? THREE : participantArc(count)),
    c1: { x: 0.14, y: 0.14 },
    c2: { x: 0.86, y: 0.14 },
  };
  return {
    nodes: [
      { id: "tm", kind: "coordinator", behavior: coordinator, config: coordinatorConfig },
      ...GOODS.slice(0, count).map((good, i): NodeSpec => ({
        id: `p${i + 1}`,
        kind: "participant",
        behavior: participant,
        config: participantConfig(good),
      })),
      ...nodeGroup(["c1", "c2"], { kind: "client", behavior: bookingClient, config: client }),
    ],
    layout,
    portrait: count === 3 ? PORTRAIT : layout,
    metrics: [
      blocking,
      availability("client", layout),
      messagesPerCommit,
      locks,
      mixedOutcomes,
      street,
      labStreet,
      twoWorlds,
      ...examples,
      rounds,
      lockTimes,
      waiting,
    ],
  } satisfies LessonVariant;
}

/** Creates a preset that starts a booking and injects faults at fixed points during it. */
function duringBooking(
  faults: (at: Booking["at"], world: World) => readonly string[],
): (world: World) => readonly string[] {
  return (world) => {
    const booking = bookingFrom(world);
    return booking ? [...booking.lines, ...faults(booking.at, world)] : [];
  };
}

/** Lets the decision reach only p1, and then crashes the coordinator. */
function notifyOnlyOne(at: Booking["at"], world: World): readonly string[] {
  const others = participantsOf(world).slice(1);
  return [
    ...others.map((id) => `${at(PREPARED)} cut tm>${id}`),
    `${at(710)} crash tm`,
    ...others.map((id) => `${at(720)} heal tm>${id}`),
  ];
}

const presets = definePresets(presetTexts, {
  "block-everyone": duringBooking((at) => [`${at(PREPARED)} crash tm`]),
  "one-is-told": duringBooking(notifyOnlyOne),
  "nap-after-voting": duringBooking((at) => [
    `${at(PREPARED)} crash p2`,
    `${at(PREPARED + 40)} restart p2`,
  ]),
  "nap-after-deciding": duringBooking((at, world) => [
    ...notifyOnlyOne(at, world),
    `${at(1_200)} restart tm`,
  ]),
  "same-day": () => ["client c1 book mon", "client c2 book mon"],
});

export const scenario = lesson({
  id: "two-phase-commit",
  emblems: { coordinator: "clipboard", ...EMBLEMS },
  ...variant({}),
  variant,
  names,
  childNames: {
    ...childNames,
    "decision?": "is it on?",
    "decision? ↑": "is it on? ↑",
    "after a timeout": "instead of waiting",
    "locks held": "locks closed",
    "How long is Monday locked?": "Give up or wait?",
    "wait when prepared": "keep your promise",
    "Wait when prepared": "Keep your promise",
  },
  links: serviceLinks([120_000, 200_000], [60_000, 90_000]),
  parameters,
  rules,
  validateSettings: ({ parameters: { participants, unwilling } }) =>
    numberOf(unwilling?.slice(1)) > numberOf(participants)
      ? `There is no ${unwilling} among ${participants} participants; choose p1 to p${participants}`
      : null,
  violations: {
    ac1: ["Split decision (not atomic)", "The party was on and off!"],
    ac2: ["A node reversed its decision", "Someone changed their mind!"],
    ac3: ["Committed without everyone’s yes", "Not every shop said yes!"],
    ac4: ["Aborted for no reason", "The party was called off for no reason!"],
    ac5: ["A node stayed undecided too long", "Someone was left wondering!"],
  },
  monitors: [...atomicCommitment, bookingsServed(client.timeout + SECOND)],
  faults: { ...DEFAULT_FAULTS, stall: true, loss: 0.1, duplication: 0.1, down: 2 },
  operations: bookingOperations,
  keys: DAYS,
  renderers: withPictures(commitRenderers),
  legend: commitLegend,
  presets,
  recovery: 8 * SECOND,
  childFaces: { girl: ["Penny"] },
  lab,
  counterexamples,
});
