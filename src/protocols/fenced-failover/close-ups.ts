/** Close-ups of the latest election, of the disk's epoch check, and of who was the primary when. */
import {
  defineChecks,
  formatValue,
  majority,
  nodeSelectors,
  ruleOn,
  SECOND,
  valueColor,
  type Card,
  type Micros,
  type NodeId,
} from "#sdk";
import { FENCING, type DiskContext } from "./disk.ts";
import type { Epoch, FailoverMessage } from "./messages.ts";
import { actingPrimaries, DISK, SERVER } from "./selectors.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, FailoverMessage>();

interface Election {
  readonly candidate: NodeId;
  readonly epoch: Epoch;
  /** The votes that have been cast. Some may not have reached the candidate yet. */
  readonly votes: Readonly<Record<NodeId, boolean>>;
}

function withVote(election: Election | null, epoch: Epoch, voter: NodeId, vote: boolean) {
  if (election?.epoch !== epoch) return election;
  return { ...election, votes: { ...election.votes, [voter]: vote } };
}

/** Shows each server's vote in the latest election, and the count against a majority. */
export const ballots = defineMetric<Election | null>({
  id: "ballots",
  start: () => null,
  on: {
    log: {
      "asks-for-votes": (_, { epoch }, { node }) => ({
        candidate: node,
        epoch,
        votes: { [node]: true },
      }),
      voted: (election, { epoch, for: candidate }, { node }) =>
        candidate === election?.candidate ? withVote(election, epoch, node, true) : election,
      "refused-vote": (election, { epoch, for: candidate }, { node }) =>
        candidate === election?.candidate ? withVote(election, epoch, node, false) : election,
    },
  },
  read: () => [],
  figure(election, world) {
    const names = nodeSelectors(SERVER).names(world);
    const needed = majority(names.length);
    const votes = election?.votes ?? {};
    const count = Object.values(votes).filter(Boolean).length;
    const cards = names.map((title): Card => {
      const vote = votes[title];
      if (vote === undefined) return { title, value: "?", state: "open" };
      const emblem = vote ? "thumbs-up" : "thumbs-down";
      return { title, emblem, tone: "candidate", stamp: vote ? "yes" : "no" };
    });
    const total: Card = {
      title: "Votes",
      value: `${count} of ${names.length}`,
      meter: { value: count, max: names.length, threshold: needed },
      link: { sign: "=" },
      ...(count >= needed
        ? { severity: "good", stamp: "majority" }
        : { severity: "warning", stamp: `needs ${needed}` }),
    };
    const title = election ? `Should ${election.candidate} take over?` : "No vote yet";
    return { type: "cards", title, rows: [{ cards: [...cards, total] }] };
  },
});

/** A write that's on its way to the disk, or that the disk has handled. */
interface Write {
  readonly by: NodeId;
  readonly epoch: Epoch;
  readonly photo: string;
  readonly outcome: keyof typeof VERDICTS | null;
}

const settle =
  (outcome: Write["outcome"]) =>
  (writes: readonly Write[], { by, epoch }: Pick<Write, "by" | "epoch">) =>
    writes.map((write): Write => {
      if (write.by === by && write.epoch === epoch)
        return { ...write, outcome: write.outcome ?? outcome };
      const isErased = outcome === "overwrote" && write.outcome === "stored";
      return isErased ? { ...write, outcome: "erased" } : write;
    });

const EMBLEMS = new Map([
  ["Puppy", "dog-face"],
  ["Wedding", "woman-with-veil"],
  ["Beach", "beach-with-umbrella"],
]);

const VERDICTS = {
  stored: { severity: "good", stamp: "stored" },
  overwrote: { severity: "bad", stamp: "overwrote" },
  erased: { state: "gone", severity: "bad", stamp: "erased" },
  refused: { state: "gone", stamp: "rejected" },
} as const;

/** Shows the latest write of the last two servers that wrote, on both sides of the highest epoch that the disk has seen. */
export const checkpoint = defineMetric<readonly Write[]>({
  id: "checkpoint",
  start: () => [],
  on: {
    send: {
      Write(writes, { epoch, value }, { node: by }) {
        const photo = formatValue(value);
        if (writes.some((write) => write.by === by && write.photo === photo)) return writes;
        const others = writes.filter((write) => write.by !== by).slice(-1);
        return [...others, { by, epoch, photo, outcome: null }];
      },
    },
    log: { stored: settle("stored"), overwrote: settle("overwrote"), refused: settle("refused") },
  },
  read: () => [],
  figure(writes, world) {
    const { highest = 0 } = nodeSelectors(DISK).one(world).disk as Partial<DiskContext>;
    const checks = ruleOn(world.settings, FENCING);
    const [first, second] = writes.map(({ by, epoch, photo, outcome }): Card => ({
      title: `${by}: ${photo}`,
      emblem: EMBLEMS.get(photo) ?? "framed-picture",
      value: `e${epoch}`,
      epoch: valueColor(photo),
      ...(outcome ? VERDICTS[outcome] : { state: "open", stamp: "on its way" }),
    }));
    const gate: Card = checks
      ? { emblem: "locked", value: `e${highest}`, epoch: highest, stamp: "highest seen" }
      : { value: "no check", state: "idle" };
    const nothing: Card = { value: "?", state: "open" };
    const cards: Card[] = [
      first ?? nothing,
      { title: DISK, ...gate, link: { sign: "to" } },
      { ...(second ?? nothing), link: { sign: "from" } },
    ];
    return { type: "cards", title: "Which photo gets in?", rows: [{ cards }] };
  },
});

/** A period with the same acting primaries. It ends when the next one begins. */
interface Reign {
  readonly from: Micros;
  readonly primaries: readonly NodeId[];
}

/** The timeline covers at least this much of a run, and at most this many periods. */
const [MIN_SPAN, MAX_REIGNS] = [9 * SECOND, 20];

/** Shows when each server acted as the primary, and when none or several did. */
export const reigns = defineMetric<readonly Reign[]>({
  id: "reigns",
  current: true,
  start: () => [],
  step(all, step, world) {
    if (step.node?.spec.kind !== SERVER) return all;
    const primaries = actingPrimaries(world).map(({ id }) => id);
    if (primaries.join() === (all.at(-1)?.primaries ?? []).join()) return all;
    return [...all, { from: world.time, primaries }].slice(-MAX_REIGNS);
  },
  read: () => [],
  figure(all, world) {
    /** Returns the longest periods in which the acting primaries pass a test. */
    const periods = (test: (primaries: readonly NodeId[]) => boolean) =>
      all.flatMap(({ from, primaries }, i) =>
        test(primaries) && (i === 0 || !test(all[i - 1]!.primaries))
          ? [{ from, to: all.slice(i).find((later) => !test(later.primaries))?.from ?? null }]
          : [],
      );
    const lines = nodeSelectors(SERVER)
      .names(world)
      .map((label) => ({
        label,
        spans: periods((primaries) => primaries.includes(label)).map(
          (period) => ({ ...period, epoch: 1, text: "primary" }) as const,
        ),
      }));
    const outages = periods(({ length }) => length === 0).map(
      (period) => ({ ...period, tone: "traitor", text: "outage" }) as const,
    );
    const overlaps = periods(({ length }) => length > 1).map(
      (period) => ({ ...period, tone: "candidate", text: "split brain" }) as const,
    );
    return {
      type: "times",
      title: "Who is the primary?",
      from: all[0]?.from ?? 0,
      to: Math.max(MIN_SPAN, world.time),
      lines: [...lines, { label: "No one", spans: outages }, { label: "Two", spans: overlaps }],
    };
  },
});
