/** The text that this protocol shows to learners. */
import {
  workloadParameter,
  integerRange,
  type LogEvents,
  type NodeId,
  type Parameter,
  type Rule,
} from "#sdk";

// What orchestrators and services tell. To a child, a travel agent phones around and keeps a notebook.

interface TripData {
  readonly trip: string;
}
interface StepData extends TripData {
  readonly service: NodeId;
}

const SAGAS = "Garcia-Molina and Salem 1987";
const SEATA = "Seata, service design for sagas";

export const logEvents = {
  begun: (n, { trip }: TripData) => ({
    eli5: `${n} starts to phone around for trip ${trip}.`,
    expert: `${n} begins saga ${trip} and sends its first step.`,
    source: SAGAS,
  }),
  completed: (n, { trip }: TripData) => ({
    eli5: `${n} has everything for trip ${trip}. Have a good journey!`,
    expert: `${n} ends saga ${trip}: all its steps have committed.`,
    source: SAGAS,
  }),
  failed: (n, { trip }: TripData) => ({
    eli5: `${n} says: “Sorry, trip ${trip} is off.”`,
    expert: `${n} ends saga ${trip} as failed, and tells the client.`,
    source: SAGAS,
    weight: "turn",
  }),
  "gave-up": (n, { trip, service }: StepData) => ({
    eli5: `${service} does not answer. ${n} gives up trip ${trip}.`,
    expert: `${n} gives up saga ${trip}: ${service} is silent. Whether it has booked is unknown.`,
    source: SAGAS,
    weight: "turn",
  }),
  resumed: (n, { trip, service }: StepData) => ({
    eli5: `${n} wakes up and reads its notebook: it was phoning ${service} about trip ${trip}.`,
    expert: `${n} finds saga ${trip} in its log, and repeats its last message to ${service}.`,
    source: SAGAS,
    weight: "turn",
  }),
  booked: (n, { trip }: TripData) => ({
    eli5: `${n} books a place for trip ${trip}.`,
    expert: `${n} commits its step of ${trip}. Everybody can see the booking from now on.`,
    source: SAGAS,
  }),
  refused: (n, { trip, holder }: TripData & { readonly holder: string | null }) => ({
    eli5: `${n} has no place for trip ${trip}.`,
    expert: `${n} refuses its step of ${trip}${holder === null ? "" : `: ${holder} holds the last place`}.`,
    source: SAGAS,
    weight: "turn",
  }),
  cancelled: (n, { trip }: TripData) => ({
    eli5: `${n} gives the place of trip ${trip} back.`,
    expert: `${n} commits the compensating transaction for ${trip}.`,
    source: SAGAS,
  }),
  "nothing-to-cancel": (n, { trip }: TripData) => ({
    eli5: `${n} has no place booked for trip ${trip}. It notes that the trip is off.`,
    expert: `${n} holds nothing for ${trip}. It records the cancellation and confirms it.`,
    source: SEATA,
  }),
  repeated: (n, { trip }: TripData) => ({
    eli5: `${n} has been asked about trip ${trip} before, and says the same again.`,
    expert: `${n} recognises the step of ${trip}, and only repeats its answer.`,
    source: SEATA,
  }),
  "too-late": (n, { trip }: TripData) => ({
    eli5: `${n} is asked to book trip ${trip}. But it knows that the trip is off.`,
    expert: `${n} ignores the step of ${trip}: its compensation came first.`,
    source: SEATA,
    weight: "turn",
  }),
} satisfies LogEvents;

/** What each promise is called, and what is said when it is broken. */
const source = "Garcia-Molina and Salem 1987";

export const invariantInfo = {
  allOrCompensated: {
    id: "all-or-compensated",
    title: "A saga completes, or all its steps are compensated",
    eli5: "In the end you have the whole trip, or nothing of it.",
    source,
  },
  atMostOnce: {
    id: "at-most-once",
    title: "No step takes effect twice",
    eli5: "You never get two hotel rooms for one trip.",
    source,
  },
  isolation: {
    id: "isolation",
    title: "Isolation: no trip is refused because of one that is then compensated",
    eli5: "Nobody is turned away because of a trip that never happens.",
    source,
  },
};

