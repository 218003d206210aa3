/** Explains a short history: with one order of its operations, or with a loop that rules every order out. */
import type { Request } from "../../../../lessons/consistency-models/requests.ts";

/** What a read of an unwritten key returns. */
export const NOTHING = "nothing";

const endsBefore = (a: Request, b: Request) => a.to !== null && a.to < b.from;
const inProgramOrder = (a: Request, b: Request) => a.client === b.client && endsBefore(a, b);

/** Finds an order that explains every result and respects `precedes`. It can leave out unfinished requests. */
function search(requests: readonly Request[], precedes: typeof endsBefore): Request[] | null {
  const tried = new Set<string>();
  const visit = (
    left: readonly Request[],
    copy: Record<string, string | null>,
  ): Request[] | null => {
    if (left.every(({ to }) => to === null)) return [];
    const state = JSON.stringify([left.map(({ from }) => from), copy]);
    if (tried.has(state)) return null;
    tried.add(state);
    for (const next of left) {
      if (left.some((other) => precedes(other, next))) continue;
      if (next.f === "read" && next.value !== (copy[next.key] ?? NOTHING)) continue;
      const others = left.filter((other) => other !== next);
      const rest = visit(others, { ...copy, [next.key]: next.value });
      if (rest) return [next, ...rest];
    }
    return null;
  };
  return visit(requests, {});
}

/** Returns the relations that make up a history's causal order. An undefined source is a key's initial state. */
function causalOrderOf(requests: readonly Request[]) {
  const sourceOf = (read: Request) =>
    requests.find(({ f, key, value }) => f === "write" && key === read.key && value === read.value);
  const feeds = (a: Request, b: Request) =>
    b.f === "read" && sourceOf(b) === a && a.client !== b.client;
  const follows = (a: Request, b: Request) =>
    requests.find((other) => inProgramOrder(a, other)) === b;
  const causes = (a: Request | undefined, b: Request, depth = 5): boolean =>
    a === undefined ||
    (depth > 0 &&
      requests.some((c) => (follows(a, c) || feeds(a, c)) && (c === b || causes(c, b, depth - 1))));
  return { sourceOf, feeds, follows, causes };
}

/** Returns whether a read returned a value that a write in its own causal past had replaced. */
export function missesCause(requests: readonly Request[]): boolean {
  const { sourceOf, causes } = causalOrderOf(requests);
  const writes = requests.filter(({ f }) => f === "write");
  return requests
    .filter(({ f, to }) => f === "read" && to !== null)
    .some((read) =>
      writes.some(
        (write) => write.key === read.key && causes(sourceOf(read), write) && causes(write, read),
      ),
    );
}

/** Returns a shortest loop in which each request has to come before the next, or nothing if it finds none. */
function loopIn(requests: readonly Request[]): readonly Request[] {
  const { sourceOf, feeds, follows, causes } = causalOrderOf(requests);
  const precedes = (a: Request, b: Request): boolean => {
    if (follows(a, b) || feeds(a, b)) return true;
    if (a === b || b.f !== "write" || a.key !== b.key) return false;
    // A read comes before any write that replaces the value that it saw.
    if (a.f === "read") return a.to !== null && causes(sourceOf(a), b);
    // A client that has seen one write and then reads another puts the two in order.
    return (
      !causes(b, a) && requests.some((c) => c.f === "read" && sourceOf(c) === b && causes(a, c))
    );
  };
  const next = new Map(requests.map((a) => [a, requests.filter((b) => precedes(a, b))]));
  let paths = requests.map((request) => [request]);
  while (paths.length > 0) {
    const loop = paths.find((path) => next.get(path.at(-1)!)!.includes(path[0]!));
    if (loop) return loop;
    paths = paths.flatMap((path) =>
      next.get(path.at(-1)!)!.flatMap((one) => (path.includes(one) ? [] : [[...path, one]])),
    );
  }
  return [];
}

/** Returns the best explanation. `steps` is the order, or the loop if there is no order. */
export function explain(requests: readonly Request[]) {
  const real = search(requests, endsBefore);
  if (real) return { kind: "linearizable", steps: real } as const;
  const any = search(requests, inProgramOrder);
  if (any) return { kind: "sequential", steps: any } as const;
  return { kind: "none", steps: loopIn(requests) } as const;
}

/** Returns whether an order puts a request before one that had already finished when it began. */
export const isMovedUp = (request: Request, order: readonly Request[]): boolean =>
  order.includes(request) &&
  order.slice(order.indexOf(request)).some((later) => endsBefore(later, request));
