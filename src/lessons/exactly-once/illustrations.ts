/** Two close-ups that build on the street's facts: the bank's line on payday, and a retry that overlaps its original. */
import { defineChecks, type Illustration, type Micros, type NodeId, type VisualMetric } from "#sdk";
import type { BankMessage } from "../../protocols/exactly-once/messages.ts";
import { bankOf } from "../../protocols/exactly-once/selectors.ts";
import { QUEUE } from "../../protocols/exactly-once/state.ts";
import { street, type Street } from "../../protocols/exactly-once/street.ts";

/** A request that the bank hasn't answered yet. */
interface Waiting {
  readonly client: NodeId;
  readonly message: number;
  readonly sent: Micros;
  readonly isRetry: boolean;
}

/** The time from a client's first request until the response to it arrives. */
interface Wait {
  readonly from: Micros;
  readonly until: Micros | null;
  /** The response's message, once the bank has sent it. */
  readonly response: number | null;
}

export interface Payday extends Street {
  /** The oldest request comes first. */
  readonly line: readonly Waiting[];
  /** The requests that the bank has answered, in order. */
  readonly served: readonly Waiting[];
  readonly waits: Readonly<Record<NodeId, Wait>>;
}

interface Line {
  readonly waiting: readonly Waiting[];
  readonly served: readonly Waiting[];
  readonly waits: Payday["waits"];
  /** Each client's latest payment. */
  readonly ops: Readonly<Record<NodeId, number>>;
  /** Whether the bank has no room for another request, so that it drops the next one. */
  readonly isFull: boolean;
}

/** Payday never fills a line this long. The limit keeps other runs, which lose requests, from growing it forever. */
const LONGEST_LINE = 100;

function answer(
  line: Line,
  _: BankMessage,
  { peer, message }: { readonly peer: NodeId; readonly message: number },
): Line {
  const oldest = line.waiting.find(({ client }) => client === peer);
  if (!oldest) return line;
  return {
    ...line,
    waiting: line.waiting.filter((one) => one !== oldest),
    served: [...line.served, oldest].slice(-LONGEST_LINE),
    waits: oldest.isRetry
      ? line.waits
      : { ...line.waits, [peer]: { from: oldest.sent, until: null, response: message } },
  };
}

/** Follows the line on a network that loses nothing. The street can't, because it forgets a client's oldest retries. */
const lineAfter = defineChecks<Record<never, never>, BankMessage>().defineReducer<Line>({
  send: {
    Transfer: ({ waiting, ops, waits, ...rest }, { op }, { node, time, message }) => ({
      ...rest,
      waits:
        ops[node] === op
          ? waits
          : { ...waits, [node]: { from: time, until: null, response: null } },
      waiting: [...waiting, { client: node, message, sent: time, isRetry: ops[node] === op }].slice(
        -LONGEST_LINE,
      ),
      ops: { ...ops, [node]: op },
    }),
    Done: answer,
    Refused: answer,
  },
  deliver: (line, { message, time }) => ({
    ...line,
    waiting: line.isFull ? line.waiting.filter((one) => one.message !== message) : line.waiting,
    waits: Object.fromEntries(
      Object.entries(line.waits).map(([client, wait]) => [
        client,
        wait.response === message ? { ...wait, until: time } : wait,
      ]),
    ),
  }),
});

function withLine<M>(base: VisualMetric<M>): VisualMetric<{ history: M; line: Line }> {
  return {
    id: base.id,
    current: true,
    start: (world) => ({
      history: base.start(world),
      line: { waiting: [], served: [], waits: {}, ops: {}, isFull: false },
    }),
    observe: ({ history, line }, step, world) => ({
      history: base.observe(history, step, world),
      line: {
        ...lineAfter(line, step, world),
        isFull: (bankOf(world)?.queue.length ?? 0) >= QUEUE,
      },
    }),
    read: () => [],
    figure: ({ history, line }, world): Illustration<Payday> => ({
      type: "illustration",
      name: "exactly-once/payday",
      title: "Every copy waits in the same line",
      facts: {
        ...(base.figure!(history, world) as Illustration<Street>).facts,
        line: line.waiting,
        served: line.served,
        waits: line.waits,
      },
    }),
  };
}

function asOverlap<M>(base: VisualMetric<M>): VisualMetric<M> {
  return {
    ...base,
    figure: (history, world): Illustration<Street> => ({
      ...(base.figure!(history, world) as Illustration<Street>),
      name: "exactly-once/overlap",
      title: "Two copies at the same time",
    }),
  };
}

export const payday = withLine(street("payday", ["alice", "bob", "carol"]));
export const overlap = asOverlap(street("overlap", ["bob"]));
