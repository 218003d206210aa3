/** Close-ups of the waiting fans, of one job's deliveries and tickets, of the line of jobs, and of a whole sale. */
import {
  defineChecks,
  figureMetric,
  numberOf,
  plural,
  SECOND,
  valueColor,
  type Card,
  type Cards,
  type Micros,
  type NodeId,
  type World,
} from "#sdk";
import { jobInk, jobName } from "./job-name.ts";
import type { QueueMessage } from "./messages.ts";
import { after, type JobOutcome, type Outcomes } from "./outcomes.ts";
import { deadOf, isStillLive, queueOf } from "./selectors.ts";
import { capacityOf } from "./state.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, QueueMessage>();

/** The most fans, deliveries, and tickets that a close-up has room for. */
const [MAX_FANS, MAX_DELIVERIES, MAX_TICKETS] = [4, 3, 40];

/** Shows how a job ended for its fan. That includes a lost job, of which no node has a trace. */
function fanCard(job: string, outcome: Pick<JobOutcome, "done" | "dead">, world: World): Card {
  const { done, dead } = outcome;
  const fan = { title: jobName(job), epoch: valueColor(jobInk(job)) };
  const stamp = plural(done, "{n} ticket", "{n} tickets");
  if (done > 1) return { ...fan, emblem: "flushed-face", severity: "bad", stamp };
  if (done === 1) return { ...fan, emblem: "partying-face", severity: "good", stamp };
  if (dead) return { ...fan, emblem: "outbox-tray", severity: "warning", stamp: "DLQ" };
  const isKept = [...queueOf(world), ...deadOf(world)].some(({ body }) => body.id === job);
  return isKept || isStillLive(job, world)
    ? { ...fan, emblem: "hourglass-not-done", stamp: "waiting" }
    : { ...fan, emblem: "crying-face", severity: "bad", stamp: "no ticket" };
}

const NO_ONE: Card = { title: "No one yet", value: "?", state: "open" };

