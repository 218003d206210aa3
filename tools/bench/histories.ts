/**
 * Generates long Jepsen EDN histories of a correct store, where each operation takes effect once between its call and
 * its return.
 */
import { between, drawAgain, streamOf } from "../../src/sim/random.ts";

/** Returns a random nonnegative integer less than `n`. */
type Draw = (n: number) => number;

/**
 * A request to the store: the operation's name, its argument, and a function that performs it. The function returns the
 * result, or undefined if the operation fails.
 */
type Request = readonly [f: string, value: unknown, apply: () => unknown];

/**
 * The data types that a history can use, such as a register. Each function creates an empty instance and returns a
 * function that makes random requests to it.
 */
const OBJECTS = {
  register(draw: Draw) {
    let state: number | null = null;
    return (): Request => {
      const [kind, old, next] = [draw(3), draw(5), draw(5)];
      if (kind === 0) return ["read", null, () => state];
      if (kind === 1) return ["write", next, () => (state = next)];
      return ["cas", [old, next], () => (state === old ? [old, (state = next)] : undefined)];
    };
  },
  text(draw: Draw) {
    let state = "";
    return (n: number): Request => {
      const [kind, piece] = [draw(20), `x ${n} y`];
      if (kind === 0) return ["put", piece, () => (state = piece)];
      return kind < 10
        ? ["get", null, () => state]
        : ["append", piece, () => (state += piece) && piece];
    };
  },
  set() {
    const state: number[] = [];
    return (n: number): Request =>
      n % 2_000 === 1_999 ? ["read", null, () => [...state]] : ["add", n, () => state.push(n) && n];
  },
  counter(draw: Draw) {
    let state = 0;
    return (): Request => {
      const amount = draw(5);
      return amount === 0
        ? ["read", null, () => state]
        : ["add", amount, () => (state += amount) && amount];
    };
  },
  bank(draw: Draw) {
    const state = Array.from({ length: 8 }, () => 20);
    return (): Request => {
      const [from, to, amount] = [draw(8), draw(8), 1 + draw(5)];
      if (draw(2) === 0) return ["read", null, () => Object.fromEntries(state.entries())];
      return [
        "transfer",
        { from, to, amount },
        () => {
          if (state[from]! < amount) return undefined;
          state[from]! -= amount;
          state[to]! += amount;
          return { from, to, amount };
        },
      ];
    };
  },
  lists(draw: Draw) {
    const state: number[][] = [];
    return (n: number): Request => {
      const [read, changed] = [(n >> 4) + draw(5), (n >> 4) + draw(5)];
      const append = ["append", changed, n];
      return [
        "txn",
        [["r", read, null], append],
        () => {
          const seen = [...(state[read] ?? [])];
          (state[changed] ??= []).push(n);
          return [["r", read, seen], append];
        },
      ];
    };
  },
};

export interface Workload {
  readonly object: keyof typeof OBJECTS;
  readonly operations: number;
  readonly clients: number;
  readonly keys?: number;
  /** The percentage of operations whose client crashes. Half of those operations take effect. */
  readonly crashed?: number;
  /** Corrupts the result of the first read in the last tenth of the history. */
  readonly falsify?: (answer: unknown) => unknown;
  readonly seed?: number;
}

export function historyText({
  object,
  operations,
  clients,
  keys = 1,
  crashed = 0,
  falsify,
  seed = 1,
}: Workload): string {
  const stream = streamOf(seed, object);
  let [draws, called, corrupt] = [0, 0, falsify];
  const draw: Draw = (n) => between(drawAgain(stream, ++draws), 0, 1_000_000) % n;
  const objects = Array.from({ length: keys }, () => OBJECTS[object](draw));
  const lines: string[] = [];
  function* client(name: number): Generator<void> {
    for (let process = name; called < operations; yield) {
      const key = draw(keys);
      const [f, value, apply] = objects[key]!(called++);
      const log = (type: string, payload: unknown) =>
        lines.push(
          `{:process ${process}, :type :${type}, :f :${f}, ${keys > 1 ? `:key ${key}, ` : ""}:value ${toEdn(payload)}}`,
        );
      log("invoke", value);
      yield;
      const crashes = draw(100) < crashed;
      let answer = crashes && draw(2) === 0 ? undefined : apply();
      yield;
      if (corrupt && value === null && !crashes && called >= 0.9 * operations)
        [answer, corrupt] = [corrupt(answer), undefined];
      log(
        crashes ? "info" : answer === undefined ? "fail" : "ok",
        crashes ? value : (answer ?? value),
      );
      if (crashes) process += clients;
    }
  }
  const running = Array.from({ length: clients }, (_, name) => client(name));
  while (running.length > 0) {
    const at = draw(running.length);
    if (running[at]!.next().done === true) running.splice(at, 1);
  }
  return lines.join("\n");
}

function toEdn(value: unknown): string {
  return JSON.stringify(value).replaceAll("null", "nil").replace(/[:,]/g, " ");
}
