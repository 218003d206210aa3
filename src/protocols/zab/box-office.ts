/** Collects the facts for the pictures of the box office, of a new leader's three phases, and of a lock. */
import {
  defineChecks,
  errorCount,
  fixedPicture,
  ruleOn,
  type Illustration,
  type NodeId,
  type NodeState,
  type World,
} from "#sdk";
import { compare, formatZxid, tipOf, type Transaction, type Zxid } from "./history.ts";
import type { ZabMessage } from "./messages.ts";
import { EMPTY, LATEST, NO_GAPS, servers, SYNC } from "./state.ts";
import type { logEvents } from "./text.ts";

/** How many seats and servers the pictures have room for. */
const [SEATS, BOOTHS] = [4, 3];
/** How many of the latest seats the lab's picture shows. */
const LATEST_SEATS = 3;
/** How many tickets and missed proposals are remembered. */
const REMEMBERED = 12;

export interface Ticket {
  readonly seat: number;
  readonly holder: NodeId;
}

export interface Sale {
  readonly seat: number;
  readonly zxid: string;
  readonly buyer: NodeId | null;
  /** A sale that is `lost` or `refused` isn't in the history. */
  readonly state: "stored" | "applied" | "lost" | "refused";
}

export interface Booth {
  readonly id: NodeId;
  /** The server's state, or `down`. */
  readonly state: string;
  /** The epoch that it has promised, and the epoch of the leader that its history came from. */
  readonly promised: number;
  readonly synchronized: number;
  readonly sales: readonly Sale[];
  /** The seats in view that its history skips. */
  readonly gaps: readonly number[];
  /** The last seat in its history, and how many of the seats before that one it has no sale for. */
  readonly last: number;
  readonly skipped: number;
  /** Whether it missed a proposal, and has all of the missed ones by now. */
  readonly hasCaughtUp: boolean;
  /** The zxids of the sales that it discarded for the history of its current epoch. */
  readonly discarded: readonly string[];
}

export interface Seat {
  /** Everyone who has a ticket for it, and anyone else whom a running server has given it to. */
  readonly owners: readonly NodeId[];
  /** Whether the leader counts it as sold without a sale. */
  readonly isSkipped: boolean;
}

export type Phase = "done" | "now" | "next" | "skipped";

export interface BoxOffice {
  /** The number of the first seat in view. */
  readonly first: number;
  readonly booths: readonly Booth[];
  readonly seats: readonly Seat[];
  /** Whether a new leader sends its history to its followers. */
  readonly sharesHistory: boolean;
  /** The progress of discovery, synchronization, and broadcast, in a picture of a takeover. */
  readonly phases?: readonly Phase[];
  /** The one thing that the picture points out. */
  readonly focus?: "promises" | "comparison" | "majorities" | "conflict" | "reads";
  /** Whether every booth says which epoch it last synchronized in. */
  readonly hasSources?: boolean;
  /** Whether the picture leaves out epochs and zxids. */
  readonly isPlain?: boolean;
}

interface Miss {
  readonly by: NodeId;
  readonly zxid: Zxid;
  readonly state: "lost" | "refused";
}

interface Records {
  readonly tickets: readonly Ticket[];
  readonly misses: readonly Miss[];
  readonly discards: readonly {
    readonly by: NodeId;
    readonly zxid: string;
    readonly epoch: number;
  }[];
}

const withMiss = (records: Records, miss: Miss): Records => ({
  ...records,
  misses: [...records.misses.slice(1 - REMEMBERED), miss],
});

const diskOf = (node: NodeState) => ({ ...EMPTY, ...servers.contextOrDisk(node) });

function boothsIn(world: World, { misses, discards }: Records, first = 1): Booth[] {
  const nodes = servers.all(world).slice(0, BOOTHS);
  const known = nodes.flatMap((node) => diskOf(node).history.transactions);
  return nodes.map((node) => {
    const { id } = node.spec;
    const { history, state, acceptedEpoch, currentEpoch } = diskOf(node);
    const find = (zxid: Zxid, among: readonly Transaction[] = known) =>
      among.find((one) => compare(one.zxid, zxid) === 0);
    const own = misses.filter(({ by, zxid }) => by === id && zxid.epoch === acceptedEpoch);
    const sales: Sale[] = [];
    const gaps: number[] = [];
    for (let seat = Math.max(first, history.snapshot.value + 1); seat < first + SEATS; seat++) {
      const stored = history.transactions.find(({ value }) => value === seat);
      const miss = own.findLast(({ zxid }) => find(zxid)?.value === seat);
      const sale = stored ?? (miss && find(miss.zxid));
      if (!stored && history.transactions.some(({ value }) => value > seat)) gaps.push(seat);
      else if (sale)
        sales.push({
          seat,
          zxid: formatZxid(sale.zxid),
          buyer: sale.request?.client ?? null,
          state: !stored ? miss!.state : compare(sale.zxid, state.zxid) <= 0 ? "applied" : "stored",
        });
    }
    const tip = tipOf(history);
    return {
      id,
      state: node.status === "crashed" ? "down" : node.stateName,
      promised: acceptedEpoch,
      synchronized: currentEpoch,
      sales,
      gaps,
      last: tip.value,
      skipped: tip.value - tip.length,
      discarded: discards
        .filter(({ by, epoch }) => by === id && epoch === acceptedEpoch)
        .map(({ zxid }) => zxid),
      hasCaughtUp: own.length > 0 && own.every(({ zxid }) => find(zxid, history.transactions)),
    };
  });
}

