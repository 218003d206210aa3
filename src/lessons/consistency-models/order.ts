/**
 * The lesson's key figure: an order of all operations that explains every result, and whether it matches real time. If
 * there is no such order, it shows the operations that contradict each other.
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

/** Collects the clients' calls and returns until there are too many to draw. */
export const explainingOrder: VisualMetric<readonly TraceEvent[]> = {
  id: "order",
  start: () => [],
  observe(state, { events }) {
    if (state.length > MAX_OPERATIONS) return state;
    const clientEvents = events.filter(({ type }) => type === "call" || type === "return");
    return clientEvents.length === 0 ? state : [...state, ...clientEvents];
  },
  read: () => [],
  figure(state) {
    if (state.length === 0 || state.length > MAX_OPERATIONS) return null;
    const history = historyOf(operationsIn(state));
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

function cellOf({ f, key, input, output, returned }: HistoryOperation): TableCell {
  const value = formatValue((f === "write" ? input : output) ?? null);
  return {
    text: f === "write" ? `write ${key} ${value}` : `read ${key} = ${value}`,
    epoch: valueColor(value),
    ...(returned === null ? { state: "open" } : {}),
  };
}
