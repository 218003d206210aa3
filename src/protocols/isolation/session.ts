/** A transaction from its client's side: some reads, a write that depends on them, a commit. */
import type { Answer, Request, Statement } from "./messages.ts";
import { DOCTORS, INITIAL } from "./settings.ts";
import { nameOf, valuesOf, type Key, type Txn, type Values } from "./store.ts";

interface Task {
  /** One statement for each list of keys. */
  readonly reads: readonly (readonly Key[])[];
  readonly writes: (seen: Values, doctor: string) => Values | null;
}

/** By the names of the clients' operations. */
const TASKS: Readonly<Record<string, Task>> = {
  "sign-off": {
    reads: [DOCTORS],
    writes: (seen, me) =>
      DOCTORS.some((other) => other !== me && seen[other] === "on") ? { [me]: "off" } : null,
  },
  "sign-on": { reads: [], writes: (_, me) => ({ [me]: "on" }) },
  admit: { reads: [["patients"]], writes: ({ patients }) => ({ patients: Number(patients) + 1 }) },
  count: { reads: [["patients"], ["patients"]], writes: () => null },
  /** Of the tester, between two orders. */
  reset: { reads: [Object.keys(INITIAL)], writes: () => INITIAL },
};

export interface Session extends Txn {
  readonly task: string;
  /** One for each statement so far. */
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

/** The statement that is due; null when the transaction has ended. */
export function statementOf(session: Session, documents = false): Statement | null {
  const { task, by, number, answers } = session;
  const requests = TASKS[task]!.reads.map((keys): Request => ({ type: "Read", keys }));
  const values = writesOf(session);
  const revision = answers.find((answer) => answer.type === "Rows")?.revision ?? null;
  if (values && documents) requests.push({ type: "Replace", values, revision });
  if (values && !documents) requests.push({ type: "Write", values });
  if (!documents) requests.push({ type: "Commit" });
  const next = answers.at(-1)?.type !== "Aborted" && requests[answers.length];
  return next ? { ...next, txn: { by, number }, step: answers.length + 1 } : null;
}