/** Shows the fans who ordered last. */
export const fans = defineMetric<Outcomes>({
  id: "fans",
  current: true,
  start: () => new Map(),
  // A crash can lose a job. Copying the state makes the page redraw the figure.
  on: { log: after, crash: (outcomes) => new Map(outcomes) },
  read: () => [],
  figure(outcomes, world) {
    const cards = [...outcomes]
      .slice(-MAX_FANS)
      .map(([job, outcome]) => fanCard(job, outcome, world));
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
      /** When the job was first delivered, and when it was first done. */
      readonly from: Micros;
      readonly doneAt: Micros | null;
    })
  | null;

const WORK = {
  unseen: "envelope",
  busy: "gear",
  sent: "ticket",
  crashed: "collision",
  failed: "nauseated-face",
};

const WAITS = {
  unseen: "sent",
  busy: "working",
  sent: "no ack yet",
  crashed: "no ack",
  failed: "no ack",
};

const change = (story: Story, update: (delivery: Delivery) => Partial<Delivery> | false): Story =>
  story && { ...story, deliveries: story.deliveries.map((one) => ({ ...one, ...update(one) })) };
const stopWork = (story: Story, node: NodeId, work: Delivery["work"]): Story =>
  change(story, (one) => one.worker === node && one.work === "busy" && { work });
const stopWaiting = (story: Story, isAcked: boolean, at: Micros): Story =>
  change(story, ({ end }) => !end && { end: { isAcked, at } });

const seconds = (span: Micros): string => `${(span / SECOND).toFixed(1)} s`;

/** Creates a close-up that follows one job's story. */
const storyMetric = (id: string, draw: (story: NonNullable<Story>, world: World) => Cards) =>
  defineMetric<Story>({
    id,
    current: true,
    start: () => null,
    on: {
      crash: (story, { node }) => stopWork(story, node, "crashed"),
      deliver: {
        ReceiveMessageResult: (story, { messages }, { node }) =>
          messages.some(({ body }) => body.id === story?.job)
            ? change(
                story,
                (one) => one.worker === node && one.work === "unseen" && { work: "busy" },
              )
            : story,
      },
      log: {
        "handed-out"(old, { jobs, worker }, { time }, world) {
          const ids = jobs.split(", ");
          const isQueued = queueOf(world).some(({ body }) => body.id === old?.job);
          const story =
            old && isQueued
              ? old
              : { job: ids[0]!, done: 0, dead: false, deliveries: [], from: time, doneAt: null };
          const next: Delivery = { worker, from: time, work: "unseen", end: null };
          return ids.includes(story.job)
            ? { ...story, deliveries: [...story.deliveries, next].slice(-MAX_DELIVERIES) }
            : story;
        },
        done: (story, { job }, { node, time }) =>
          job === story?.job
            ? stopWork(
                { ...story, done: story.done + 1, doneAt: story.doneAt ?? time },
                node,
                "sent",
              )
            : story,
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
    figure: (story, world) =>
      story
        ? draw(story, world)
        : { type: "cards", title: "Who has the job?", rows: [{ cards: [NO_ONE] }] },
  });

/** Shows each delivery of one job, with a meter for its visibility timeout, and the result for the fan. */
export const deliveries = storyMetric("deliveries", (story, world) => {
  const stored = queueOf(world).find(({ body }) => body.id === story.job);
  const max = numberOf(world.settings.parameters["visibility"]);
  const isStuck = ({ work }: Delivery) => stored?.body.poison === true && work === "busy";
  function emblemOf(delivery: Delivery): string {
    if (delivery.work === "unseen" && delivery.end) return "cross-mark";
    return WORK[isStuck(delivery) ? "failed" : delivery.work];
  }
  function statusOf(delivery: Delivery): Card {
    const { from, work, end } = delivery;
    if (end?.isAcked) return { severity: "good", stamp: "acked" };
    if (end)
      return { severity: "warning", stamp: work === "unseen" ? "never got it" : "time’s up" };
    if (!stored) return { stamp: "only copy" };
    const value = Math.max(0, from + max - world.time);
    return {
      fields: [{ label: "time left", text: seconds(value) }],
      meter: { value, max },
      stamp: isStuck(delivery) ? "stuck" : WAITS[work],
    };
  }
  const cards = story.deliveries.map((one): Card => ({
    title: one.worker,
    tone: "follower",
    emblem: emblemOf(one),
    ...statusOf(one),
  }));
  // Three deliveries don't fit side by side, so the first two share a card.
  if (cards.length === MAX_DELIVERIES)
    cards.splice(0, 2, {
      title: "Earlier",
      tone: "follower",
      tokens: story.deliveries.slice(0, 2).map((one) => ({ emblem: emblemOf(one) })),
      tokensPerLine: 1,
      severity: "warning",
      stamp: "2 tries",
    });
  const fan: Card = {
    ...fanCard(story.job, story, world),
    ...(story.doneAt !== null && {
      fields: [{ label: "waited", text: seconds(story.doneAt - story.from) }],
    }),
    link: { sign: "to" },
  };
  return {
    type: "cards",
    title: `Deliveries of ${jobName(story.job)}’s job`,
    rows: [{ cards: [...cards, fan] }],
  };
});

/** Shows what the door would do with the tickets that were sent for one job, under two ways of numbering them. */
export const door = storyMetric("door", ({ job, done }) => {
  const row = (label: string, isIdempotent: boolean) => ({
    label,
    cards: [jobName(job), "Her friend"].map((title, i): Card => {
      if (i >= done) return { title, value: "no ticket", state: "open" };
      const value = `#${isIdempotent ? 101 : 101 + i}`;
      const ticket = { title, emblem: "ticket", value, epoch: valueColor(value) };
      if (i === 0) return { ...ticket, stamp: "admitted" };
      return isIdempotent
        ? { ...ticket, link: { sign: "=" }, severity: "good", stamp: "turned away" }
        : { ...ticket, link: { sign: "≠" }, severity: "bad", stamp: "sneaks in" };
    }),
  });
  return {
    type: "cards",
    title: "Two ways to number a ticket",
    rows: [row("New number", false), row("Same number", true)],
  };
});

const TRUTHS = {
  unseen: "no job yet",
  busy: "working",
  sent: "ticket sent",
  crashed: "crashed",
  failed: "gave up",
};

/** Compares what became of a job's first delivery with what the broker knows about it. */
export const blindSpot = storyMetric("blind-spot", ({ deliveries: [first] }, world) => {
  const { worker, from, work, end } = first!;
  const cards: Card[] = [
    { title: worker, tone: "follower", emblem: WORK[work], value: TRUTHS[work] },
    {
      title: "broker sees",
      tone: "leader",
      emblem: end?.isAcked ? "check-mark-button" : "person-shrugging",
      value: end?.isAcked ? "an ack" : "no ack",
      fields: [{ label: "after", text: seconds((end?.at ?? world.time) - from) }],
      link: { sign: "vs." },
    },
  ];
  return { type: "cards", title: "Was the job done?", rows: [{ cards }] };
});

/** Shows the oldest good job, and the poison messages that are ahead of it with their numbers of deliveries. */
export const line = figureMetric("line", (world) => {
  const queue = queueOf(world);
  const place = queue.findIndex(({ body }) => !body.poison);
  if (place < 1) return null;
  const { body, receiveCount } = queue[place]!;
  const tokens = queue.slice(0, place).map((job) => ({
    text: `${jobName(job.body.id)}: ${job.receiveCount}`,
  }));
  const cards: Card[] = [
    {
      title: jobName(body.id),
      epoch: valueColor(jobInk(body.id)),
      emblem: "crying-face",
      value: String(receiveCount),
      stamp: "waiting",
    },
    {
      title: "Poison messages",
      tone: "candidate",
      tokens,
      tokensPerLine: 2,
      link: { sign: "vs." },
    },
  ];
  return { type: "cards", title: "Tries so far", rows: [{ cards }] };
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
          ? { emblem: "fire", severity: "bad", stamp: "too many" }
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

/** The legs of a job's first delivery, and the worker that got it. Each of `times` ends one leg and begins the next. */
interface Trip {
  readonly worker: NodeId;
  readonly times: readonly Micros[];
}

const LEGS = [
  { text: "deliver", tone: "follower" },
  { text: "work", tone: "client" },
  { text: "ack", tone: "candidate" },
] as const;

const endLeg = (trip: Trip | null, leg: number, node: NodeId, time: Micros): Trip | null =>
  trip?.worker === node && trip.times.length === leg + 1
    ? { ...trip, times: [...trip.times, time] }
    : trip;

/** Draws the run's first delivery, its work, and its ack below the visibility timeout that has to cover them. */
export const deadline = defineMetric<Trip | null>({
  id: "deadline",
  current: true,
  start: () => null,
  on: {
    log: {
      "handed-out": (trip, { worker }, { time }) => trip ?? { worker, times: [time] },
      done: (trip, _, { node, time }) => endLeg(trip, 1, node, time),
    },
    deliver: {
      ReceiveMessageResult: (trip, _, { node, time }) => endLeg(trip, 0, node, time),
      "basic.ack": (trip, _, { peer, time }) => endLeg(trip, 2, peer, time),
    },
  },
  read: () => [],
  figure(trip, { settings }) {
    if (!trip) return null;
    const { worker, times } = trip;
    const [from, timeout] = [times[0]!, numberOf(settings.parameters["visibility"])];
    const spans = LEGS.slice(0, times.length).map((leg, i) => ({
      ...leg,
      from: times[i]!,
      to: times[i + 1] ?? null,
    }));
    return {
      type: "times",
      title: "Does the ack beat the timeout?",
      from,
      to: from + 1.2 * timeout,
      stopwatch: true,
      lines: [
        { label: "broker", spans: [{ from, to: from + timeout, text: "timeout", tone: "leader" }] },
        { label: worker, spans },
      ],
    };
  },
});
