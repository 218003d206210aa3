/** Collects the facts for the pictures of the store: its shoppers, breakers, attempts, and queue. */
import {
  contextOf,
  defineChecks,
  figureMetric,
  MILLISECOND,
  ruleOn,
  SECOND,
  slidingWindow,
  totalsAt,
  withSample,
  type Illustration,
  type Micros,
  type NodeId,
  type QueueContext,
  type Request,
  type Response,
  type SlidingWindow,
  type VisualMetric,
  type World,
} from "#sdk";
import { callerConfig } from "./nodes.ts";
import { NO_RESULTS, withResult, type Results } from "./results.ts";
import { callersIn, serverIn } from "./selectors.ts";
import { speedOf } from "./server.ts";
import {
  mostAttempts,
  BREAKER,
  loadIn,
  REJECTED,
  RETRY_BUDGET,
  type CallerConfig,
  type CallerContext,
} from "./state.ts";
import type { logEvents } from "./text.ts";

type Flow = "first" | "retries" | "served";

interface Ending {
  /** A client's requests are numbered in the order that they end. */
  readonly serial: number;
  readonly at: Micros;
  readonly isOk: boolean;
  /** Whether the breaker made it fail fast. */
  readonly isRejected: boolean;
}

export interface Client {
  readonly id: NodeId;
  /** Its latest requests to end, oldest first. */
  readonly endings: readonly Ending[];
  readonly waiting: number;
  /** Whether one of the waiting requests has had an attempt fail. */
  readonly isRetrying: boolean;
  /** `closed`, `open`, or `halfOpen`, or null without a breaker. */
  readonly breaker: string | null;
  /** Whether each attempt that the breaker remembers succeeded. */
  readonly outcomes: readonly boolean[];
  /** When its unanswered attempts will time out. */
  readonly timeouts: readonly Micros[];
  readonly budget: number | null;
}

interface Notes {
  readonly endings: Readonly<Record<NodeId, readonly Ending[]>>;
  /** The first caller's latest request, and its attempts. */
  readonly request: string;
  readonly tries: readonly { readonly sent: Micros; readonly answered?: Micros }[];
  /** When the first caller's breaker last opened, and how many failures had tripped it. */
  readonly trip: { readonly at: Micros; readonly failures: number };
  /** The outcomes that the first caller's breaker remembers, or that it remembered when it opened. */
  readonly record: readonly boolean[];
  /** When the run's earliest requests were sent. */
  readonly starts: readonly Micros[];
  readonly results: Results;
  /** Whether shoppers have ever arrived by themselves. */
  readonly wasBusy: boolean;
  /** The second at which `past` begins. */
  readonly since: number;
  /** The queue's length at the start of each recent second, its peak in that second, and whether the server was slow or frozen. */
  readonly past: readonly {
    readonly length: number;
    readonly peak: number;
    readonly isSlow: boolean;
    readonly isFrozen: boolean;
  }[];
  /** When the server last reset its connections, and the tenth of a second in which each retry then arrived. */
  readonly herd: { readonly since: Micros; readonly slots: readonly number[] } | null;
  readonly flows: Readonly<Record<Flow, SlidingWindow>>;
}

export interface Store extends Pick<
  Notes,
  "tries" | "trip" | "since" | "past" | "herd" | "record" | "starts" | "results"
> {
  readonly config: CallerConfig;
  readonly clients: readonly Client[];
  /** Whether shoppers arrive by themselves, or did earlier in the run. */
  readonly isBusy: boolean;
  readonly queued: number;
  /** Whether each of the first queued attempts is a retry. */
  readonly queue: readonly boolean[];
  /** The same for each worker's attempt, or null for an idle worker. */
  readonly workers: readonly (boolean | null)[];
  readonly speed: number;
  /** The new requests as a fraction of the server's capacity, and the most retries that each one gets. */
  readonly load: number;
  readonly retries: number;
  /** The fraction of the first caller's requests that the network loses. */
  readonly loss: number;
  /** Per second, over the last four seconds. */
  readonly rates: Readonly<Record<Flow, number>>;
  /** The one thing to draw below the store, in a step that introduces it. */
  readonly focus?: "queue" | "traffic" | "budget" | "record" | "waits" | "reset";
}

const FIRST = "c1";
const MOST = { endings: 3, seconds: 33, queued: 400, slots: 7, retries: 20, starts: 9 };
const SLOT = 100 * MILLISECOND;

const serverOf = (world: World) => contextOf<QueueContext>(serverIn(world));
const hasTraffic = ({ settings }: World) => settings.parameters["workload"] !== "off";
const counted = ({ flows }: Notes, flow: Flow, time: Micros) => ({
  ...flows,
  [flow]: withSample(flows[flow], time),
});

