/**
 * Runs two transactions in every possible interleaving, like PostgreSQL's own isolation tests. It is one program with two connections,
 * and it sends the next statement only after the previous one is answered.
 */
import { lastOpNumber, MILLISECOND, protocol } from "#sdk";
import type { logEvents } from "./text.ts";
import type { Answer, Statement } from "./messages.ts";
import { after, isAnswerTo, rowsOf, statementOf, type Session } from "./session.ts";
import { INITIAL } from "./settings.ts";
import { valuesOf } from "./store.ts";

/** The connections are Ann's, Bob's, and a third that reads each interleaving's result and resets the rows. */
type Connection = "a" | "b" | "reset";

/** Returns every interleaving of `a` steps by Ann and `b` steps by Bob. */
function ordersOf(a: number, b: number): readonly (readonly Connection[])[] {
  if (a < 0 || b < 0) return [];
  if (a + b === 0) return [[]];
  const startingWith = (connection: Connection) => (rest: readonly Connection[]) => [
    connection,
    ...rest,
  ];
  return [
    ...ordersOf(a - 1, b).map(startingWith("a")),
    ...ordersOf(a, b - 1).map(startingWith("b")),
  ];
}
/** Each transaction reads, writes, and commits. */
export const ORDERS = ordersOf(3, 3);

export interface Tester {
  /** The durable copy of the current transaction number, so that no number is used twice. */
  readonly op: number;
  readonly sessions: Readonly<Record<Connection, Session>>;
  /** The remaining steps of the current interleaving. */
  readonly turns: readonly Connection[];
  /** Whether each interleaving so far had a wrong result. */
  readonly results: readonly boolean[];
}

/** Sets up an interleaving and the reset that follows it. */
function round(
  task: string,
  number: number,
  order: readonly Connection[] = [],
): Pick<Tester, "sessions" | "turns"> {
  const a = { by: "ann", number, task, answers: [] };
  const sessions = { a, b: { ...a, by: "bob" }, reset: { ...a, by: "tester", task: "reset" } };
  return { sessions, turns: [...order, "reset", "reset", "reset"] };
}

const hasCommitted = ({ answers }: Session): boolean => answers.at(-1)?.type === "Committed";

/** Whether no one is on call, or there are fewer patients than were admitted. */
function isWrong({ a, b, reset }: Tester["sessions"]): boolean {
  const { ann, bob, patients } = valuesOf(rowsOf(reset));
  const admitted = [a, b].filter(
    (session) => session.task === "admit" && hasCommitted(session),
  ).length;
  return patients !== INITIAL.patients + admitted || (ann === "off" && bob === "off");
}

const isDone = ({ results }: Tester): boolean => results.length === ORDERS.length;
const current = ({ sessions, turns }: Tester): Session => sessions[turns[0]!];

const { machine, action } = protocol<Statement, typeof logEvents, Tester, Answer>()({
  initialContext: (boot) => ({
    ...round(boot.config as string, lastOpNumber(boot) + 1),
    op: lastOpNumber(boot),
    results: [],
  }),
  durable: ["op"],
  writeUnchanged: true,
  guards: {
    "all interleavings are done": isDone,
    "is the expected response": (self, answer: Answer) => isAnswerTo(current(self), answer),
  },
  delays: { timeout: () => 500 * MILLISECOND },
});

const sendStatement = action((node) => {
  const session = current(node.context);
  node.assign({ op: session.number });
  if (!isDone(node.context)) node.send("db", statementOf(session)!);
});

/** Moves on to the next turn. After the last one, it records the result and starts the next interleaving. */
const recordAnswer = action((node, answer: Answer) => {
  const [connection, ...remaining] = node.context.turns;
  const sessions = {
    ...node.context.sessions,
    [connection!]: after(current(node.context), answer),
  };
  const turns = remaining.filter((next) => statementOf(sessions[next]));
  if (turns.length > 0) return node.assign({ sessions, turns });
  const { task, number, answers } = sessions.a;
  // Every interleaving must start from the initial rows, so repeat the reset until it commits.
  if (!hasCommitted(sessions.reset)) return node.assign(round(task, number + 1));
  if (answers.length > 0) node.assign({ results: [...node.context.results, isWrong(sessions)] });
  node.assign(round(task, number + 1, ORDERS[node.context.results.length]));
});

const again = { target: "asking", reenter: true };
const answered = { ...again, guard: "is the expected response", actions: recordAnswer } as const;

/** The tester. Its node's `config` names the task that both transactions perform. */
export const tester = machine({
  id: "tester",
  initial: "asking",
  states: {
    asking: {
      entry: sendStatement,
      always: { guard: "all interleavings are done", target: "done" },
      on: { Rows: answered, Written: answered, Committed: answered, Aborted: answered },
      after: { timeout: again },
    },
    done: {},
  },
});
