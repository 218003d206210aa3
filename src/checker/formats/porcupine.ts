/**
 * Porcupine's `Operation` as Go writes it in JSON: `ClientId`, `Input`, `Call`, `Output`, `Return`. Input and output
 * belong to the test. Understood are the key–value ones of Porcupine's own tests and MIT's 6.824, and etcd's.
 */
import { HistoryError } from "../history-error.ts";
import type { History, HistoryOperation } from "../operation.ts";
import { processNamer } from "./client-operations.ts";
import { nameOf } from "./jepsen-maps.ts";
import { fieldsOf, type JsonItems } from "./json.ts";

/** What an operation asked and heard. */
export type Exchange = Pick<
  HistoryOperation,
  "f" | "key" | "input" | "output" | "outcome" | "label"
>;

/** By their numbers in `Op`. */
const FUNCTIONS = ["get", "put", "append"];

/** @param exchangeOf answers null for an operation that is left out. @throws HistoryError */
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
  // Calls come first: as in Porcupine, operations that touch are concurrent.
  const moments = [
    ...records.map(({ call }, id) => ({ time: call, slot: 2 * id })),
    ...records.flatMap(({ end }, id) => (end === null ? [] : [{ time: end, slot: 2 * id + 1 }])),
  ].sort((a, b) => Number(a.time - b.time));
  const places = new Map(moments.map(({ slot }, place) => [slot, place]));
  const processOf = processNamer();
  return {
    operations: records.map(({ op }, id) => {
      const [called, returned] = [places.get(2 * id)!, places.get(2 * id + 1) ?? null];
      return { ...op, id, process: processOf(op.process, called, returned), called, returned };
    }),
  };
}

/** Nanoseconds since 1970 do not fit a number. */
function timeOf(value: unknown, line: number): bigint {
  const digits = nameOf(value);
  if (!/^-?\d{1,20}$/.test(digits))
    throw new HistoryError(line, "“Call” and “Return” are whole numbers");
  return BigInt(digits);
}

/** @throws HistoryError */
export function keyValueExchange(input: unknown, output: unknown, line: number): Exchange {
  const { Op, Key, Value = null, ...more } = fieldsOf(input);
  const { Value: answer = null, ...besides } = fieldsOf(output);
  const f = typeof Op === "number" ? FUNCTIONS[Op] : nameOf(Op).toLowerCase();
  // A further field, such as a version or an error, may change what the operation means.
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
      `${other === undefined ? "this operation" : `“${other}”`} is not understood; “Input” is like {"Op": 1, "Key": "x", "Value": "a"} (0 get, 1 put, 2 append) and “Output” like {"Value": "a"}`,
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
