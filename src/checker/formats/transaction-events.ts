import { HistoryError } from "../history-error.ts";
import { NEMESIS, type HistoryEvent } from "./events.ts";
import { nameOf } from "./jepsen-maps.ts";

/**
 * Maps the accepted names for transaction steps to the names that Jepsen's Elle checker uses: `r`, `w`, and `append`.
 */
const ACTIONS: ReadonlyMap<unknown, string> = new Map([
  ["append", "append"],
  ["r", "r"],
  ["read", "r"],
  ["w", "w"],
  ["write", "w"],
]);

/**
 * Sets the function name of every transaction to `txn`. Transactions are recognized by their values, such as `[[:r x
 * nil] [:w y 1]]`, because tests label them `:txn`, `:read`, `:write`, or not at all.
 *
 * @throws HistoryError if a transaction is malformed or any other line has no function.
 */
export function withTransactions(written: readonly HistoryEvent[]): readonly HistoryEvent[] {
  const events = written.map(withQualifiedKeys);
  const names = new Set(["txn"]);
  for (const { f, value } of events) if (isActions(value) && value.length > 0) names.add(f);
  return events.map((event) => {
    const { process, type, f, value, line } = event;
    if (process === NEMESIS) return event;
    if (!names.has(f)) {
      if (f === "") throw new HistoryError(line, "the map has no function :f");
      return event;
    }
    if (type === "info" || type === "fail" || (value ?? null) === null) {
      if (!isActions(value)) return { ...event, f: "txn", value: undefined };
    } else if (!isActions(value))
      throw new HistoryError(
        line,
        "a transaction must be a list of :append, :r, and :w steps, like [[:append x 1] [:r y nil]]",
      );
    const actions = value.map(([name, key, item]) => [
      ACTIONS.get(name),
      nameOf(key),
      item ?? null,
    ]);
    return { ...event, f: "txn", value: actions };
  });
}

/**
 * Prefixes keys with their group. In Jepsen's `independent` tests, `[7 [[:r x nil]]]` reads x in group 7, which becomes
 * the key `7/x`.
 */
function withQualifiedKeys(event: HistoryEvent): HistoryEvent {
  if (!Array.isArray(event.value) || event.value.length !== 2) return event;
  const [group, actions] = event.value as readonly unknown[];
  if (!isActions(actions) || actions.length === 0) return event;
  return {
    ...event,
    value: actions.map(([name, key, item]) => [name, `${nameOf(group)}/${nameOf(key)}`, item]),
  };
}

function isActions(value: unknown): value is readonly (readonly unknown[])[] {
  return (
    Array.isArray(value) &&
    value.every(
      (item) =>
        Array.isArray(item) && ACTIONS.has(item[0]) && (item.length === 2 || item.length === 3),
    )
  );
}
