/**
 * A doctor's program, which runs one transaction at a time. If the database aborts it, the program backs off and starts over with fresh
 * reads. If no answer arrives, it gives up. The operation has failed if the commit wasn't sent yet, and otherwise its outcome is unknown.
 */
import {
  between,
  clientParts,
  MILLISECOND,
  pick,
  protocol,
  type Command,
  type ManualRequest,
  type ProtocolNode,
  type Settings,
} from "#sdk";
import type { logEvents } from "./text.ts";
import type { Answer, Rollback, Statement } from "./messages.ts";
import { after, isAnswerTo, statementOf, writesOf, type Session } from "./session.ts";
import { hasDocuments } from "./settings.ts";
import { exists } from "./store.ts";

export interface Doctor extends clientParts.ClosedLoop, Session, Settings {
  /** The durable copy of the latest transaction's `number`, so that no number is used twice. */
  readonly op: number;
  /** Identifies the current operation in the history. It is the number of the operation's first transaction. */
  readonly callId: number;
}

type DoctorNode = ProtocolNode<Statement | Rollback, typeof logEvents, Doctor>;

/** The workload draws evenly from this list. */
const WORK = ["sign-off", "sign-off", "sign-on", "sign-on", "admit", "admit", "count"];

const due = (doctor: Doctor) => statementOf(doctor, hasDocuments(doctor));
const mayHaveCommitted = (doctor: Doctor) => ["Commit", "Replace"].includes(due(doctor)!.type);
const staysOnCall = (doctor: Doctor) => doctor.task === "sign-off" && !writesOf(doctor);

/** Summarizes what the transaction wrote or, if it wrote nothing, what each of its reads returned. */
function resultOf(doctor: Doctor): string {
  if (staysOnCall(doctor)) return "stays on call";
  const writes = writesOf(doctor);
  if (writes) return String(Object.values(writes)[0] ?? "deleted");
  return doctor.answers
    .filter((answer) => answer.type === "Rows")
    .map(({ rows }) => (doctor.task === "count" ? rows[0]!.value : rows.filter(exists).length))
    .join(", then ");
}

const { machine, action } = protocol<Statement | Rollback, typeof logEvents, Doctor, Answer>()({
  initialContext: (boot) => ({
    ...boot.settings,
    by: boot.id,
    op: clientParts.lastOpNumber(boot),
    number: clientParts.lastOpNumber(boot),
    callId: 0,
    operation: null,
    queue: [],
    last: null,
    task: "",
    answers: [],
  }),
  durable: ["op"],
  guards: {
    "has a queued request": ({ queue }) => queue.length > 0,
    working: ({ parameters }) => parameters["workload"] !== "off",
    "is the expected response": isAnswerTo,
    "transaction is done": (doctor) => due(doctor) === null,
  },
  delays: {
    thinkTime: ({ parameters }, random) =>
      clientParts.scaleByWorkload(
        between(random, 200 * MILLISECOND, 600 * MILLISECOND),
        parameters["workload"],
      ),
    timeout: () => 1_500 * MILLISECOND,
    backoff: (_, random) => between(random, 50 * MILLISECOND, 250 * MILLISECOND),
  },
});

function startOperation(node: DoctorNode, operation: Command): void {
  const callId = node.context.number + 1;
  node.assign({ operation, callId, last: null });
  node.call(callId, operation);
}

const startCommand = action((node, { operation }: ManualRequest) =>
  startOperation(node, operation),
);
const startRandom = action((node) => startOperation(node, { f: pick(node.random, WORK) }));
const startQueued = action((node) => {
  const [operation, ...queue] = node.context.queue;
  node.assign({ queue });
  startOperation(node, operation!);
});
const enqueue = action((node, command: ManualRequest) =>
  node.assign(clientParts.enqueue(node.context, command)),
);

function sendNextStatement(node: DoctorNode): void {
  const statement = due(node.context);
  if (statement) node.send("db", statement);
}

const startTransaction = action((node) => {
  const number = node.context.number + 1;
  node.assign({ op: number, number, task: node.context.operation!.f, answers: [] });
  sendNextStatement(node);
});

const recordAnswer = action((node, answer: Answer) => {
  node.assign(after(node.context, answer));
  sendNextStatement(node);
});
const answered = { guard: "is the expected response", actions: recordAnswer } as const;

const finish = action((node) => {
  const { callId, operation } = node.context;
  const value = resultOf(node.context);
  if (staysOnCall(node.context)) node.log("stays", {});
  node.assign({ last: { operation: operation!, outcome: "ok", value } });
  node.return({ op: callId, outcome: "ok", value });
});

const giveUp = action((node) => {
  const { callId, by } = node.context;
  const unsure = mayHaveCommitted(node.context);
  node.log("gave-up", { unsure });
  node.return({
    op: callId,
    outcome: unsure ? "unknown" : "fail",
    data: { reason: "the database didn’t respond", answered: false },
  });
  node.send("db", { type: "Rollback", by });
});

export const doctor = machine({
  id: "doctor",
  initial: "idle",
  on: { command: { actions: enqueue } },
  states: {
    idle: {
      always: { guard: "has a queued request", target: "busy", actions: startQueued },
      on: { command: { target: "busy", actions: startCommand } },
      after: {
        thinkTime: [
          { guard: "working", target: "busy", actions: startRandom },
          { target: "idle", reenter: true },
        ],
      },
    },
    busy: {
      entry: startTransaction,
      always: { guard: "transaction is done", target: "idle", actions: finish },
      on: {
        Rows: answered,
        Written: answered,
        Committed: answered,
        Aborted: { guard: "is the expected response", target: "waiting" },
      },
      after: { timeout: { target: "idle", actions: giveUp } },
    },
    waiting: { after: { backoff: "busy" } },
  },
});
