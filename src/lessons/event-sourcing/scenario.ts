/** Two clients share a bank account. Commands go through a handler to the store, and reads go to a projection. */
import {
  afterMs,
  defineClient,
  drawAgain,
  lesson,
  MILLISECOND,
  pick,
  definePresets,
  SECOND,
  uniformMs,
  DEFAULT_FAULTS,
  clientsServed,
  groupFault,
  nodeSelectors,
  type Choices,
  type ClientConfig,
  type LessonVariant,
  type NodeSpec,
  type NodeId,
  type World,
} from "#sdk";
import { balanceOf, type AccountEvent } from "../../protocols/event-sourcing/account.ts";
import { insideStore } from "../../protocols/event-sourcing/inside-store.ts";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { parameters, rules } from "../../protocols/event-sourcing/text.ts";
import { presetTexts } from "./text.ts";
import { handler, type Handler } from "../../protocols/event-sourcing/handler.ts";
import { lab } from "./lab.ts";
import { HANDLER, QUEUE, STORE, VIEW } from "../../protocols/event-sourcing/messages.ts";
import { backlog } from "../../protocols/event-sourcing/backlog.ts";
import { branch } from "../../protocols/event-sourcing/branch.ts";
import { twoSums } from "../../protocols/event-sourcing/close-ups.ts";
import { balances, lag } from "../../protocols/event-sourcing/metrics.ts";
import { projection } from "../../protocols/event-sourcing/projection.ts";
import { invariants } from "../../protocols/event-sourcing/invariants.ts";
import { queue } from "../../protocols/event-sourcing/queue.ts";
import { store } from "../../protocols/event-sourcing/store.ts";
import { renderers } from "../../protocols/event-sourcing/view.ts";

const AMOUNTS = ["20", "60"];

interface CustomerConfig extends ClientConfig {
  /** The client's command handler. */
  readonly own: string;
  /** The operations that the client picks from. */
  readonly does: readonly string[];
}

const serverFor = (f: string, { own }: CustomerConfig): string => (f === "read" ? VIEW : own);

const customer = {
  ...defineClient<CustomerConfig, object>({
    initialState: () => ({}),
    nextOperation({ config }, random) {
      const f = pick(drawAgain(random, 1), config.does);
      return f === "read" ? { f } : { f, key: pick(drawAgain(random, 2), AMOUNTS) };
    },
    firstTarget: ({ config }, { f }) => serverFor(f, config),
    retryTarget: ({ target }) => target,
  }),
  servers: (f, { config }) => [serverFor(f, config as CustomerConfig)],
} satisfies NodeSpec["behavior"];

/** The account's events from before the run. */
const HISTORY = [100, -30, 10].map((amount, i): AccountEvent => ({
  version: i + 1,
  amount,
  client: "bank",
  op: i + 1,
}));

/** A read, as the checker's model of a bank names it. */
const BALANCE = { f: "balance", key: "account" };

const SERVERS: readonly NodeSpec[] = [
  { id: STORE, kind: STORE, behavior: store, disk: { log: HISTORY } },
  { id: QUEUE, kind: QUEUE, behavior: queue, disk: { events: HISTORY } },
  {
    id: VIEW,
    kind: VIEW,
    behavior: projection,
    disk: { balance: balanceOf(HISTORY), version: HISTORY.length, offset: HISTORY.length },
  },
];

function talksTo({ kind, config }: NodeSpec): readonly string[] {
  if (kind === "client") return [(config as CustomerConfig).own, VIEW];
  return kind === HANDLER ? [STORE, QUEUE] : kind === QUEUE ? [STORE, VIEW] : [];
}

