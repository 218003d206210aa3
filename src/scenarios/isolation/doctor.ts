/**
 * A doctor at a computer, one transaction at a time. If the store aborts it, the doctor's program waits a moment and does all of it
 * again, with what it reads then. If no answer comes, it gives up: before the commit was sent nothing has happened, afterwards
 * nobody knows.
 */
import { between, pick } from "../../kernel/chance.ts";
import type { Settings } from "../../kernel/settings.ts";
import { MILLISECOND } from "../../kernel/time.ts";
import * as client from "../../protocols/client-parts.ts";
import type { StepInput } from "../../protocols/machine.ts";
import { program } from "../../protocols/program.ts";
import type { notes } from "./en/notes.ts";
import type { Rollback, Statement } from "./messages.ts";
import { after, isAnswerTo, rowsOf, statementOf, writesOf, type Session } from "./session.ts";
import { hasDocuments } from "./settings.ts";

/** An operation has the number of the first transaction that tries it. */
export type Doctor = client.ClosedLoop & Session & Settings;

/** The workload draws evenly from this list. */
const WORK = ["sign-off", "sign-off", "sign-on", "sign-on", "admit", "admit", "count"];

const due = (doctor: Doctor) => statementOf(doctor, hasDocuments(doctor));
const mayCount = (doctor: Doctor) => ["Commit", "Replace"].includes(due(doctor)!.type);
const stays = (doctor: Doctor) => doctor.task === "sign-off" && !writesOf(doctor);

/** What it has written, or else what it has read. */
function resultOf(doctor: Doctor): string {
  const values = writesOf(doctor) ?? rowsOf(doctor).map(({ value }) => value);
  return stays(doctor) ? "stays on call" : Object.values(values).join(", then ");
}

const kit = program<Doctor, typeof notes, Statement | Rollback>()({
  guards: {
    "has something to ask": ({ queue }) => queue.length > 0,
    working: ({ knobs }) => knobs["workload"] !== "off",
    "answers this": isAnswerTo,
    "all is answered": (doctor) => due(doctor) === null,
  },
  delays: {
    thinkTime: ({ knobs }, luck) =>
      client.atWorkload(between(luck, 200 * MILLISECOND, 600 * MILLISECOND), knobs["workload"]),
    patience: () => 1_500 * MILLISECOND,
    backoff: (_, luck) => between(luck, 50 * MILLISECOND, 250 * MILLISECOND),
  },
});
const { change, send } = kit;

const begin = <E>(next: client.NextOperation<Doctor, E>) => [
  change((self, event: E) => ({ operation: next(self, event), op: self.number + 1, last: null })),
  kit.call(({ op, operation }) => ({ op, operation: operation! })),
];
const ask = send((self) => due(self) && { to: "db", message: due(self)! });
const goOn = { guard: "answers this", actions: [change(after), ask] } as const;

const finish = [
  kit.note("stays", (self) => (stays(self) ? {} : null)),
  change((it) => ({ last: { operation: it.operation!, outcome: "ok", value: resultOf(it) } })),
  kit.return(({ op, last }) => ({ op, outcome: "ok", value: last!.value })),
];

const about = { reason: "nobody answered in time", answered: false };
const giveUp = [
  kit.note("gave-up", (self) => ({ unsure: mayCount(self) })),
  kit.return((self) => ({ op: self.op, outcome: mayCount(self) ? "unknown" : "fail", about })),
  send(({ by }) => ({ to: "db", message: { type: "Rollback", by } })),
];

const NEW = { op: 0, operation: null, queue: [], last: null, task: "", answers: [] };

export const doctor = kit.machine({
  id: "doctor",
  context: ({ input }) => ({
    ...NEW,
    ...input.settings,
    by: input.id,
    number: client.lastOp(input),
  }),
  initial: "idle",
  on: { command: { actions: change(client.enqueue) } },
  states: {
    idle: client.idleState(kit, "busy", begin, (_, { luck }: StepInput) => ({
      f: pick(luck, WORK),
    })),
    busy: {
      entry: [
        change((self) => ({ number: self.number + 1, task: self.operation!.f, answers: [] })),
        kit.persist(({ number }) => ({ op: number })),
        ask,
      ],
      always: { guard: "all is answered", target: "idle", actions: finish },
      on: {
        Rows: goOn,
        Written: goOn,
        Committed: goOn,
        Aborted: { guard: "answers this", target: "waiting" },
      },
      after: { patience: { target: "idle", actions: giveUp } },
    },
    waiting: { after: { backoff: "busy" } },
  },
});
