/** Close-ups of the ward's dinners, Bob's report, “first committer wins,” the precedence graph, and levels. */
import {
  defineChecks,
  figureMetric,
  nodeSelectors,
  valueColor,
  type Card,
  type NodeId,
  type TableCell,
  type Token,
} from "#sdk";
import type { Database } from "./database.ts";
import { DOCTORS, INITIAL } from "./settings.ts";
import { inkOf, misses, type Values } from "./store.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents>();
const stores = nodeSelectors<Database>("database");

/** The most patients that a close-up has room for. */
const MAX_BEDS = 9;

const countIn = ({ patients }: Values): number | null =>
  typeof patients === "number" ? patients : null;
const colorOf = (count: number) => ({ epoch: valueColor(inkOf(count)) });

/** Compares the patients who were really admitted with the dinners that the stored count orders. */
export const ward = defineMetric<{ readonly admitted: number; readonly count: number }>({
  id: "ward",
  start: () => ({ admitted: INITIAL.patients, count: INITIAL.patients }),
  on: {
    log: {
      committed(state, { writes }) {
        const count = countIn(writes);
        return count === null ? state : { admitted: state.admitted + 1, count };
      },
    },
  },
  read: () => [],
  figure({ admitted, count }) {
    const beds = Math.min(MAX_BEDS, Math.max(admitted, count));
    const row = (title: string, emblem: string, filled: number, other: number) => {
      const tokens = Array.from({ length: beds }, (_, i): Token =>
        i >= filled
          ? { emblem, state: "open" }
          : { emblem, ...(i >= other && { severity: "bad" }) },
      );
      return { cards: [{ title, tokens, tokensPerLine: MAX_BEDS, ...colorOf(filled) }] };
    };
    return {
      type: "cards",
      title: "Dinnertime on the ward",
      rows: [
        row(`${admitted} patients`, "face-with-thermometer", admitted, count),
        row(`${count} dinners`, "pot-of-food", count, admitted),
      ],
    };
  },
});

interface Report {
  readonly counts: readonly number[];
  readonly outcome: "running" | "committed" | "aborted";
}

const closes =
  (outcome: Report["outcome"]) =>
  (state: Report, { by }: { readonly by: NodeId }) =>
    by === "bob" ? { ...state, outcome } : state;

/** Shows the two counts that Bob's latest transaction read, as the top and bottom of a report. */
export const report = defineMetric<Report>({
  id: "report",
  start: () => ({ counts: [], outcome: "running" }),
  on: {
    log: {
      read(state, { by, rows }) {
        const count = countIn(rows);
        if (by !== "bob" || count === null) return state;
        const earlier = state.outcome === "running" ? state.counts.slice(-1) : [];
        return { counts: [...earlier, count], outcome: "running" };
      },
      committed: closes("committed"),
      invalid: closes("aborted"),
    },
  },
  read: () => [],
  figure({ counts: [top, bottom], outcome }) {
    const cardOf = (title: string, count: number | undefined): Card =>
      count === undefined
        ? { title, value: "?", state: "open" }
        : {
            title,
            value: `${count} patients`,
            tokens: Array.from({ length: Math.min(count, MAX_BEDS) }, () => ({
              emblem: "face-with-thermometer",
            })),
            tokensPerLine: 3,
            ...colorOf(count),
          };
    const differs = bottom !== undefined && bottom !== top;
    const sign = bottom === undefined ? "vs." : differs ? "≠" : "=";
    const retry = outcome === "aborted" ? "The count changed, so Bob starts over." : "";
    return {
      type: "cards",
      title: "Bob’s report",
      rows: [{ cards: [cardOf("Top", top), { ...cardOf("Bottom", bottom), link: { sign } }] }],
      below: differs ? "The report contradicts itself!" : retry,
      severity: differs ? "bad" : "warning",
    };
  },
});

interface Attempt {
  readonly read: number;
  readonly outcome: "running" | "committed" | "aborted";
}

interface Snapshots {
  readonly count: number;
  /** Each doctor's latest transaction that read the count. */
  readonly attempts: Readonly<Partial<Record<NodeId, Attempt>>>;
}

function ended(state: Snapshots, by: NodeId, outcome: Attempt["outcome"]): Snapshots {
  const attempt = state.attempts[by];
  return attempt?.outcome === "running"
    ? { ...state, attempts: { ...state.attempts, [by]: { ...attempt, outcome } } }
    : state;
}