/** Steady traffic makes one event per second: a command takes six 100 ms messages, and the client thinks for 400 ms. */
function variant({ traffic = "mixed" }: Choices) {
  const steady = traffic === "steady";
  const config: Omit<CustomerConfig, "own"> = {
    servers: HANDLER,
    does: steady ? ["deposit"] : ["deposit", "withdraw", "withdraw", "read"],
    thinkLow: 400 * MILLISECOND,
    thinkHigh: (steady ? 400 : 1_600) * MILLISECOND,
    attempt: 2 * SECOND,
    timeout: 5 * SECOND,
    retry: 200 * MILLISECOND,
  };
  const pairs = (steady ? [1] : [1, 2]).flatMap((i): NodeSpec[] => [
    { id: `c${i}`, kind: "client", behavior: customer, config: { ...config, own: `app${i}` } },
    { id: `app${i}`, kind: HANDLER, behavior: handler },
  ]);
  const latency = steady ? uniformMs(100, 100) : uniformMs(80, 120);
  return {
    nodes: [...pairs, ...SERVERS],
    links: (a, b) => (talksTo(a).includes(b.id) || talksTo(b).includes(a.id) ? { latency } : null),
    layout: {
      [STORE]: { x: 0.12, y: 0.1 },
      app1: { x: 0.48, y: 0.38 },
      c1: { x: 0.92, y: 0.2 },
      ...(!steady && { app2: { x: 0.42, y: 0.64 }, c2: { x: 0.74, y: 0.58 } }),
      [QUEUE]: { x: 0.12, y: 0.92 },
      [VIEW]: { x: 0.9, y: 0.92 },
    },
    portrait: {
      [STORE]: { x: 0.1, y: 0.06 },
      app1: { x: 0.3, y: 0.38 },
      c1: { x: 0.7, y: 0.38 },
      ...(!steady && { app2: { x: 0.3, y: 0.64 }, c2: { x: 0.7, y: 0.64 } }),
      [QUEUE]: { x: 0.1, y: 0.94 },
      [VIEW]: { x: 0.9, y: 0.94 },
    },
  } satisfies LessonVariant;
}

/** A handler waits 0.6 s for each answer from the store, and then starts over. */
const LIMITS = { maxDelay: 270 * MILLISECOND };
/** The client's timeout leaves time for one conflict, but not for two. */
const MAX_CONFLICTS = 1;

/** The expected version guarantees only that one of two competing commands succeeds, not which one. */
function conflictFault(world: World, id: NodeId): string | null {
  const { conflicts } = nodeSelectors<Handler>(HANDLER).getContext(world.node(id))!;
  const isLosing = world.node(id).stateName !== "idle" && conflicts > MAX_CONFLICTS;
  return isLosing ? `${id}’s command keeps conflicting with the other handler’s` : null;
}

const progress = clientsServed({
  within: 6 * SECOND,
  // A withdrawal that is refused for lack of money counts as service.
  served: ({ outcome, data }) => outcome === "ok" || data?.["answered"] === true,
  blockedBy(world, id) {
    const { own } = world.node(id).spec.config as CustomerConfig;
    // Commands need the handler and the store, and reads need the projection. Neither needs the queue.
    return groupFault(world, [id, own, STORE, VIEW], LIMITS) ?? conflictFault(world, own);
  },
});

