/** Long histories in Jepsen's EDN, of a correct store: each operation takes effect once between its call and its return. */
import { between, drawAgain, streamOf } from "../../src/sim/random.ts";

/** A whole number below `n`. */
type Draw = (n: number) => number;

/** One operation: its function and argument, and what it answers when it takes effect; undefined: it fails. */
type Request = readonly [f: string, value: unknown, apply: () => unknown];

/** Each makes an object, and then its nth request. */
const OBJECTS = {
  register(draw: Draw) {
    let held: number | null = null;
    return (): Request => {
      const [kind, old, next] = [draw(3), draw(5), draw(5)];
      if (kind === 0) return ["read", null, () => held];
      if (kind === 1) return ["write", next, () => (held = next)];
      return ["cas", [old, next], () => (held === old ? [old, (held = next)] : undefined)];
    };
  },
  text(draw: Draw) {
    let held = "";
    return (n: number): Request => {
      const [kind, piece] = [draw(20), `x ${n} y`];
      if (kind === 0) return ["put", piece, () => (held = piece)];
      return kind < 10
        ? ["get", null, () => held]
        : ["append", piece, () => (held += piece) && piece];
    };
  },
  set() {
    const held: number[] = [];
    return (n: number): Request =>
      n % 2_000 === 1_999 ? ["read", null, () => [...held]] : ["add", n, () => held.push(n) && n];
  },
  counter(draw: Draw) {
    let held = 0;
    return (): Request => {
      const amount = draw(5);
      return amount === 0
        ? ["read", null, () => held]
        : ["add", amount, () => (held += amount) && amount];
    };
  },
  bank(draw: Draw) {
    const held = Array.from({ length: 8 }, () => 20);
    return (): Request => {
      const [from, to, amount] = [draw(8), draw(8), 1 + draw(5)];
      if (draw(2) === 0) return ["read", null, () => Object.fromEntries(held.entries())];
      return [
        "transfer",
        { from, to, amount },
        () => {
          if (held[from]! < amount) return undefined;
          held[from]! -= amount;
          held[to]! += amount;
          return { from, to, amount };
        },
      ];
    };
  },
  lists(draw: Draw) {
    const held: number[][] = [];
    return (n: number): Request => {
      const [read, changed] = [(n >> 4) + draw(5), (n >> 4) + draw(5)];
      const append = ["append", changed, n];
      return [
        "txn",
        [["r", read, null], append],
        () => {
          const seen = [...(held[read] ?? [])];
          (held[changed] ??= []).push(n);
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
  /** Per cent of the operations whose client crashes; half of them take effect. */
  readonly crashed?: number;
  /** Changes the answer of the first read in the last tenth of the history. */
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
  let [draws, called, lie] = [0, 0, falsify];
  const draw: Draw = (n) => between(drawAgain(stream, ++draws), 0, 1_000_000) % n;
  const objects = Array.from({ length: keys }, () => OBJECTS[object](draw));
  const lines: string[] = [];
  function* client(name: number): Generator<void> {
    for (let process = name; called < operations; yield) {
      const key = draw(keys);
      const [f, value, apply] = objects[key]!(called++);
      const log = (type: string, told: unknown) =>
        lines.push(
          `{:process ${process}, :type :${type}, :f :${f}, ${keys > 1 ? `:key ${key}, ` : ""}:value ${ednOf(told)}}`,
        );
      log("invoke", value);
      yield;
      const crashes = draw(100) < crashed;
      let answer = crashes && draw(2) === 0 ? undefined : apply();
      yield;
      if (lie && value === null && !crashes && called >= 0.9 * operations)
        [answer, lie] = [lie(answer), undefined];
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

function ednOf(value: unknown): string {
  return JSON.stringify(value).replaceAll("null", "nil").replace(/[:,]/g, " ");
}
