/**
 * The bank. It serves one request after another: a transfer is a debit, a credit and a record of what was answered, and is
 * answered when these are on disk. The record is the dedupe table: for each client the id of its last request and the answer, as
 * Birrell and Nelson's servers keep the last call of each caller (1984). A copy of that request is answered from the table and
 * moves nothing; a copy of an older one is thrown away.
 *
 * This variant writes debit, credit and record in one transaction, so that a crash leaves all of it or nothing, and keeps the table
 * on disk beside the accounts, so that a crash does not make copies new again. Requests without an id are done as often as they come.
 */
import { listProtocol, type BootEvent } from "#sdk";
import type { Answer, BankMessage } from "./messages.ts";
import type { bankLogEvents, Part } from "./text.ts";
import * as state from "./state.ts";
import type { BankConfig, BankContext, Request } from "./state.ts";

/** Of the request that has waited for longest, if any waits. */
const oldest =
  (holds: (bank: BankContext, request: Request) => boolean) =>
  (bank: BankContext): boolean =>
    bank.queue.length > 0 && holds(bank, bank.queue[0]!);

const builder = listProtocol<BankContext, typeof bankLogEvents, BankMessage>()({
  guards: {
    "dedupe: answered before": oldest(
      (bank, request) => state.answerBefore(bank, request) !== null,
    ),
    "dedupe: older than answered": oldest(state.isOutdated),
    "nothing to write": oldest(
      (bank, request) => !state.isCovered(bank, request) && !state.isRecorded(request),
    ),
    "one transaction": oldest(({ rules }) => rules[state.ONE_TRANSACTION] !== false),
    covered: oldest(state.isCovered),
    "has a request": oldest(() => true),
    "has an id": ({ job }) => state.isRecorded(job!.request),
  },
  delays: { diskWrite: ({ config }) => config.diskWrite },
});
const { assign, log, send } = builder;

const reply = ({ client, op }: Request, type: Answer["type"]) => ({
  to: client,
  message: { type, op } satisfies Answer,
});
const finish = assign(() => ({ job: null }));
const answerJob = send(({ job }) => reply(job!.request, job!.answer));

/** Rows of the dedupe table that are kept in memory only stay out of it. */
const persist = builder.persist((bank) => ({
  accounts: bank.accounts,
  answered: state.durableRows(bank),
}));

const logMoved = (part: Part) =>
  log("moved", ({ job, accounts }) => {
    const { request, answer } = job!;
    return answer === "Done" ? { ...request, part, left: accounts[request.client]! } : null;
  });
const rejectionData = (request: Request, { accounts }: BankContext) => ({
  ...request,
  holds: accounts[request.client] ?? 0,
});
const logRefused = log("refused", (bank) =>
  bank.job!.answer === "Refused" ? rejectionData(bank.job!.request, bank) : null,
);

/** The bank. `config` of its node is {@link BankConfig}. */
export const bankNode = builder.machine({
  id: "bank",
  context: ({ input }) => ({
    ...state.initialContext(input.disk, input.config as BankConfig, input.settings.rules),
  }),
  // What it has written before tells a restart from the first start.
  entry: log("woke", ({ answered }, { input }: BootEvent) =>
    "answered" in input.disk ? { rows: Object.keys(answered).length } : null,
  ),
  initial: "serving",
  on: {
    Transfer: {
      actions: assign((bank, { from, op, id, to, amount }) =>
        state.enqueue(bank, { client: from, op, id, to, amount }),
      ),
    },
  },
  states: {
    serving: {
      always: [
        {
          guard: "dedupe: answered before",
          actions: [
            send((bank) => reply(bank.queue[0]!, state.answerBefore(bank, bank.queue[0]!)!.answer)),
            log("answered-again", (bank) => {
              const request = bank.queue[0]!;
              return { ...request, answer: state.answerBefore(bank, request)!.answer };
            }),
            assign(state.dequeue),
          ],
        },
        {
          guard: "dedupe: older than answered",
          actions: [
            log("ignored-old", ({ queue, answered }) => {
              const request = queue[0]!;
              return { ...request, last: answered[request.client]!.id };
            }),
            assign(state.dequeue),
          ],
        },
        {
          guard: "nothing to write",
          actions: [
            send(({ queue }) => reply(queue[0]!, "Refused")),
            log("refused", (bank) => rejectionData(bank.queue[0]!, bank)),
            assign(state.dequeue),
          ],
        },
        { guard: "one transaction", target: "writing.transaction", actions: assign(state.begin) },
        { guard: "covered", target: "writing.debit", actions: assign(state.begin) },
        { guard: "has a request", target: "writing.record", actions: assign(state.begin) },
      ],
    },
    writing: {
      initial: "transaction",
      states: {
        transaction: {
          after: {
            diskWrite: {
              target: "#bank.serving",
              actions: [
                assign(state.complete),
                persist,
                answerJob,
                logMoved("all"),
                logRefused,
                finish,
              ],
            },
          },
        },
        debit: {
          after: {
            diskWrite: {
              target: "credit",
              actions: [assign(state.debit), persist, logMoved("debit")],
            },
          },
        },
        credit: {
          after: {
            diskWrite: [
              {
                guard: "has an id",
                target: "record",
                actions: [assign(state.credit), persist, logMoved("credit")],
              },
              {
                target: "#bank.serving",
                actions: [assign(state.credit), persist, logMoved("credit"), answerJob, finish],
              },
            ],
          },
        },
        record: {
          after: {
            diskWrite: {
              target: "#bank.serving",
              actions: [assign(state.record), persist, answerJob, logRefused, finish],
            },
          },
        },
      },
    },
  },
});
