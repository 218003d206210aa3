/**
 * The lesson's key figure: an order of all operations that explains every result, and whether it matches real time. If
 * there is no such order, it shows the operations that contradict each other. A long run shows only the
 * latest operations.
 */
import {
  checkSequential,
  formatValue,
  historyOf,
  operationsIn,
  register,
  valueColor,
  type HistoryOperation,
  type Table,
  type TableCell,
  type TraceEvent,
  type VisualMetric,
} from "#sdk";

/** The figure handles up to nine operations, each with a call and a return. */
const MAX_OPERATIONS = 2 * 9;
/** The figure shows only the end of a longer order, so that it fits on a phone. */
const MAX_ROWS = 4;
/** The search budget, which is ample for that many operations. */
const BUDGET = { states: 20_000 };

/** How many of each client's operations a long run shows. */
const LATEST = 3;

interface Seen {
  /** The clients' calls and returns, until there are too many to order. */
  readonly events: readonly TraceEvent[];
  /** Each client's latest successful operations. */
  readonly latest: Readonly<Record<string, readonly TableCell[]>>;
  /** When an operation last succeeded, in simulated µs. */
  readonly at: number | null;
}

function afterEvent(seen: Seen, event: TraceEvent): Seen {
  const { node } = event;
  if (event.type === "remark") {
    const own = seen.latest[node!];
    if (!own) return seen;
    const stale = { text: own.at(-1)!.text, tone: "traitor" } as const;
    return { ...seen, latest: { ...seen.latest, [node!]: own.with(-1, stale) } };
  }
  if (event.type !== "call" && event.type !== "return") return seen;
  const events = seen.events.length > MAX_OPERATIONS ? seen.events : [...seen.events, event];
  if (event.type === "call" || event.data.outcome !== "ok") return { ...seen, events };
  const { operation, value } = event.data;
  // Only a stale read gets a color here, so that it stands out.
  const { text } = describe(
    operation.f,
    operation.key,
    operation.f === "write" ? operation.value : value,
  );
  const own = [...(seen.latest[node!] ?? []), { text }].slice(-LATEST);
  return { events, at: event.time, latest: { ...seen.latest, [node!]: own } };
}

export const explainingOrder: VisualMetric<Seen> = {
  id: "order",
  start: () => ({ events: [], latest: {}, at: null }),
  measuredAt: ({ at }) => at,
  observe: (seen, { events }) => events.reduce(afterEvent, seen),
  read: () => [],
  figure({ events, latest }, { settings }) {
    if (events.length === 0) return null;
    // Background traffic would outgrow the order within seconds.
    if (events.length > MAX_OPERATIONS || settings.parameters["workload"] !== "off")
      return latestOperations(latest);
    const history = historyOf(operationsIn(events));
    const { answer, witness, evidence } = checkSequential(history, register, BUDGET);
    const describeOperations = (ids: readonly number[] = []) =>
      ids.map((id) => history.operations[id]!);
    if (answer === "yes") return ordered(describeOperations(witness));
    return answer === "no" ? contradiction(describeOperations(evidence)) : null;
  },
};

function ordered(operations: readonly HistoryOperation[]): Table {
  const late = operations.some((op, i) =>
    operations.slice(i + 1).some(({ returned }) => returned !== null && returned < op.called),
  );
  const clients = clientsOf(operations);
  return {
    type: "table",
    title: `This order works ${late ? "but doesn’t match" : "and matches"} real time`,
    columns: clients,
    rows: operations
      .map((op, i) => ({
        label: `${i + 1}`,
        cells: clients.map((client) => (client === op.process ? cellOf(op) : null)),
      }))
      .slice(-MAX_ROWS),
  };
}

/** Lists each client's operations in program order. */
function contradiction(operations: readonly HistoryOperation[]): Table {
  const clients = clientsOf(operations);
  const own = clients.map((client) => operations.filter(({ process }) => process === client));
  return {
    type: "table",
    title: "What each client did",
    columns: clients,
    rows: Array.from({ length: Math.max(...own.map(({ length }) => length)) }, (_, i) => ({
      label: `${i + 1}`,
      cells: own.map((list) => (list[i] ? cellOf(list[i]) : null)),
    })),
    below: "No single order explains these results.",
  };
}

function clientsOf(operations: readonly HistoryOperation[]): readonly string[] {
  return [...new Set(operations.map(({ process }) => process))].toSorted();
}

function latestOperations(latest: Seen["latest"]): Table {
  const clients = Object.keys(latest).toSorted();
  return {
    type: "table",
    title: "Latest operations (stale reads in red)",
    columns: clients,
    rows: Array.from({ length: LATEST }, (_, i) => ({
      label: "",
      cells: clients.map((client) => latest[client]!.at(i - LATEST) ?? null),
    })),
  };
}

function cellOf({ f, key, input, output, returned }: HistoryOperation): TableCell {
  return {
    ...describe(f, key, f === "write" ? input : output),
    ...(returned === null ? { state: "open" } : {}),
  };
}

function describe(f: string, key: unknown, value: unknown): TableCell {
  const text = formatValue(value ?? null);
  return {
    text: f === "write" ? `write ${String(key)} ${text}` : `read ${String(key)} = ${text}`,
    epoch: valueColor(text),
  };
}
