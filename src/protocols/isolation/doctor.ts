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
import { after, isAnswerTo, rowsOf, statementOf, writesOf, type Session } from "./session.ts";
import { hasDocuments } from "./settings.ts";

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
const mayCount = (doctor: Doctor) => ["Commit", "Replace"].includes(due(doctor)!.type);
const staysOnCall = (doctor: Doctor) => doctor.task === "sign-off" && !writesOf(doctor);

/** What it has written, or else what it has read. */
function resultOf(doctor: Doctor): string {
  const values = writesOf(doctor) ?? rowsOf(doctor).map(({ value }) => value);
  return staysOnCall(doctor) ? "stays on call" : Object.values(values).join(", then ");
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
    "has something to ask": ({ queue }) => queue.length > 0,
    working: ({ parameters }) => parameters["workload"] !== "off",
    "answers this": isAnswerTo,
    "all is answered": (doctor) => due(doctor) === null,
  },
  delays: {
    thinkTime: ({ parameters }, random) =>
      clientParts.scaleByWorkload(
        between(random, 200 * MILLISECOND, 600 * MILLISECOND),
        parameters["workload"],
      ),
    patience: () => 1_500 * MILLISECOND,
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
const answered = { guard: "answers this", actions: recordAnswer } as const;

const finish = action((node) => {
  const { callId, operation } = node.context;
  const value = resultOf(node.context);
  if (staysOnCall(node.context)) node.log("stays", {});
  node.assign({ last: { operation: operation!, outcome: "ok", value } });
  node.return({ op: callId, outcome: "ok", value });
});

const giveUp = action((node) => {
  const { callId, by } = node.context;
  const unsure = mayCount(node.context);
  node.log("gave-up", { unsure });
  node.return({
    op: callId,
    outcome: unsure ? "unknown" : "fail",
    data: { reason: "nobody answered in time", answered: false },
  });
  node.send("db", { type: "Rollback", by });
});

export const doctor = machine({
  id: "doctor",
  initial: "idle",
  on: { command: { actions: enqueue } },
  states: {
    idle: {
      always: { guard: "has something to ask", target: "busy", actions: startQueued },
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
      always: { guard: "all is answered", target: "idle", actions: finish },
      on: {
        Rows: answered,
        Written: answered,
        Committed: answered,
        Aborted: { guard: "answers this", target: "waiting" },
      },
      after: { patience: { target: "idle", actions: giveUp } },
    },
    waiting: { after: { backoff: "busy" } },
  },
});