export const scenario = lesson({
  id: "event-sourcing",
  emblems: { store: "ledger", view: "bar-chart", handler: "bank" },
  ...variant({}),
  variant,
  parameters,
  childFaces: { girl: ["Mom"], boy: ["Dad", "Chalkboard"] },
  lab,
  rules,
  faults: { ...DEFAULT_FAULTS, stall: true },
  monitors: [...invariants, progress],
  metrics: [
    lag,
    twoSums,
    balances,
    branch("fold", "What’s the balance?", { tellers: 1 }),
    branch("race", "Who gets the money?", { tellers: 2 }),
    branch("publishing", "Is the projection right?", { tellers: 1, showsQueue: true }),
    branch("jam", "What should the balance be?", {
      tellers: 1,
      dispute: { version: 4, cash: 20, balance: 60 },
    }),
    branch("cqrs", "One side for commands, and one for reads", {
      tellers: 1,
      showsQueue: true,
      showsSides: true,
    }),
    backlog,
    ...insideStore,
    branch("rich", "Goal: the projection says 160", { tellers: 1, showsQueue: true }),
    branch("duplicate", "Will the withdrawal count twice?", {
      tellers: 1,
      showsQueue: true,
      closeUp: "relay",
    }),
    branch("replay", "Is the money gone?", { tellers: 1, showsQueue: true, closeUp: "disk" }),
    branch("pile", "How far behind is the projection?", {
      tellers: 1,
      showsQueue: true,
      closeUp: "shop",
    }),
    branch("outbox", "Does the projection match the log?", {
      tellers: 1,
      showsQueue: true,
    }),
    branch("busy-day", "A busy day at the bank", {
      tellers: 2,
      showsQueue: true,
    }),
    branch("free-play", "The bank’s latest events", {
      tellers: 2,
      showsQueue: true,
      isLab: true,
    }),
  ],
  dashboard: ["sums", "lag"],
  operations: [
    { f: "deposit", label: "deposit", arguments: ["key"] },
    { f: "withdraw", label: "withdraw", arguments: ["key"] },
    { f: "read", label: "read the balance", arguments: [] },
  ],
  keys: AMOUNTS,
  object: {
    initially: [{ operation: BALANCE, value: balanceOf(HISTORY) }],
    asModeled: ({ f, key }) =>
      f === "read" ? BALANCE : { ...BALANCE, f, value: Number(key) || 0 },
  },
  renderers,
  names: {
    c1: "Alice",
    c2: "Bob",
    app1: "App 1",
    app2: "App 2",
    [STORE]: "Event store",
    [QUEUE]: "Queue",
    [VIEW]: "Projection",
  },
  childNames: {
    c1: "Mia",
    c2: "Ben",
    app1: "Mom",
    app2: "Dad",
    [STORE]: "Book",
    [QUEUE]: "Mailbox",
    [VIEW]: "Chalkboard",
    outbox: "tray",
    published: "mailed",
    "Two places, one write": "The magic book",
    "What’s the balance?": "How many coins?",
    "One side for commands, and one for reads": "Is the chalkboard right?",
    "Command side": "Asking for coins",
    "Query side": "Just looking",
    projection: "chalkboard",
    withdrawal: "note",
    stale: "old news",
    "saved as": "line",
    "v4 not published": "Note 4 not mailed",
    "up to": "last note:",
    "Adds up to": "Coins left",
    snapshot: "sticky note",
    "The bank’s latest events": "The family’s coins",
    "projection lag": "notes to read",
    "stale or wrong reads": "old or wrong totals",
    "Down for": "Asleep for",
    "one event": "one note",
    ack: "Got it!",
    Relay: "Mail truck",
    "Events waiting": "Notes waiting",
    Outbox: "Tray",
    events: "lines",
    "1 event": "1 line",
    load: "let’s see",
    "Lost: load": "Can’t look!",
    "Lost: ack": "Lost: answer",
    log: "book",
    conflict: "stop",
    "is down": "is asleep",
    Balance: "Coins",
    Withdrew: "Took",
    Deposited: "Put in",
    withdraw: "take",
    deposit: "put in",
    overdrawn: "too many",
    // The story calls the notes by their numbers.
    ...Object.fromEntries(Array.from({ length: 80 }, (_, i) => [`v${i + 1}`, String(i + 1)])),
  },
  legend: [],
  presets: definePresets(presetTexts, {
    "both-withdraw": [
      "set workload off",
      "at 1s client c1 withdraw 60",
      "at 1.05s client c2 withdraw 60",
    ],
    rebuild: (world) => [`crash ${VIEW}`, afterMs(world, 500, `restart ${VIEW} wiped`)],
    outage: [
      "set traffic steady",
      "set speed 1.5",
      `at 2s crash ${VIEW}`,
      `at 12s restart ${VIEW}`,
    ],
  }),
  recovery: 12 * SECOND,
  violations: {
    "projection-is-fold": ["The projection contradicted the log", "The chalkboard got it wrong!"],
    "no-lost-update": ["A stale write was saved", "Someone used an old count!"],
    "saved-is-published": ["The queue was missing an event", "A note went missing!"],
  },
  counterexamples,
});
