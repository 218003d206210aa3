/** Collects the facts for the picture of the queue, its workers, and the fans at the theater's door. */
import {
  defineChecks,
  nodeSelectors,
  ruleOn,
  type Illustration,
  type Micros,
  type NodeId,
  type World,
} from "#sdk";
import { jobInk, jobName, POISON_INK } from "./job-name.ts";
import type { Job, QueueMessage } from "./messages.ts";
import type { ProducerContext } from "./producer.ts";
import { brokerIn, deadOf, isStillLive, PRODUCER, queueOf, WORKER } from "./selectors.ts";
import {
  ACK_AFTER_WORK,
  BACKPRESSURE,
  capacityOf,
  DEAD_LETTER,
  KEEP_ACCEPTED,
  visibilityOf,
} from "./state.ts";
import type { logEvents } from "./text.ts";
import type { WorkerContext } from "./worker.ts";

export interface Parcel {
  readonly name: string;
  /** The value whose color marks the job. */
  readonly ink: string;
  readonly isPoison: boolean;
}

export interface DeadLetter extends Parcel {
  readonly tries: number;
}

export interface Queued extends DeadLetter {
  readonly id: number;
  /** When its visibility timeout expires, or null if it's ready. */
  readonly visibleAt: Micros | null;
}

export interface Desk {
  readonly id: NodeId;
  /** The job that the worker has, or had last. */
  readonly job: Parcel | null;
  readonly work: "idle" | "busy" | "stuck" | "sent" | "dropped";
  /** Whether the ack for the job that it finished last was lost. */
  readonly isAckLost: boolean;
}

export interface Fan {
  readonly job: string;
  readonly name: string;
  readonly tickets: number;
  readonly state: "waiting" | "rejected" | "dead" | "lost" | "inside";
  /** Whether someone who ordered later from the same website got in while this fan is still outside. */
  readonly isOvertaken: boolean;
}

export interface Mailroom {
  readonly broker: NodeId;
  readonly producers: readonly NodeId[];
  readonly queue: readonly Queued[];
  readonly capacity: number;
  readonly visibility: Micros;
  /** Whether the broker keeps a job until a worker acknowledges it. */
  readonly waitsForAck: boolean;
  readonly isOutOfMemory: boolean;
  /** The latest dead letters, or null if the picture has no dead-letter queue. */
  readonly dead: readonly DeadLetter[] | null;
  readonly desks: readonly Desk[];
  /** The latest fans. Those who are inside come in the order of their tickets. */
  readonly fans: readonly Fan[];
  readonly admitted: number;
  /** The latest job that the broker stored. */
  readonly lastStored: string | null;
  readonly isLab: boolean;
  /** Whether the scene is about timing, and so shows its countdowns. */
  readonly hasTimers: boolean;
}

interface History {
  readonly orders: readonly { readonly job: string; readonly tickets: number }[];
  readonly last: Readonly<
    Record<
      NodeId,
      { readonly job: Job; readonly isSent: boolean; readonly isAckLost?: boolean } | null
    >
  >;
  readonly admitted: number;
  readonly lastStored: string | null;
  readonly isOutOfMemory: boolean;
  readonly hasRejected: boolean;
}

const [MAX_FANS, MAX_DESKS, MAX_DEAD] = [60, 3, 2];
/** The lab shows this many of the fans who got in, and of the fans whose jobs were lost or set aside. */
const LAB_FANS = 3;
/** In the lab, a fan whose job was lost or set aside leaves after about this many newer orders. */
const LAB_ORDERS = 48;

const { defineMetric } = defineChecks<typeof logEvents, QueueMessage>();
const workers = nodeSelectors<WorkerContext>(WORKER);
const producers = nodeSelectors<ProducerContext>(PRODUCER);

const parcelOf = ({ id, poison }: Job): Parcel => ({
  name: jobName(id),
  ink: poison ? POISON_INK : jobInk(id),
  isPoison: poison,
});

function isLater(job: string, other: string): boolean {
  const [site, number] = job.split(".");
  const [otherSite, otherNumber] = other.split(".");
  return site === otherSite && Number(number) > Number(otherNumber);
}

function stateOf(job: string, world: World): Fan["state"] {
  if (queueOf(world).some(({ body }) => body.id === job)) return "waiting";
  if (deadOf(world).some(({ body }) => body.id === job)) return "dead";
  const isRejected = world.nodes.some((node) => {
    const producer = producers.getContext(node);
    return producer?.job?.id === job && producer.refusals > 0;
  });
  if (isRejected) return "rejected";
  return isStillLive(job, world) ? "waiting" : "lost";
}

/** Remembers each worker's current job, so that its desk can show the job after a crash. */
function lastAfter(last: History["last"], world: World): History["last"] {
  return Object.fromEntries(
    workers.all(world).map((node) => {
      const old = last[node.spec.id] ?? null;
      const job = workers.getContext(node)?.tasks[0]?.body;
      const isKept = node.status === "crashed" || old?.isSent;
      return [node.spec.id, job ? { job, isSent: false } : isKept ? old : null];
    }),
  );
}

function desksIn(world: World, last: History["last"]): Desk[] {
  const desks = workers.all(world).map((node): Omit<Desk, "isAckLost"> => {
    const { id } = node.spec;
    const task = workers.getContext(node)?.tasks[0]?.body;
    if (task) return { id, job: parcelOf(task), work: task.poison ? "stuck" : "busy" };
    const old = last[id];
    if (old?.isSent) return { id, job: parcelOf(old.job), work: "sent" };
    return old && node.status === "crashed"
      ? { id, job: parcelOf(old.job), work: "dropped" }
      : { id, job: null, work: "idle" };
  });
  return desks.map((desk) => ({ ...desk, isAckLost: last[desk.id]?.isAckLost === true }));
}