export const verdicts = {
  leftBooked: (trip: string, services: readonly string[]) => ({
    eli5: `Nobody looks after trip ${trip} any more, but a place is still booked at ${services.join(", ")}.`,
    expert: `Saga ${trip} is over, and leaves a booking at ${services.join(", ")} that nobody will use or cancel.`,
  }),
  incomplete: (trip: string, services: readonly string[]) => ({
    eli5: `Trip ${trip} is said to be ready, but nothing is booked at ${services.join(", ")}.`,
    expert: `Saga ${trip} has completed without a booking at ${services.join(", ")}.`,
  }),
  twice: (trip: string, service: string) => ({
    eli5: `${service} has booked two places for trip ${trip}.`,
    expert: `${service} has carried out its step of ${trip} twice.`,
  }),
  seen: (refused: string, holder: string, service: string) => ({
    eli5: `Trip ${refused} was turned away because of trip ${holder}, which is now off.`,
    expert: `${service} refused ${refused} because of a booking of ${holder}, which has now been compensated.`,
  }),
};

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: "compensate",
    label: "compensate",
    eli5: "If the trip is off, cancel everything that you have booked for it.",
    expert:
      "When a step fails, the orchestrator runs the compensations of the earlier steps, in reverse order. Off: it only reports the failure, and the earlier bookings stay.",
    source: SAGAS,
    realWorld:
      "It is the guarantee of the 1987 paper: either all transactions of a saga complete, or compensating transactions amend the partial execution.",
  },
  {
    id: "durable-orchestrator",
    label: "durable orchestrator",
    eli5: "Write down whom you are phoning, so that you can go on after a nap.",
    expert:
      "The orchestrator writes the saga’s state to disk before each message. Off: a crash makes it forget the saga, and nobody completes or compensates it.",
    source: SAGAS,
    realWorld:
      "Workflow engines such as Temporal are built around it: they persist the result of each step, and resume the workflow from there.",
  },
  {
    id: "idempotent-steps",
    label: "idempotent steps",
    eli5: "If you are asked twice about the same trip, do not book twice.",
    expert:
      "A service remembers its answer for each trip, and repeats it. Off: a step that is sent again, after a lost answer or a restart, books again.",
    source: SEATA,
    realWorld:
      "Temporal’s documentation recommends it, because the engine retries the steps of a workflow.",
  },
  {
    id: "remember-cancel",
    label: "remember cancellations",
    eli5: "If you hear that a trip is off, do not book it later, even if a late call asks you to.",
    expert:
      "A service ignores a step whose compensation it has seen. Off: a step that is overtaken by its compensation books a place that nobody cancels.",
    source: SEATA,
    realWorld:
      "Apache ServiceComb Saga had such a report (issue 346): a slow hotel booking timed out, its compensation ran first, and the booking stayed confirmed.",
  },
];

// What a learner may set, and what that does.

/** The services, in the order in which a trip books them. */
export const SERVICES = [
  "flight",
  "hotel",
  "car",
  "tour",
  "show",
  "train",
  "ferry",
  "dinner",
  "museum",
];

const plain = (...values: readonly string[]) => values.map((value) => ({ value, label: value }));

export const parameters: readonly Parameter[] = [
  {
    id: "failures",
    label: "Step failure rate",
    help: "How often a service refuses a booking, each by its own chance.",
    values: ["10", "1", "0"].map((value) => ({ value, label: `${value}%` })),
    range: { min: "0", max: "100", unit: "%" },
  },
  {
    id: "sold-out",
    label: "Sold out",
    help: "A service that refuses every booking.",
    values: [{ value: "nobody", label: "None" }, ...plain(...SERVICES)],
  },
  {
    id: "steps",
    label: "Steps",
    help: "How many services a trip needs.",
    atStart: true,
    values: plain("3", "5"),
    range: integerRange(2, 9),
  },
  {
    id: "seats",
    label: "Seats on the flight",
    help: "With one seat, a trip that holds it keeps all others out.",
    atStart: true,
    values: [
      { value: "plenty", label: "Plenty" },
      { value: "1", label: "1" },
    ],
    range: integerRange(1, 100),
  },
  workloadParameter,
];
