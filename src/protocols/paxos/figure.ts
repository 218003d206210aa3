/** The ballot table: what each acceptor has promised and accepted under each number. */
import {
  defineChecks,
  majority,
  valueColor,
  type Card,
  type NodeId,
  type TableCell,
  type TableRow,
} from "#sdk";
import type { Ballot, PaxosMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { acceptors } from "./selectors.ts";

const { defineMetric } = defineChecks<typeof logEvents, PaxosMessage>();

/** How many of the highest ballots the table shows. */
const SHOWN = 4;

/** For one ballot, the value that each acceptor accepted, or null if it only promised. */
type Row = ReadonlyMap<NodeId, string | null>;

interface Ballots {
  readonly rows: ReadonlyMap<Ballot, Row>;
  /** The highest number that each acceptor has promised. */
  readonly promised: ReadonlyMap<NodeId, Ballot>;
}

function withCell(
  { rows, promised }: Ballots,
  acceptor: NodeId,
  number: Ballot,
  value: string | null,
): Ballots {
  const highest = Math.max(number, promised.get(acceptor) ?? 0);
  return {
    rows: new Map(rows).set(number, new Map(rows.get(number)).set(acceptor, value)),
    promised: new Map(promised).set(acceptor, highest),
  };
}

export const ballots = defineMetric<Ballots>({
  id: "ballots",
  start: () => ({ rows: new Map(), promised: new Map() }),
  on: {
    log: {
      promised: (state, { number }, { node }) =>
        state.rows.get(number)?.has(node) ? state : withCell(state, node, number, null),
      accepted: (state, { number, value }, { node }) => withCell(state, node, number, value),
      "promise-broken": (state, { number, value }, { node }) =>
        withCell(state, node, number, value),
    },
  },
  read: () => [],
  figure({ rows, promised }, world) {
    const columns = acceptors.names(world);
    const numbers = [...rows.keys()].toSorted((a, b) => a - b).slice(-SHOWN);
    if (numbers.length === 0) return null;
    return {
      type: "table",
      title: "What each acceptor did in each ballot",
      columns,
      rows: numbers.map((number): TableRow => {
        const row = rows.get(number)!;
        const chosen = [...new Set(row.values())].some(
          (value) =>
            value !== null &&
            [...row.values()].filter((cell) => cell === value).length >= majority(columns.length),
        );
        return {
          label: `ballot ${number}`,
          cells: columns.map((id) => cellOf(number, row.get(id), promised.get(id) ?? 0)),
          ...(chosen ? { note: "chosen" } : {}),
        };
      }),
    };
  },
});

/** Outlines the acceptors that chose a value in the lowest ballot, and those that promised the highest one. */
export const overlap: typeof ballots = {
  ...ballots,
  id: "overlap",
  figure({ rows }, world) {
    if (rows.size < 2) return null;
    const [first, last] = [Math.min(...rows.keys()), Math.max(...rows.keys())];
    const accepted = [...rows.get(first)!].filter(([, value]) => value !== null);
    if (accepted.length < majority(acceptors.names(world).length)) return null;
    const outline = (nodes: NodeId[], label: string, tone: "write" | "read") => ({
      nodes,
      label,
      tone,
      incomplete: nodes.length < majority(acceptors.names(world).length),
    });
    return {
      type: "outlines",
      outlines: [
        outline(
          accepted.map(([id]) => id),
          `chose ${accepted[0]![1]}`,
          "write",
        ),
        outline([...rows.get(last)!.keys()], `promised ${last}`, "read"),
      ],
    };
  },
};

/** Draws the last three ballots as cards. A ballot is too late for an acceptor that promised a higher one. */
export const history: typeof ballots = {
  ...ballots,
  id: "history",
  figure({ rows }, world) {
    const numbers = [...rows.keys()].toSorted((a, b) => a - b).slice(-3);
    if (numbers.length === 0) return null;
    const names = acceptors.names(world);
    function cardOf(number: Ballot, title: NodeId): Card {
      const row = rows.get(number)!;
      const value = row.get(title);
      if (typeof value === "string") return { title, value, epoch: valueColor(value) };
      const later = numbers.find((other) => other > number && rows.get(other)!.has(title));
      return later === undefined
        ? { title, value: "–", state: "open" }
        : { title, emblem: "no-entry", state: "idle", stamp: "too late" };
    }
    function resultOf(number: Ballot): Card {
      const values = [...rows.get(number)!.values()].filter((value) => value !== null);
      const card: Card = { title: "Chosen", link: { sign: "to" } };
      return values.length >= majority(names.length)
        ? { ...card, value: values[0]!, epoch: valueColor(values[0]!), state: "current" }
        : { ...card, value: "–", state: "open" };
    }
    return {
      type: "cards",
      title: "Who accepted what?",
      rows: numbers.map((number) => ({
        label: `Ballot ${number}`,
        cards: [...names.map((id) => cardOf(number, id)), resultOf(number)],
      })),
    };
  },
};

/** Returns one cell. A ballot is too late for an acceptor that has promised a higher one. */
function cellOf(
  number: Ballot,
  done: string | null | undefined,
  promised: Ballot,
): TableCell | null {
  if (typeof done === "string") return { text: done, epoch: valueColor(done) };
  if (promised > number) return { text: "too late", tone: "plain", state: "open" };
  return done === null ? { text: "promised", epoch: number, state: "open" } : null;
}