function factsOf(notes: Notes, world: World): Store {
  const { endings, tries, trip, since, past, herd, flows, record, starts, results } = notes;
  const { settings } = world;
  const server = serverOf(world);
  const isBusy = notes.wasBusy || hasTraffic(world);
  const config = callersIn(world)[0]!.spec.config as CallerConfig;
  const clients = callersIn(world).map((node): Client => {
    const caller = contextOf<CallerContext>(node);
    return {
      id: node.spec.id,
      endings: (caller && endings[node.spec.id]) ?? [],
      waiting: caller?.calls.length ?? 0,
      isRetrying:
        caller?.calls.some(({ attempt, phase }) => attempt > 1 || phase === "waiting") ?? false,
      breaker: caller && ruleOn(settings, BREAKER) ? node.stateName : null,
      outcomes: caller?.outcomes ?? [],
      timeouts: node.timers.filter(({ id }) => id.startsWith("timeout.")).map(({ time }) => time),
      budget: caller && ruleOn(settings, RETRY_BUDGET) ? caller.budget : null,
    };
  });
  const rate = (flow: Flow) => Math.round(totalsAt(flows[flow], world.time).perSecond ?? 0);
  return {
    tries,
    trip,
    since,
    past,
    record,
    starts,
    results,
    herd: isBusy ? null : herd,
    config,
    isBusy,
    clients: clients.filter((one, i) => isBusy || i === 0 || one.waiting + one.endings.length > 0),
    queued: server?.queue.length ?? 0,
    queue: server?.queue.slice(0, MOST.queued).map(({ attempt }) => attempt > 1) ?? [],
    workers: Array.from({ length: config.workers }, (_, i) => {
      const job = server?.served[i];
      return job ? job.attempt > 1 : null;
    }),
    speed: speedOf(settings),
    load: loadIn(settings.parameters),
    retries: mostAttempts(settings.parameters) - 1,
    loss: world.network.link(world.node(FIRST).index, serverIn(world).index)?.conditions.loss ?? 0,
    rates: { first: rate("first"), retries: rate("retries"), served: rate("served") },
  };
}

export const store = defineChecks<typeof logEvents, Request | Response>().defineMetric<Notes>({
  id: "store",
  current: true,
  start() {
    const empty = slidingWindow(4 * SECOND);
    return {
      endings: {},
      request: "",
      tries: [],
      trip: { at: 0, failures: 0 },
      record: [],
      starts: [],
      results: NO_RESULTS,
      wasBusy: false,
      since: 0,
      past: [],
      herd: null,
      flows: { first: empty, retries: empty, served: empty },
    };
  },
  on: {
    send: {
      Request(before, { id, attempt }, { node, time: sent }) {
        const notes = {
          ...before,
          flows: counted(before, attempt > 1 ? "retries" : "first", sent),
          starts:
            attempt === 1 && before.starts.length < MOST.starts
              ? [...before.starts, sent]
              : before.starts,
        };
        if (node !== FIRST) return notes;
        if (attempt === 1) return { ...notes, request: id, tries: [{ sent }] };
        return id === notes.request ? { ...notes, tries: [...notes.tries, { sent }] } : notes;
      },
    },
    deliver: {
      Response(notes, { id, attempt }, { time: answered }) {
        if (id !== notes.request) return notes;
        const tries = notes.tries.map((one, i) => (i === attempt - 1 ? { answered, ...one } : one));
        return { ...notes, tries };
      },
      Request(notes, { attempt }, { time }) {
        const { herd } = notes;
        if (!herd || attempt === 1 || herd.slots.length >= MOST.retries) return notes;
        const slot = Math.max(1, Math.round((time - herd.since) / SLOT));
        return slot > MOST.slots
          ? notes
          : { ...notes, herd: { ...herd, slots: [...herd.slots, slot] } };
      },
    },
    return(notes, { node, time: at, data }) {
      const isOk = data.outcome === "ok";
      const isRejected = data.data?.["reason"] === REJECTED;
      const serial = (notes.endings[node]?.at(-1)?.serial ?? 0) + 1;
      const own = [...(notes.endings[node] ?? []), { serial, at, isOk, isRejected }].slice(
        -MOST.endings,
      );
      const flows = isOk ? counted(notes, "served", at) : notes.flows;
      const results = withResult(notes.results, isOk, data.began, at);
      return { ...notes, flows, results, endings: { ...notes.endings, [node]: own } };
    },
    log: {
      opened(notes, { failures }, { node, time: at }) {
        if (node !== FIRST) return notes;
        // The breaker clears its outcomes as it opens, so the last one follows from the number of failures.
        const kept = notes.record.slice(1 - callerConfig.window);
        const isOk = kept.filter((one) => !one).length === failures;
        return { ...notes, trip: { at, failures }, record: [...kept, isOk] };
      },
      "still-failing": (notes, _, { node, time: at }) =>
        node === FIRST ? { ...notes, trip: { ...notes.trip, at } } : notes,
      reset: (notes, _, { time }) =>
        notes.herd && time - notes.herd.since <= SLOT
          ? notes
          : { ...notes, herd: { since: time, slots: [] } },
    },
  },
  step(before, _, world) {
    const caller = world.node(FIRST);
    const record =
      caller.stateName === "closed" ? contextOf<CallerContext>(caller)?.outcomes : null;
    const notes = record && record !== before.record ? { ...before, record } : before;
    const second = Math.floor(world.time / SECOND);
    const length = serverOf(world)?.queue.length ?? 0;
    if (second < notes.since + notes.past.length) {
      const last = notes.past.at(-1)!;
      return length > last.peak
        ? { ...notes, past: notes.past.with(-1, { ...last, peak: length }) }
        : notes;
    }
    const now = {
      length,
      peak: length,
      isSlow: speedOf(world.settings) < 1,
      isFrozen: serverIn(world).status === "paused",
    };
    const since = Math.max(0, second + 1 - MOST.seconds);
    const kept = notes.past.slice(since - notes.since);
    const past = Array.from({ length: second + 1 - since }, (__, i) => kept[i] ?? now);
    return { ...notes, since, past, wasBusy: notes.wasBusy || (second > 0 && hasTraffic(world)) };
  },
  read: () => [],
  figure: (notes, world): Illustration<Store> => ({
    type: "illustration",
    name: "circuit-breaker/store",
    title: "The big sale",
    facts: factsOf(notes, world),
  }),
});