/** Returns the server with the highest epoch among those in one of these states. */
const newestIn = (booths: readonly Booth[], states: readonly string[]) =>
  booths
    .filter(({ state }) => states.includes(state))
    .toSorted((a, b) => b.promised - a.promised)[0];

function boxOfficeOf(
  records: Records,
  world: World,
  first: number,
  title: string,
): Illustration<BoxOffice> {
  const booths = boothsIn(world, records, first);
  const leader = newestIn(booths, ["broadcast"]);
  const applied = leader?.sales.filter(({ state }) => state === "applied") ?? [];
  const sold = booths
    .flatMap(({ state, sales }) => (state === "down" ? [] : sales))
    .filter(({ state }) => state === "applied");
  const seats = Array.from({ length: SEATS }, (_, i): Seat => {
    const number = first + i;
    const holders = records.tickets
      .filter(({ seat }) => seat === number)
      .map(({ holder }) => holder);
    const buyers = sold.flatMap(({ seat, buyer }) => (seat === number && buyer ? buyer : []));
    return {
      owners: holders.length > 0 ? [...new Set([...holders, ...buyers])] : [],
      isSkipped: applied.some(({ seat }) => seat > number) && leader!.gaps.includes(number),
    };
  });
  const facts = { first, booths, seats, sharesHistory: ruleOn(world.settings, SYNC) };
  return { type: "illustration", name: "zab/box-office", title, facts };
}

export const boxOffice = defineChecks<typeof logEvents>().defineMetric<Records>({
  id: "box-office",
  start: () => ({ tickets: [], misses: [], discards: [] }),
  on: {
    return(records, { node, data: { operation, outcome, value } }) {
      if (operation.f !== "increment" || outcome !== "ok") return records;
      const ticket = { seat: Number(value), holder: node };
      return { ...records, tickets: [...records.tickets, ticket].slice(-REMEMBERED) };
    },
    drop(records, { peer, data }) {
      const message = data.message as ZabMessage;
      if (message.type !== "Propose") return records;
      return withMiss(records, { by: peer, zxid: message.transaction.zxid, state: "lost" });
    },
    log: {
      discarded(records, zxid, { node }, world) {
        const discard = {
          by: node,
          zxid: formatZxid(zxid),
          epoch: diskOf(world.node(node)).acceptedEpoch,
        };
        return { ...records, discards: [...records.discards, discard].slice(-REMEMBERED) };
      },
      gap: (records, { epoch, counter }, { node }) =>
        withMiss(records, { by: node, zxid: { epoch, counter }, state: "refused" }),
    },
  },
  read: () => [],
  figure: (records, world) => boxOfficeOf(records, world, 1, "The box office"),
});

/** Counts the gaps that the booths show. */
export const lossyOffice: typeof boxOffice = {
  ...boxOffice,
  id: "lossy-office",
  read: (records, world) => [
    errorCount("gaps", "gaps", boothsIn(world, records).flatMap(({ gaps }) => gaps).length),
  ],
  figure: (records, world) => boxOfficeOf(records, world, 1, "Four sales on a bad network"),
};

/** Points out who is reading, and which server answers. */
export const reads: typeof boxOffice = {
  ...boxOffice,
  id: "reads",
  figure(records, world): Illustration<BoxOffice> {
    const picture = boxOfficeOf(records, world, 1, "Each server answers from its own copy");
    return { ...picture, facts: { ...picture.facts, focus: "reads" } };
  },
};

/** Shows the box office before the lesson has introduced epochs and zxids. */
export const plainOffice: typeof boxOffice = {
  ...boxOffice,
  id: "plain-office",
  figure(records, world): Illustration<BoxOffice> {
    const picture = boxOfficeOf(records, world, 1, "The box office, without Zab");
    const booths = picture.facts.booths.map((booth) => ({
      ...booth,
      sales: booth.sales.map((sale) => ({ ...sale, zxid: "" })),
      discarded: [],
    }));
    return { ...picture, facts: { ...picture.facts, booths, isPlain: true } };
  },
};

/** Names the rule that fixes the lesson's first failure. */
export const strictOffice: typeof boxOffice = {
  ...boxOffice,
  id: "strict-office",
  figure: (records, world) =>
    boxOfficeOf(records, world, 1, "The box office, with Zab: followers refuse gaps"),
};

/** Shows the lab's box office, which keeps the latest seats in view. */
export const latestSales: typeof boxOffice = {
  ...boxOffice,
  id: "latest-sales",
  figure(records, world) {
    const lasts = servers.all(world).map((node) => tipOf(diskOf(node).history).value);
    if (lasts.length > BOOTHS) return null;
    const first = Math.max(LATEST_SEATS, ...lasts) - LATEST_SEATS + 1;
    return boxOfficeOf(records, world, first, "The box office: the latest three seats");
  },
};