/** Keeps everyone who is still waiting, and only the latest few of the others. */
function recentOf(fans: readonly Fan[]): Fan[] {
  const inside = fans.filter(({ state }) => state === "inside");
  const failed = fans
    .slice(-LAB_ORDERS)
    .filter(({ state }) => state === "lost" || state === "dead");
  const waiting = fans.filter(({ state }) => state === "waiting" || state === "rejected");
  return [...failed.slice(-LAB_FANS), ...waiting, ...inside.slice(-LAB_FANS)];
}

function factsOf(
  history: History,
  { hasBin, isLab, hasTimers }: Record<"hasBin" | "isLab" | "hasTimers", boolean>,
  world: World,
): Mailroom {
  const { orders, last, admitted, lastStored, isOutOfMemory } = history;
  const hasBothSites = isLab || world.settings.parameters["workload"] !== "off";
  const fans = orders.map(({ job, tickets }): Fan => ({
    job,
    name: jobName(job),
    tickets,
    state: tickets > 0 ? "inside" : stateOf(job, world),
    isOvertaken:
      tickets === 0 && orders.some((other) => other.tickets > 0 && isLater(other.job, job)),
  }));
  return {
    broker: brokerIn(world),
    producers: world.nodes
      .filter(({ spec }) => spec.kind === PRODUCER)
      .slice(0, hasBothSites ? 2 : 1)
      .map(({ spec }) => spec.id),
    queue: queueOf(world).map(({ id, body, receiveCount, visibleAt }) => ({
      ...parcelOf(body),
      id,
      tries: receiveCount,
      visibleAt,
    })),
    capacity: capacityOf(world.settings),
    waitsForAck: ruleOn(world.settings, ACK_AFTER_WORK),
    visibility: visibilityOf(world.settings),
    isOutOfMemory,
    dead:
      (hasBin && ruleOn(world.settings, "dead-letter")) || deadOf(world).length > 0
        ? deadOf(world)
            .slice(-MAX_DEAD)
            .map(({ body, receiveCount }) => ({ ...parcelOf(body), tries: receiveCount }))
        : null,
    desks: desksIn(world, last),
    fans: isLab ? recentOf(fans) : fans,
    isLab,
    hasTimers,
    admitted,
    lastStored,
  };
}

/** Names the broker's rule. A limit is named only after it has applied, so that the title gives nothing away. */
function ruleOf({ hasRejected }: History, world: World): string {
  const { settings } = world;
  if (!ruleOn(settings, ACK_AFTER_WORK)) return "The queue deletes each job on delivery";
  if (!ruleOn(settings, BACKPRESSURE)) return "The queue accepts jobs even when full";
  if (!ruleOn(settings, KEEP_ACCEPTED)) return "A full queue drops its oldest ready job";
  if (!ruleOn(settings, DEAD_LETTER)) return "The queue retries a failed job forever";
  if (deadOf(world).length > 0) return "A job is set aside after three tries";
  return hasRejected ? "A full queue rejects new jobs" : "The queue keeps each job until its ack";
}

interface Options extends Partial<Pick<Illustration, "name" | "title">> {
  readonly hasBin?: boolean;
  readonly isLab?: boolean;
  readonly hasTimers?: boolean;
}

/**
 * Creates the picture, in which `hasBin` shows even an empty dead-letter queue, and `title` replaces the broker's rule.
 * `name` gives the facts to another drawing. The picture is null if the workers don't fit.
 */
export const mailroom = (
  id: string,
  {
    hasBin = false,
    isLab = false,
    hasTimers = true,
    title = "",
    name = "message-queue/mailroom",
  }: Options = {},
) =>
  defineMetric<History>({
    id,
    current: true,
    start: () => ({
      orders: [],
      last: {},
      admitted: 0,
      lastStored: null,
      isOutOfMemory: false,
      hasRejected: false,
    }),
    on: {
      send: {
        SendMessage: (state, { body }) =>
          state.orders.some(({ job }) => job === body.id)
            ? state
            : {
                ...state,
                orders: [...state.orders, { job: body.id, tickets: 0 }].slice(-MAX_FANS),
              },
      },
      drop: {
        "basic.ack"(state, _, { node, peer }) {
          // A producer's ack has the same type, but it involves no worker.
          const id = [node, peer].find((one) => state.last[one]?.isSent);
          if (id === undefined) return state;
          return {
            ...state,
            last: { ...state.last, [id]: { ...state.last[id]!, isAckLost: true } },
          };
        },
      },
      log: {
        accepted: (state, { job }) => ({ ...state, lastStored: job }),
        rejected: (state) => ({ ...state, hasRejected: true }),
        done(state, { job }, { node }) {
          const tickets = (state.orders.find((one) => one.job === job)?.tickets ?? 0) + 1;
          const others = state.orders.filter((one) => one.job !== job);
          return {
            ...state,
            orders: [...others, { job, tickets }].slice(-MAX_FANS),
            last: { ...state.last, [node]: { job: { id: job, poison: false }, isSent: true } },
            admitted: state.admitted + Number(tickets === 1),
          };
        },
        "out-of-memory": (state) => ({ ...state, isOutOfMemory: true }),
        woke: (state) => ({ ...state, isOutOfMemory: false }),
      },
    },
    // Any event can change the picture, and a new state makes the page redraw it.
    step: (state, { events }, world) =>
      events.length > 0 ? { ...state, last: lastAfter(state.last, world) } : state,
    read: () => [],
    figure: (history, world): Illustration<Mailroom> | null =>
      workers.all(world).length > MAX_DESKS
        ? null
        : {
            type: "illustration",
            name,
            title: title || ruleOf(history, world),
            facts: factsOf(history, { hasBin, isLab, hasTimers }, world),
          },
  });
