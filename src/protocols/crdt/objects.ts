/** The objects that replicas share: of which type each is, what clients may ask of it, and how it reads. */
import {
  pnCounterValue,
  between,
  drawAgain,
  orSetElements,
  gCounter,
  happens,
  lwwRegister,
  orSet,
  pick,
  pnCounter,
  rga,
  rgaText,
  gCounterValue,
  type GCounter,
  type LWWRegister,
  type Operation,
  type ORSet,
  type PNCounter,
  type RandomValue,
  type ReplicatedType,
  type RGA,
  type TextUpdate,
} from "#sdk";

export type ObjectType = "g-counter" | "pn-counter" | "lww-register" | "or-set" | "rga";

/** The type of each object, by its key. */
export type Schema = Readonly<Record<string, ObjectType>>;

/** A type whose payload, updates and operations are nobody's business but its own. */
type AnyType = ReplicatedType<unknown, unknown, unknown>;

interface Kind {
  readonly type: AnyType;
  /** What clients may ask of it besides `read`; the workload does so as often as it is named. */
  readonly updates: readonly string[];
  /** The update that an operation asks for; null where it is none of this type, or makes no sense. */
  read(operation: Operation): unknown;
  /** What a query answers: a number, a list of elements, a text. */
  query(payload: unknown): unknown;
  /** An argument for the workload. */
  think?(random: RandomValue): string;
}

function kind<S, U, O>(
  type: ReplicatedType<S, U, O>,
  rest: Omit<Kind, "type" | "read" | "query"> & {
    read(operation: Operation): U | null;
    query(payload: S): unknown;
  },
): Kind {
  return {
    ...rest,
    type: type as unknown as AnyType,
    query: (payload) => rest.query(payload as S),
  };
}

/** Letters of the workload. A text shows who had which idea of where. */
const LETTERS = ["a", "e", "i", "l", "n", "o", "r", "s", "t"];
const ELEMENTS = ["egg", "milk", "tea"];
/** So far into a text the workload reaches. */
const MAX_TEXT_POSITION = 6;

const KINDS: Readonly<Record<ObjectType, Kind>> = {
  "g-counter": kind(gCounter, {
    updates: ["increment"],
    read: ({ f }) => (f === "increment" ? 1 : null),
    query: (counter) => gCounterValue(counter as GCounter),
  }),
  "pn-counter": kind(pnCounter, {
    updates: ["increment", "decrement"],
    read: ({ f }) => (f === "increment" ? 1 : f === "decrement" ? -1 : null),
    query: (counter) => pnCounterValue(counter as PNCounter),
  }),
  "lww-register": kind(lwwRegister, {
    updates: ["assign"],
    read: ({ f, value }) => (f === "assign" ? word(value) : null),
    query: (register) => (register as LWWRegister)?.value ?? "",
    think: (random) => `v${between(random, 1, 99)}`,
  }),
  "or-set": kind(orSet, {
    // What is not there cannot be removed: adds come more often, so that something happens.
    updates: ["add", "add", "remove"],
    read({ f, value }) {
      const element = word(value);
      return (f === "add" || f === "remove") && element !== null ? { f, element } : null;
    },
    query: (set) => orSetElements(set as ORSet),
    think: (random) => pick(random, ELEMENTS),
  }),
  rga: kind(rga, {
    updates: ["insert", "delete"],
    read({ f, value }): TextUpdate | null {
      const [, text, position] = /^(.)(?:@(\d{1,6}))?$/u.exec(word(value) ?? "") ?? [];
      if (f === "insert" && text !== undefined)
        return {
          f,
          text,
          place: position === undefined ? Number.MAX_SAFE_INTEGER : Number(position),
        };
      const at = Number(value);
      return f === "delete" && Number.isInteger(at) && at > 0 ? { f, place: at } : null;
    },
    query: (text) => rgaText(text as RGA),
    think: (random) =>
      `${pick(random, LETTERS)}@${between(drawAgain(random, 1), 0, MAX_TEXT_POSITION)}`,
  }),
};

function word(value: unknown): string | null {
  return typeof value === "string" && value !== "" ? value : null;
}

/** What replicas hold, by key. What is missing is as at the beginning. */
export type Payloads = Readonly<Record<string, unknown>>;

export function typeOf(schema: Schema, key: string): AnyType {
  return KINDS[schema[key]!].type;
}

export function payloadOf(schema: Schema, payloads: Payloads, key: string): unknown {
  return Object.hasOwn(payloads, key) ? payloads[key] : typeOf(schema, key).initial;
}

/** What a replica answers to a query of each object, as texts that are equal where the answers are. */
export function valuesOf(schema: Schema, payloads: Payloads): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.keys(schema).map((key) => [key, valueOf(schema, payloads, key)]),
  );
}

export function valueOf(schema: Schema, payloads: Payloads, key: string): string {
  const answer = answerOf(schema, payloads, key);
  return Array.isArray(answer) ? answer.join(" ") : String(answer as string | number);
}

/** What a replica answers to a query of an object: a number, a list of elements, a text. */
export function answerOf(schema: Schema, payloads: Payloads, key: string): unknown {
  return KINDS[schema[key]!].query(payloadOf(schema, payloads, key));
}

export function mergePayloads(schema: Schema, a: Payloads, b: Payloads): Payloads {
  let merged = a;
  for (const [key, payload] of Object.entries(b)) {
    const mine = payloadOf(schema, a, key);
    const both = typeOf(schema, key).merge(mine, payload);
    if (both !== mine) merged = { ...merged, [key]: both };
  }
  return merged;
}

/** What an operation asks of its object; or why it asks nothing that could be done. */
export function updateOf(
  schema: Schema,
  operation: Operation,
): { readonly update: unknown } | { readonly reason: string } {
  const { key = "" } = operation;
  if (!Object.hasOwn(schema, key)) return { reason: "there is no such object" };
  const update = KINDS[schema[key]!].read(operation);
  return update === null ? { reason: "the object has no such update" } : { update };
}

/** An update that somebody might think of. */
export function randomUpdate(
  schema: Schema,
  keys: readonly string[],
  random: RandomValue,
): Operation {
  const key = pick(drawAgain(random, 1), keys);
  const kind = KINDS[schema[key]!];
  const f = pick(drawAgain(random, 2), kind.updates);
  if (f === "delete")
    return { f, key, value: String(between(drawAgain(random, 3), 1, MAX_TEXT_POSITION)) };
  return kind.think ? { f, key, value: kind.think(drawAgain(random, 3)) } : { f, key };
}

/** A read or an update of the workload. @param reads share of reads, 0 to 1 */
export function randomOperation(
  schema: Schema,
  keys: readonly string[],
  reads: number,
  random: RandomValue,
): Operation {
  return happens(drawAgain(random, 4), reads)
    ? { f: "read", key: pick(drawAgain(random, 1), keys) }
    : randomUpdate(schema, keys, random);
}