/** Shows only the new leader and the front row, to compare the outcomes of two runs. */
export const showtime: typeof boxOffice = {
  ...boxOffice,
  id: "showtime",
  read(records, world) {
    const { seats } = boxOfficeOf(records, world, 1, "").facts;
    const skipped = seats.filter(({ isSkipped }) => isSkipped).length;
    return [errorCount("skipped-seats", "skipped seats", skipped)];
  },
  figure: (records, world): Illustration<BoxOffice> => ({
    ...boxOfficeOf(records, world, 1, "Who sits where on the night of the show?"),
    name: "zab/showtime",
  }),
};

const BUGS = [
  [NO_GAPS, "Bug: followers allow gaps"],
  [LATEST, "Bug: the new leader ignores other histories"],
  [SYNC, "Bug: the new leader doesn’t share its history"],
] as const;

/** Names the rule that is turned off, so that runs of different versions can be told apart. */
export const version: typeof boxOffice = {
  ...boxOffice,
  id: "version",
  figure(records, world) {
    const bug = BUGS.find(([rule]) => !ruleOn(world.settings, rule));
    return boxOfficeOf(records, world, 1, bug?.[1] ?? "Real Zab: every rule is on");
  },
};

export interface Lock {
  readonly tickets: readonly Ticket[];
  /** Only the tickets are simulated. The expired session is an example. */
  readonly step: "lock" | "expired" | "fenced";
}

/** Treats the first two tickets as the znodes of a lock. */
export const locks = (["lock", "expired", "fenced"] as const).map((step): typeof boxOffice => ({
  ...boxOffice,
  id: step,
  figure: ({ tickets }): Illustration<Lock> => ({
    type: "illustration",
    name: "zab/backstage",
    title:
      step === "fenced" ? "The band refuses an older lock" : "The lowest number holds the lock",
    facts: { step, tickets: tickets.filter(({ seat }) => seat <= 2) },
  }),
}));

export const adoption = fixedPicture("adopt", {
  name: "zab/adopt",
  title: "Which history is safe to adopt?",
});

export const slots = fixedPicture("slots", {
  name: "zab/slots",
  title: "Multi-Paxos: one vote per slot",
});

export const watches = fixedPicture("watches", {
  name: "zab/watches",
  title: "Who should watch which znode?",
});

const PHASES = ["discovery", "synchronization", "broadcast"];
/** The rule that each phase exists to keep. */
const RULES = [LATEST, SYNC, null];

/** Adds how far the newest leader, or the server that is taking over, has gotten. */
function takeoverOf(records: Records, world: World): Illustration<BoxOffice> {
  const picture = boxOfficeOf(records, world, 1, "A new leader’s three phases");
  const leader = newestIn(picture.facts.booths, ["election", ...PHASES]);
  // Asking for the epochs is part of discovery.
  const at = leader?.state === "election" ? 0 : PHASES.indexOf(leader?.state ?? "");
  const phases = RULES.map((rule, i): Phase => {
    if (rule !== null && !ruleOn(world.settings, rule)) return "skipped";
    return i < at ? "done" : i === at ? "now" : "next";
  });
  // A server that was never sent a history hasn't synced, whatever epoch it records.
  const hasSources = picture.facts.sharesHistory;
  return { ...picture, facts: { ...picture.facts, phases, hasSources } };
}

export const takeover: typeof boxOffice = { ...boxOffice, id: "takeover", figure: takeoverOf };

/** Shows the start of a takeover, before the lesson has explained syncing. */
export const promises: typeof boxOffice = {
  ...boxOffice,
  id: "promises",
  figure(records, world): Illustration<BoxOffice> {
    const picture = takeoverOf(records, world);
    return { ...picture, facts: { ...picture.facts, focus: "promises", hasSources: false } };
  },
};

/** Shows how discovery ranks the histories that it collects. */
export const comparison: typeof boxOffice = {
  ...boxOffice,
  id: "comparison",
  figure(records, world): Illustration<BoxOffice> {
    const picture = takeoverOf(records, world);
    const title = "Which history is the latest?";
    return { ...picture, title, facts: { ...picture.facts, focus: "comparison" } };
  },
};

/** Keeps showing when each server last synchronized, after a takeover is over. */
export const histories: typeof boxOffice = {
  ...boxOffice,
  id: "histories",
  figure(records, world): Illustration<BoxOffice> {
    const picture = boxOfficeOf(records, world, 1, "The old leader comes back");
    return { ...picture, facts: { ...picture.facts, focus: "conflict", hasSources: true } };
  },
};

export const majorities: typeof boxOffice = {
  ...boxOffice,
  id: "majorities",
  figure(records, world): Illustration<BoxOffice> {
    const picture = boxOfficeOf(records, world, 1, "Two majorities always overlap");
    return { ...picture, facts: { ...picture.facts, focus: "majorities" } };
  },
};
