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
  type Card,
  type Cards,
  type HistoryOperation,
  type Table,
  type TableCell,
  type TraceEvent,
  type VisualMetric,
} from "#sdk";
import { labelOf, requestOf, summaryOf } from "../../protocols/consistency-models/party.ts";
import { isDay } from "../../protocols/consistency-models/words.ts";

/** The figure handles up to nine operations, each with a call and a return. */
const MAX_OPERATIONS = 2 * 9;
/** The figure shows only the end of a longer order, so that it fits on a phone. */
const MAX_CARDS = 4;
/** The search budget, which is ample for that many operations. */
const BUDGET = { states: 20_000 };

const EMBLEMS = new Map([
  ["Yes", "minibus"],
  ["No", "house"],
  ["Cake", "birthday-cake"],
]);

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
  const text = summaryOf(operation, value ?? null);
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
    if (answer === "yes") {
      // The order can leave out an operation that hasn't returned yet. Reads usually return sooner, so they go first.
      const pending = history.operations.filter(
        ({ id, returned }) => returned === null && !witness?.includes(id),
      );
      const last = pending.toSorted((a, b) => Number(a.f === "write") - Number(b.f === "write"));
      // A write of No only sets up the van’s scene.
      return ordered(
        [...describeOperations(witness), ...last].filter(({ input }) => input !== "No"),
      );
    }
    return answer === "no" ? contradiction(describeOperations(evidence)) : null;
  },
};

function ordered(operations: readonly HistoryOperation[]): Cards {
  // An operation was moved if it comes before one that had already finished when it began.
  const moved = operations.map((op, i) =>
    operations.slice(i + 1).some(({ returned }) => returned !== null && returned < op.called),
  );
  const cards = operations.map((op, i): Card => ({
    title: op.process,
    ...cardOf(op),
    ...(moved[i] && { severity: "warning", stamp: "moved up" }),
  }));
  return {
    type: "cards",
    title: moved.includes(true) ? "An order that ignores real time" : "One order that explains it",
    rows: [
      {
        cards:
          cards.length > 0 ? chained(cards.slice(-MAX_CARDS)) : [{ value: "?", state: "open" }],
      },
    ],
  };
}

/** Lists each client's last operations in program order. A read of No is followed by the claim that it must precede. */
function contradiction(operations: readonly HistoryOperation[]): Cards {
  const rows = clientsOf(operations).map((client) => {
    const own = operations.filter(({ process }) => process === client).slice(-2);
    const last = own.at(-1)!;
    const missed = operations.find(
      ({ key, input }) => last.output === "No" && key === last.key && input === "Yes",
    );
    const cards = [...own, ...(missed ? [missed] : [])].map(
      ({ process, f, key, input, output }): Card => {
        const value = formatValue((f === "write" ? input : output) ?? null);
        return {
          title: `${process} ${f}s`,
          tokens: [{ text: labelOf({ key: String(key), value }) }],
          epoch: valueColor(value),
        };
      },
    );
    return { cards: chained(cards) };
  });
  return { type: "cards", title: "No single order explains this", rows };
}

const chained = (cards: readonly Card[]) =>
  cards.map((card, i): Card => (i === 0 ? card : { ...card, link: { sign: "to" } }));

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

function cardOf({ f, key, input, output, returned }: HistoryOperation): Card {
  const action = { text: f === "read" ? requestOf({ f, key: String(key) }) : f };
  if (f === "read" && returned === null) return { value: "?", tokens: [action], state: "open" };
  const value = formatValue((f === "write" ? input : output) ?? null);
  return {
    emblem: isDay(value) ? "balloon" : (EMBLEMS.get(value) ?? "white-question-mark"),
    value,
    epoch: valueColor(value),
    tokens: [action],
    ...(returned === null && { state: "open" }),
  };
}
