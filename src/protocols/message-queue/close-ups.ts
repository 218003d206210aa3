/** Close-ups of the waiting fans, of one job's deliveries, and of a whole sale. */
import {
  defineChecks,
  numberOf,
  plural,
  valueColor,
  type Card,
  type Micros,
  type NodeId,
  type World,
} from "#sdk";
import { jobName } from "./job-name.ts";
import { after, type JobOutcome, type Outcomes } from "./outcomes.ts";
import { deadOf, isStillLive, queueOf } from "./selectors.ts";
import { capacityOf } from "./state.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

/** The most fans or deliveries, and the most tickets, that a close-up has room for. */
const [SHOWN, MAX_TICKETS] = [3, 40];

/** Shows how a job ended for its fan. That includes a lost job, of which no node has a trace. */
function fanCard(job: string, outcome: Pick<JobOutcome, "done" | "dead">, world: World): Card {
  const { done, dead } = outcome;
  const fan = { title: jobName(job), epoch: valueColor(jobName(job)) };
  const stamp = plural(done, "{n} ticket", "{n} tickets");
  if (done > 1) return { ...fan, emblem: "flushed-face", severity: "bad", stamp };
  if (done === 1) return { ...fan, emblem: "partying-face", severity: "good", stamp };
  if (dead) return { ...fan, emblem: "outbox-tray", severity: "warning", stamp: "DLQ" };
  const isKept = [...queueOf(world), ...deadOf(world)].some(({ body }) => body.id === job);
  return isKept || isStillLive(job, world)
    ? { ...fan, emblem: "hourglass-not-done", stamp: "waiting" }
    : { ...fan, emblem: "crying-face", severity: "bad", stamp: "lost forever" };
}

const NO_ONE: Card = { title: "No orders", value: "?", state: "open" };

/** Shows the fans who ordered last. */
export const fans = defineMetric<Outcomes>({
  id: "fans",
  current: true,
  start: () => new Map(),
  // A crash can lose a job. Copying the state makes the page redraw the figure.
  on: { log: after, crash: (outcomes) => new Map(outcomes) },
  read: () => [],
  figure(outcomes, world) {
    const cards = [...outcomes].slice(-SHOWN).map(([job, outcome]) => fanCard(job, outcome, world));
    return {
      type: "cards",
      title: "Who gets a ticket?",
      rows: [{ cards: cards.length > 0 ? cards : [NO_ONE] }],
    };
  },
});

interface Delivery {
  readonly worker: NodeId;
  readonly from: Micros;
  readonly work: keyof typeof WORK;
  /** How and when the broker stopped waiting, or null while its visibility timeout runs. */
  readonly end: { readonly isAcked: boolean; readonly at: Micros } | null;
}

/** One job's story. The close-up stays with a job until it leaves the queue. */
type Story =
  | (Pick<JobOutcome, "done" | "dead"> & {
      readonly job: string;
      readonly deliveries: readonly Delivery[];
    })
  | null;

const WORK = { busy: "gear", sent: "ticket", crashed: "collision", failed: "nauseated-face" };

const change = (story: Story, update: (delivery: Delivery) => Partial<Delivery> | false): Story =>
  story && { ...story, deliveries: story.deliveries.map((one) => ({ ...one, ...update(one) })) };
const stopWork = (story: Story, node: NodeId, work: Delivery["work"]): Story =>
  change(story, (one) => one.worker === node && one.work === "busy" && { work });
const stopWaiting = (story: Story, isAcked: boolean, at: Micros): Story =>
  change(story, ({ end }) => !end && { end: { isAcked, at } });

/** Shows each delivery of one job, with a meter for its visibility timeout, and the result for the fan. */
export const deliveries = defineMetric<Story>({
  id: "deliveries",
  current: true,
  start: () => null,
  on: {
    crash: (story, { node }) => stopWork(story, node, "crashed"),
    log: {
      "handed-out"(old, { jobs, worker }, { time }, world) {
        const ids = jobs.split(", ");
        const isQueued = queueOf(world).some(({ body }) => body.id === old?.job);
        const story =
          old && isQueued ? old : { job: ids[0]!, done: 0, dead: false, deliveries: [] };
        const next: Delivery = { worker, from: time, work: "busy", end: null };
        return ids.includes(story.job)
          ? { ...story, deliveries: [...story.deliveries, next].slice(-SHOWN) }
          : story;
      },
      done: (story, { job }, { node }) =>
        job === story?.job ? stopWork({ ...story, done: story.done + 1 }, node, "sent") : story,
      failed: (story, { job }, { node }) =>
        job === story?.job ? stopWork(story, node, "failed") : story,
      deleted: (story, { job }, { time }) =>
        job === story?.job ? stopWaiting(story, true, time) : story,
      "visible-again": (story, { jobs }, { time }) =>
        story && jobs.split(", ").includes(story.job) ? stopWaiting(story, false, time) : story,
      "dead-lettered": (story, { job }, { time }) =>
        job === story?.job ? stopWaiting({ ...story, dead: true }, false, time) : story,
    },
  },
  read: () => [],
  figure(story, world) {
    if (!story) return { type: "cards", title: "Each try", rows: [{ cards: [NO_ONE] }] };
    const max = numberOf(world.settings.parameters["visibility"]);
    const cards = story.deliveries.map(({ worker, from, work, end }): Card => ({
      title: worker,
      tone: "follower",
      emblem: WORK[work],
      meter: { value: Math.min(max, (end?.at ?? world.time) - from), max },
      ...(end
        ? end.isAcked
          ? { severity: "good", stamp: "acked" }
          : { severity: "warning", stamp: "time’s up" }
        : { stamp: work === "busy" ? "working" : "no ack" }),
    }));
    const fan: Card = { ...fanCard(story.job, story, world), link: { sign: "to" } };
    return {
      type: "cards",
      title: `Each try at ${jobName(story.job)}’s job`,
      rows: [{ cards: [...cards, fan] }],
    };
  },
});

/** Counts the tickets that were sent, next to the length of the queue. */
export const sale = defineMetric<number>({
  id: "sale",
  start: () => 0,
  on: { log: { done: (sent) => sent + 1 } },
  read: () => [],
  figure(sent, world) {
    const [{ length }, capacity] = [queueOf(world), capacityOf(world.settings)];
    const tokens = Array.from({ length: MAX_TICKETS }, (_, i) =>
      i < sent ? ({ severity: "good" } as const) : ({ state: "open" } as const),
    );
    const cards: Card[] = [
      {
        title: "Waiting",
        value: String(length),
        meter: { value: length, max: 2 * capacity, threshold: capacity },
        ...(length > capacity
          ? { emblem: "collision", severity: "bad", stamp: "too many" }
          : { emblem: "hourglass-not-done" }),
      },
      {
        title: plural(sent, "{n} happy fan", "{n} happy fans"),
        tone: "client",
        tokens,
        tokensPerLine: 10,
      },
    ];
    return { type: "cards", title: "The rush", rows: [{ cards }] };
  },
});
