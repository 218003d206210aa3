/** The client's side of a transaction: some reads, a write that depends on them, and a commit. */
import type { Answer, Request, Statement } from "./messages.ts";
import { DOCTORS, INITIAL } from "./settings.ts";
import { nameOf, valuesOf, type Txn, type Values } from "./store.ts";

interface Task {
  readonly reads: readonly Request[];
  readonly writes: (seen: Values, doctor: string) => Values | null;
}

const read = (...keys: readonly string[]): Request => ({ type: "Read", keys });
const SCAN: Request = { type: "Scan" };

/** The transactions, keyed by operation name. */
const TASKS: Readonly<Record<string, Task>> = {
  "sign-off": {
    reads: [read(...DOCTORS)],
    writes: (seen, me) =>
      DOCTORS.some((other) => other !== me && seen[other] === "on") ? { [me]: "off" } : null,
  },
  "sign-on": { reads: [], writes: (_, me) => ({ [me]: "on" }) },
  admit: {
    reads: [read("patients")],
    writes: ({ patients }) => ({ patients: Number(patients) + 1 }),
  },
  count: { reads: [read("patients"), read("patients")], writes: () => null },
  "icu-admit": { reads: [SCAN], writes: ({ Lee }) => (Lee ? null : { Lee: "ICU" }) },
  "icu-discharge": { reads: [SCAN], writes: ({ Lee }) => (Lee ? { Lee: null } : null) },
  "icu-list": { reads: [SCAN, SCAN], writes: () => null },
  /** The tester runs this between two interleavings. */
  reset: { reads: [read(...Object.keys(INITIAL))], writes: () => INITIAL },
};

export interface Session extends Txn {
  readonly task: string;
  /** The response to each statement so far. */
  readonly answers: readonly Answer[];
}

export const isAnswerTo = (session: Session, { txn, step }: Answer): boolean =>
  nameOf(txn) === nameOf(session) && step === session.answers.length + 1;

export function after(session: Session, answer: Answer): Session {
  return { ...session, answers: [...session.answers, answer] };
}

export const rowsOf = ({ answers }: Session) => answers.flatMap((a) => ("rows" in a ? a.rows : []));
export const writesOf = (session: Session) =>
  TASKS[session.task]!.writes(valuesOf(rowsOf(session)), session.by);

/** Returns the next statement to send, or null if the transaction has ended. */
export function statementOf(session: Session, documents = false): Statement | null {
  const { task, by, number, answers } = session;
  const requests = [...TASKS[task]!.reads];
  const values = writesOf(session);
  const revision = answers.find((answer) => answer.type === "Rows")?.revision ?? null;
  if (values && documents) requests.push({ type: "Replace", values, revision });
  if (values && !documents) requests.push({ type: "Write", values });
  if (!documents) requests.push({ type: "Commit" });
  const next = answers.at(-1)?.type !== "Aborted" && requests[answers.length];
  return next ? { ...next, txn: { by, number }, step: answers.length + 1 } : null;
}