/** Shows the count that each doctor read on either side of the committed count. */
export const snapshots = defineMetric<Snapshots>({
  id: "snapshots",
  start: () => ({ count: INITIAL.patients, attempts: {} }),
  on: {
    log: {
      read(state, { by, rows }) {
        const read = countIn(rows);
        return read === null
          ? state
          : { ...state, attempts: { ...state.attempts, [by]: { read, outcome: "running" } } };
      },
      committed: (state, { by, writes }) =>
        ended({ ...state, count: countIn(writes) ?? state.count }, by, "committed"),
      late: (state, { by }) => ended(state, by, "aborted"),
    },
  },
  read: () => [],
  figure({ count, attempts }) {
    const [left, right] = DOCTORS.map((title): [Card, Pick<Card, "link">] => {
      const attempt = attempts[title];
      if (!attempt) return [{ title, emblem: "camera", value: "?", state: "open" }, {}];
      const { read, outcome } = attempt;
      const card = { title, emblem: "camera", value: String(read), ...colorOf(read) };
      if (outcome === "committed")
        return [
          { ...card, severity: "good", stamp: "committed" },
          { link: { sign: title === DOCTORS[0] ? "to" : "from", text: "+1" } },
        ];
      const link = { sign: read === count ? "=" : "≠" } as const;
      return [
        outcome === "aborted" ? { ...card, severity: "bad", stamp: "aborted" } : card,
        { link },
      ];
    });
    const now: Card = {
      title: "Now",
      emblem: "hospital",
      value: String(count),
      ...colorOf(count),
      ...left![1],
    };
    return {
      type: "cards",
      title: "Does the snapshot still match?",
      rows: [{ cards: [left![0], now, { ...right![0], ...right![1] }] }],
    };
  },
});

/** Draws an arrow from each doctor to the other one, if it read a row without seeing the other's write. */
export const precedence = figureMetric("precedence", (world) => {
  const { transactions = [], versions = [] } = stores.getContext(stores.one(world)) ?? {};
  const by = (id: NodeId) => transactions.filter((txn) => txn.by === id);
  const pairs = [DOCTORS, DOCTORS.toReversed()].filter(([from, to]) =>
    by(from!).some((reader) => by(to!).some((writer) => misses(reader, writer))),
  );
  const isCycle = pairs.length === 2;
  const edges = pairs.map(([from, to]) => ({
    from: from!,
    to: to!,
    label: by(from!).some(({ reads }) => reads.includes(to!))
      ? `${from} read before ${to} left`
      : "read before write",
    conflict: isCycle,
  }));
  const vertices = DOCTORS.map((id) => ({
    id,
    label: id,
    tone: "client" as const,
    // The store forgets a committed transaction once nothing overlaps it, but its writes remain.
    open:
      by(id).length > 0
        ? !by(id).some(({ committed }) => committed)
        : !versions.some(({ writer }) => writer?.startsWith(id)),
  }));
  return {
    type: "graphs",
    title: "Precedence graph",
    graphs: [{ vertices, edges, verdict: isCycle ? "a cycle" : "no cycle" }],
  };
});

const ANOMALIES = ["dirty read", "lost update", "write skew", "phantom", "non-repeatable read"];

/** The anomalies that each of this database's levels allows. */
export const ALLOWED: Readonly<Record<string, readonly string[]>> = {
  "read-uncommitted": ANOMALIES,
  "read-committed": ANOMALIES.slice(1),
  "repeatable-read": ["phantom"],
  "snapshot-isolation": ["write skew"],
  serializable: [],
};

const HEADINGS = ["dirty\nread", "lost\nupdate", "write\nskew", "phantom", "non-rep.\nread"];

/** Shows which anomalies can happen at each level. */
export const levels = figureMetric("levels", () => ({
  type: "table",
  title: "Can it happen at this level?",
  rows: [
    { label: "", cells: HEADINGS.map((text) => ({ text })) },
    ...Object.entries(ALLOWED).map(([level, allowed]) => ({
      label: level.replace("-isolation", "").replace("-", " "),
      cells: ANOMALIES.map((name): TableCell =>
        allowed.includes(name) ? { text: "yes", tone: "traitor" } : { text: "no", tone: "client" },
      ),
    })),
  ],
}));