const storeWith = (id: string, focus: NonNullable<Store["focus"]>): VisualMetric<Notes> => ({
  ...store,
  id,
  figure: (notes, world): Illustration<Store> => ({
    type: "illustration",
    name: "circuit-breaker/store",
    title: "The big sale",
    facts: { ...factsOf(notes, world), focus },
  }),
});

/** Draws the store with only the chart of its queue. */
export const slowdown = storeWith("slowdown", "queue");

/** Draws the store with the charts of its queue and its traffic. */
export const traffic = storeWith("traffic", "traffic");

/** Draws the store with the attempts that a restart ends. */
export const restart = storeWith("restart", "reset");

/** Draws only the retries that follow a restart. */
export const herd: VisualMetric<Notes> = {
  ...store,
  id: "herd",
  figure: (notes, world): Illustration<Store> => ({
    type: "illustration",
    name: "circuit-breaker/herd",
    title: "When the retries arrive",
    facts: factsOf(notes, world),
  }),
};

/** Draws a storm as a feedback loop. */
export const loop: VisualMetric<Notes> = {
  ...store,
  id: "loop",
  figure: (notes, world): Illustration<Store> => ({
    type: "illustration",
    name: "circuit-breaker/loop",
    title: "The storm feeds itself",
    facts: factsOf(notes, world),
  }),
};

/** A close-up has room for one shopper. It shows one who is waiting during a trial, or instead of a success at an open breaker. */
function withoutOldEndings(client: Client): Client {
  const { breaker, waiting, endings } = client;
  const isOld = breaker === "halfOpen" || (breaker === "open" && endings.at(-1)?.isOk);
  return isOld && waiting > 0 ? { ...client, endings: [] } : client;
}

const closeUp = (id: string, extra: Pick<Store, "focus"> = {}): VisualMetric<Notes> => ({
  ...store,
  id,
  figure(notes, world): Illustration<Store> {
    const facts = factsOf(notes, world);
    return {
      type: "illustration",
      name: "circuit-breaker/store",
      title: "c1, one of three clients",
      facts: { ...facts, ...extra, clients: facts.clients.slice(0, 1).map(withoutOldEndings) },
    };
  },
});

/** These draw only the first client, which leaves room to compare two runs or to explain one idea. */
export const storefronts = [
  closeUp("storefront"),
  closeUp("coins", { focus: "budget" }),
  closeUp("tally", { focus: "record" }),
  closeUp("fail-fast", { focus: "waits" }),
];

/** The most attempts that a request makes, and the load from first attempts in percent. */
export interface WorstCase {
  readonly attempts: number;
  readonly load: number;
}

export const worstCase = figureMetric("worst-case", ({ settings }): Illustration<WorstCase> => ({
  type: "illustration",
  name: "circuit-breaker/worst",
  title: "How much work reaches s1?",
  facts: {
    attempts: mostAttempts(settings.parameters),
    load: Math.round(100 * loadIn(settings.parameters)),
  },
}));

export const cascade = figureMetric("cascade", (): Illustration<null> => ({
  type: "illustration",
  name: "circuit-breaker/cascade",
  title: "What if c1 had only six workers?",
  facts: null,
}));

export const bulkhead = figureMetric("bulkhead", (): Illustration<null> => ({
  type: "illustration",
  name: "circuit-breaker/bulkhead",
  title: "What if c1 had only six workers?",
  facts: null,
}));
