/** The ballot table: what each acceptor has promised and accepted under each number. */
import {
  defineChecks,
  majority,
  valueColor,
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
