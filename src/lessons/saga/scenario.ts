/** Two travelers, each with an orchestrator, book trips at several independent services. */
import {
  defineClient,
  lesson,
  MILLISECOND,
  definePresets,
  SECOND,
  uniformMs,
  DEFAULT_FAULTS,
  assuming,
  clientsServed,
  disksSurvive,
  linkFault,
  numberOf,
  listOf,
  type Choices,
  type ClientConfig,
  type LessonVariant,
  type NodeSpec,
} from "#sdk";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, rules, SERVICES } from "../../protocols/saga/text.ts";
import { presetTexts } from "./text.ts";
import { lab } from "./lab.ts";
import { ORCHESTRATOR, SERVICE } from "../../protocols/saga/messages.ts";
import { funnel } from "../../protocols/saga/funnel.ts";
import { examples, race, semanticLock, twoPhase } from "../../protocols/saga/diagrams.ts";
import { lostUpdate } from "../../protocols/saga/lost-update.ts";
import { guestBook, labTrips, loggedTrip, trip } from "../../protocols/saga/trip.ts";
import { sequence, stranded, tally } from "../../protocols/saga/metrics.ts";
import { orchestrator } from "../../protocols/saga/orchestrator.ts";
import { invariants, sagaFault } from "../../protocols/saga/invariants.ts";
import { service, type ServiceConfig } from "../../protocols/saga/service.ts";
import { legend, renderers } from "../../protocols/saga/view.ts";

interface TravelerConfig extends ClientConfig {
  readonly own: string;
}

const traveler = defineClient<TravelerConfig, object>({
  initialState: () => ({}),
  servers: ({ own }) => [own],
  nextOperation: () => ({ f: "book" }),
});

const travelerConfig: ClientConfig = {
  servers: ORCHESTRATOR,
  thinkLow: 300 * MILLISECOND,
  thinkHigh: 1_200 * MILLISECOND,
  attempt: 3 * SECOND,
  timeout: 8 * SECOND,
  retry: 200 * MILLISECOND,
};

function variant({ steps = "3", seats = "plenty" }: Choices) {
  const ids = SERVICES.slice(0, numberOf(steps));
  const services = ids.map((id, i): NodeSpec => {
    const config: ServiceConfig = {
      step: i + 1,
      places: i === 0 && seats !== "plenty" ? numberOf(seats) : null,
    };
    return { id, kind: SERVICE, behavior: service, config };
  });
  const travelers = ["A", "B"].flatMap((letter, i): NodeSpec[] => {
    const own = `o${i + 1}`;
    return [
      { id: own, kind: ORCHESTRATOR, behavior: orchestrator, config: letter },
      { id: `c${i + 1}`, kind: "client", behavior: traveler, config: { ...travelerConfig, own } },
    ];
  });
  // A phone has room for three services in a row.
  const rows = Math.ceil(ids.length / 3);
  return {
    nodes: [...travelers, ...services],
    portrait: {
      c1: { x: 0.1, y: 0.08 },
      c2: { x: 0.62, y: 0.08 },
      o1: { x: 0.25, y: 0.38 },
      o2: { x: 0.75, y: 0.38 },
      ...Object.fromEntries(
        ids.map((id, i) => [
          id,
          { x: 0.16 + 0.34 * (i % 3), y: 0.9 - 0.17 * (rows - 1 - Math.floor(i / 3)) },
        ]),
      ),
    },
    layout: {
      c1: { x: 0.07, y: 0.26 },
      o1: { x: 0.36, y: 0.2 },
      o2: { x: 0.64, y: 0.2 },
      c2: { x: 0.93, y: 0.26 },
      ...Object.fromEntries(
        ids.map((id, i) => [
          id,
          { x: (i + 0.5) / ids.length, y: ids.length > 5 ? 0.6 + 0.2 * (i % 2) : 0.76 },
        ]),
      ),
    },
  } satisfies LessonVariant;
}

const serves = ({ id, kind }: NodeSpec, other: NodeSpec): boolean =>
  kind === ORCHESTRATOR &&
  (other.kind === SERVICE ||
    (other.kind === "client" && (other.config as TravelerConfig).own === id));

