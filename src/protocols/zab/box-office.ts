/** Collects the facts for the pictures of the box office, of a new leader's three phases, and of a lock. */
import {
  defineChecks,
  figureMetric,
  ruleOn,
  type Illustration,
  type NodeId,
  type NodeState,
  type World,
} from "#sdk";
import { compare, formatZxid, type Transaction, type Zxid } from "./history.ts";
import type { ZabMessage } from "./messages.ts";
import { EMPTY, LATEST, servers, SYNC } from "./state.ts";
import type { logEvents } from "./text.ts";

/** How many seats and servers the pictures have room for. */
const [SEATS, BOOTHS] = [4, 3];
/** How many missed proposals are remembered. */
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
  /** The seats that its history skips. */
  readonly gaps: readonly number[];
  /** Whether it missed a proposal, and has all of the missed ones by now. */
  readonly hasCaughtUp: boolean;
}

export interface Seat {
  /** Everyone who has a ticket for it, and anyone else whom the leader has sold it to since. */
  readonly owners: readonly NodeId[];
  /** Whether the leader counts it as sold without a sale. */
  readonly isSkipped: boolean;
}

export interface BoxOffice {
  readonly booths: readonly Booth[];
  readonly seats: readonly Seat[];
}

interface Miss {
  readonly by: NodeId;
  readonly zxid: Zxid;
  readonly state: "lost" | "refused";
}

interface Records {
  readonly tickets: readonly Ticket[];
  readonly misses: readonly Miss[];
}

const withMiss = (records: Records, miss: Miss): Records => ({
  ...records,
  misses: [...records.misses.slice(1 - REMEMBERED), miss],
});

const diskOf = (node: NodeState) => ({ ...EMPTY, ...servers.contextOrDisk(node) });

function boothsIn(world: World, misses: readonly Miss[]): Booth[] {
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
    for (let seat = history.snapshot.value + 1; seat <= SEATS; seat++) {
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
    return {
      id,
      state: node.status === "crashed" ? "down" : node.stateName,
      promised: acceptedEpoch,
      synchronized: currentEpoch,
      sales,
      gaps,
      hasCaughtUp: own.length > 0 && own.every(({ zxid }) => find(zxid, history.transactions)),
    };
  });
}

/** Returns the server with the highest epoch among those in one of these states. */
const newestIn = (booths: readonly Booth[], states: readonly string[]) =>
  booths
    .filter(({ state }) => states.includes(state))
    .toSorted((a, b) => b.promised - a.promised)[0];

function seatsOf(tickets: readonly Ticket[], leader: Booth | undefined): Seat[] {
  return Array.from({ length: SEATS }, (_, i) => {
    const holders = tickets.filter(({ seat }) => seat === i + 1).map(({ holder }) => holder);
    const applied = leader?.sales.filter(({ state }) => state === "applied") ?? [];
    const buyer = holders.length > 0 && applied.find(({ seat }) => seat === i + 1)?.buyer;
    return {
      owners: [...new Set(buyer ? [...holders, buyer] : holders)],
      isSkipped: applied.some(({ seat }) => seat > i + 1) && leader!.gaps.includes(i + 1),
    };
  });
}

export const boxOffice = defineChecks<typeof logEvents>().defineMetric<Records>({
  id: "box-office",
  start: () => ({ tickets: [], misses: [] }),
  on: {
    return(records, { node, data: { operation, outcome, value } }) {
      if (operation.f !== "increment" || outcome !== "ok" || Number(value) > SEATS) return records;
      return { ...records, tickets: [...records.tickets, { seat: Number(value), holder: node }] };
    },
    drop(records, { peer, data }) {
      const message = data.message as ZabMessage;
      if (message.type !== "Propose") return records;
      return withMiss(records, { by: peer, zxid: message.transaction.zxid, state: "lost" });
    },
    log: {
      gap: (records, { epoch, counter }, { node }) =>
        withMiss(records, { by: node, zxid: { epoch, counter }, state: "refused" }),
    },
  },
  read: () => [],
  figure({ tickets, misses }, world): Illustration<BoxOffice> {
    const booths = boothsIn(world, misses);
    return {
      type: "illustration",
      name: "zab/box-office",
      title: "The box office",
      facts: { booths, seats: seatsOf(tickets, newestIn(booths, ["broadcast"])) },
    };
  },
});

/** Treats the first two tickets as the znodes of a lock. */
export const lock: typeof boxOffice = {
  ...boxOffice,
  id: "lock",
  figure: ({ tickets }): Illustration<readonly Ticket[]> => ({
    type: "illustration",
    name: "zab/backstage",
    title: "The lowest number holds the lock",
    facts: tickets.filter(({ seat }) => seat <= 2),
  }),
};

export interface Takeover {
  readonly leader: NodeId | null;
  /** The progress of discovery, synchronization, and broadcast. */
  readonly phases: readonly ("done" | "now" | "next" | "skipped")[];
}

const PHASES = ["discovery", "synchronisation", "broadcast"];
/** The rule that each phase exists to keep. */
const RULES = [LATEST, SYNC, null];

/** Shows how far the newest leader, or the server that is taking over, has gotten. */
export const takeover = figureMetric("takeover", (world): Illustration<Takeover> => {
  const leader = newestIn(boothsIn(world, []), ["election", ...PHASES]);
  const at = PHASES.indexOf(leader?.state ?? "");
  const phases = RULES.map((rule, i) => {
    if (rule !== null && !ruleOn(world.settings, rule)) return "skipped";
    return i < at ? "done" : i === at ? "now" : "next";
  });
  return {
    type: "illustration",
    name: "zab/takeover",
    title: "A leader’s three phases",
    facts: { leader: leader?.id ?? null, phases },
  };
});
