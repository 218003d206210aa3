/**
 * Parses Porcupine's `Operation` type as Go serializes it to JSON: `ClientId`, `Input`, `Call`, `Output`, and `Return`.
 * Each test defines its own input and output types. We support etcd's and the key–value types of Porcupine's own tests
 * and MIT's 6.824.
 */
import { HistoryError } from "../history-error.ts";
import type { History, HistoryOperation } from "../operation.ts";
import { processNamer } from "./client-operations.ts";
import { nameOf } from "./jepsen-maps.ts";
import { fieldsOf, type JsonItems } from "./json.ts";

/** An operation's request and response. */
export type Exchange = Pick<
  HistoryOperation,
  "f" | "key" | "input" | "output" | "outcome" | "label"
>;

/** Function names, indexed by the numeric `Op` field. */
const FUNCTIONS = ["get", "put", "append"];

/**
 * Converts Porcupine operations to a history.
 *
 * @param exchangeOf Parses one operation's input and output, or returns null to skip the operation.
 * @throws HistoryError if an operation is malformed.
 */
export function readPorcupine(
  { items, lines }: JsonItems,
  exchangeOf: (input: unknown, output: unknown, line: number) => Exchange | null,
): History {
  const records = items
    .flatMap((item, i) => {
      const line = lines[i] ?? 0;
      const { ClientId, Input, Call, Output, Return } = fieldsOf(item);
      const call = timeOf(Call, line);
      const exchange = exchangeOf(Input, Output, line);
      if (exchange === null) return [];
      const end = exchange.outcome === "unknown" ? null : timeOf(Return, line);
      if (end !== null && end < call) throw new HistoryError(line, "“Return” is before “Call”");
      return [{ call, end, op: { ...exchange, process: nameOf(ClientId ?? 0), line } }];
    })
    .sort((a, b) => Number(a.call - b.call));
  // On a tie, calls sort before returns. As in Porcupine, an operation that starts just as another ends counts as
  // concurrent with it.
  const endpoints = [
    ...records.map(({ call }, id) => ({ time: call, slot: 2 * id })),
    ...records.flatMap(({ end }, id) => (end === null ? [] : [{ time: end, slot: 2 * id + 1 }])),
  ].sort((a, b) => Number(a.time - b.time));
  const positions = new Map(endpoints.map(({ slot }, position) => [slot, position]));
  const processOf = processNamer();
  return {
    operations: records.map(({ op }, id) => {
      const [called, returned] = [positions.get(2 * id)!, positions.get(2 * id + 1) ?? null];
      return { ...op, id, process: processOf(op.process, called, returned), called, returned };
    }),
  };
}

/** Parses a timestamp as a bigint, because nanoseconds since 1970 don't fit in a number. */
function timeOf(value: unknown, line: number): bigint {
  const digits = nameOf(value);
  if (!/^-?\d{1,20}$/.test(digits))
    throw new HistoryError(line, "“Call” and “Return” must be integers");
  return BigInt(digits);
}

/**
 * Parses the input and output of a key–value operation.
 *
 * @throws HistoryError if either has an unsupported shape.
 */
export function keyValueExchange(input: unknown, output: unknown, line: number): Exchange {
  const { Op, Key, Value = null, ...more } = fieldsOf(input);
  const { Value: answer = null, ...besides } = fieldsOf(output);
  const f = typeof Op === "number" ? FUNCTIONS[Op] : nameOf(Op).toLowerCase();
  // Reject extra fields, such as a version or an error, because they could change the operation's meaning.
  const [other] = Object.keys({ ...more, ...besides });
  if (
    f === undefined ||
    Op === undefined ||
    Key === undefined ||
    other !== undefined ||
    typeof (output ?? null) !== "object"
  )
    throw new HistoryError(
      line,
      `${other === undefined ? "this operation" : `“${other}”`} is not supported; “Input” must look like {"Op": 1, "Key": "x", "Value": "a"} (0 get, 1 put, 2 append) and “Output” like {"Value": "a"}`,
    );
  const reads = f === "get";
  return {
    f,
    key: nameOf(Key),
    input: reads ? null : Value,
    output: reads ? answer : undefined,
    outcome: "ok",
  };
}