const progress = clientsServed({
  within: travelerConfig.timeout + SECOND,
  // A trip that fails and is compensated is a valid result.
  served: ({ outcome }) => outcome !== "unknown",
  blockedBy(world, id) {
    const { own } = world.node(id).spec.config as TravelerConfig;
    // The longest saga books and cancels every step. It has to fit between the client's first retry and its timeout.
    const messages = 4 * numberOf(world.settings.parameters["steps"]) + 2;
    const limits = { maxDelay: Math.floor(4_800 / messages) * MILLISECOND };
    return sagaFault(world, [own], limits) ?? linkFault(world, id, own, limits);
  },
});

const QUIET = ["set workload off", "set failures 0", "latency all 100ms"];

export const scenario = lesson({
  id: "saga",
  emblems: {
    orchestrator: "luggage",
    flight: "airplane-departure",
    hotel: "hotel",
    car: "minibus",
    tour: "world-map",
    show: "drum",
  },
  ...variant({}),
  variant,
  names: {
    c1: "Alice",
    c2: "Bob",
    o1: "Agent A",
    o2: "Agent B",
    ...Object.fromEntries(SERVICES.map((id) => [id, id[0]!.toUpperCase() + id.slice(1)])),
  },
  childNames: {
    c1: "Mia",
    c2: "Ben",
    o1: "Tess",
    o2: "Finn",
    flight: "Airline",
    A1: "Mia",
    B1: "Ben",
    completed: "all set",
    "Saga log": "Notebook",
    failed: "no trip",
    refused: "can’t go",
    compensate: "canceling",
    "Steps (T) and compensations (C)": "Booking and undoing",
    ...Object.fromEntries(
      ["seat", "room", ...SERVICES.slice(2)].flatMap((booking, i) => [
        [`T${i + 1}`, booking],
        [`C${i + 1}`, "undo"],
      ]),
    ),
    Compensate: "Canceling",
    "Refunded.": "Oh well.",
    "Undo Airline": "Undo seat",
    "Undo Hotel": "Undo room",
    "A repeat!": "You again?",
    "left behind": "wasted",
    "bookings left behind": "wasted bookings",
  },
  links: (a, b) => (serves(a, b) || serves(b, a) ? { latency: uniformMs(80, 120) } : null),
  parameters,
  board: { figure: "sequence", side: "below" },
  childFaces: { girl: ["Tess"], boy: ["Finn"] },
  lab,
  rules,
  faults: { ...DEFAULT_FAULTS, stall: true },
  validateSettings: ({ parameters: { steps, "sold-out": soldOut } }) =>
    SERVICES.indexOf(soldOut!) >= numberOf(steps)
      ? `A trip of ${steps} steps has no ${soldOut}; choose ${listOf(SERVICES.slice(0, numberOf(steps)), "or")}`
      : null,
  monitors: [...invariants, assuming(progress, disksSurvive)],
  metrics: [
    tally,
    stranded,
    sequence,
    trip,
    loggedTrip,
    guestBook,
    labTrips,
    funnel,
    race,
    ...examples,
    twoPhase,
    lostUpdate,
    semanticLock,
  ],
  dashboard: ["sequence", "tally"],
  operations: [{ f: "book", label: "book a trip", arguments: [] }],
  renderers,
  legend,
  presets: definePresets(presetTexts, {
    "no-cars": ({ settings }) => (settings.parameters["steps"] === "2" ? [] : ["set sold-out car"]),
    "last-seat": [
      ...QUIET,
      ...["set seats 1", "set sold-out car", "at 1s client c1 book", "at 1.3s client c2 book"],
    ],
    "five-steps": ["set steps 5", "set failures 1"],
  }),
  recovery: 6 * SECOND,
  violations: {
    "all-or-compensated": ["A trip was left half done", "A trip was left half done!"],
    "at-most-once": ["Duplicate booking", "Something got booked again!"],
    isolation: ["Dirty read of an unfinished trip", "Someone was turned away for nothing!"],
  },
  counterexamples,
});
