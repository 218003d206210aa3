/**
 * The idea of the lesson as a picture: one order of all operations that explains every answer, and whether it follows the clock. Where there is
 * none, the operations that contradict each other.
 */
import {
  checkSequential,
  formatValue,
  historyOf,
  operationsIn,
  register,
  type HistoryOperation,
  type Table,
  type TableCell,
  type TraceEvent,
  type VisualMetric,
} from "#sdk";

/** Calls and returns of so many operations fit into the picture. */
const MAX_OPERATIONS = 2 * 9;
/** More than so few operations can need. */
const BUDGET = { states: 20_000 };

/** The clients' calls and returns, up to one more than fit. */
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
    title: "In this order, every answer is right",
    columns: clients,
    rows: operations.map((op, i) => ({
      label: `${i + 1}`,
      cells: clients.map((client) => (client === op.process ? cellOf(op) : null)),
    })),
    below: late ? "It does not follow the clock." : "It follows the clock.",
  };
}

/** What each client did, one after the other. */
function contradiction(operations: readonly HistoryOperation[]): Table {
  const clients = clientsOf(operations);
  const own = clients.map((client) => operations.filter(({ process }) => process === client));
  return {
    type: "table",
    title: "What each client did, in its own order",
    columns: clients,
    rows: Array.from({ length: Math.max(...own.map(({ length }) => length)) }, (_, i) => ({
      label: `${i + 1}`,
      cells: own.map((list) => (list[i] ? cellOf(list[i]) : null)),
    })),
    below: "No single order explains these answers.",
  };
}

function clientsOf(operations: readonly HistoryOperation[]): readonly string[] {
  return [...new Set(operations.map(({ process }) => process))].toSorted();
}

function cellOf({ f, key, input, output, returned }: HistoryOperation): TableCell {
  return {
    text:
      f === "write"
        ? `write ${key} ${formatValue(input)}`
        : `read ${key} = ${formatValue(output ?? null)}`,
    ...(f === "write" ? { tone: "client" } : {}),
    ...(returned === null ? { state: "open" } : {}),
  };
}
