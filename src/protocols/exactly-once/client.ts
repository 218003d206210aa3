/**
 * A client of the bank: pays from the account of its own name, one transfer at a time. What it promises itself of a transfer is settled
 * when it begins, and how it goes about it follows from that:
 *
 * - at most once: it asks once. When nobody answers it gives up, and does not know whether the money was moved.
 * - at least once: it asks until it is answered, and gives the request no id. “Refused” tells it of one copy only: another may have been done.
 * - effectively once: it asks until it is answered, with the same id each time.
 */
import {
  drawAgain,
  enqueue,
  formatValue,
  lastOpNumber,
  listProtocol,
  pick,
  thinkTime,
  numberOf,
  type ManualRequest,
  type Micros,
  type NodeEvent,
  type NodeId,
  type Operation,
  type Outcome,
  type ThinkTime,
} from "#sdk";
import type { Answer, Guarantee, BankMessage } from "./messages.ts";
import type { payerLogEvents } from "./text.ts";

/** A client's parameters. Times are local µs. */
export interface PayerConfig extends ThinkTime {
  readonly bank: NodeId;
  /** Everybody who has an account. */
  readonly accounts: readonly string[];
  /** When it first thinks of a payment. */
  readonly firstThought: Micros;
  /** How many coins a payment of the workload moves. */
  readonly amounts: readonly number[];
  /** How long it waits for an answer when it asks only once. */
  readonly timeout: Micros;
}

export interface Payment {
  readonly to: string;
  readonly amount: number;
}

export interface PayerContext {
  readonly id: NodeId;
  readonly config: PayerConfig;
  readonly parameters: Readonly<Record<string, string>>;
  /** The transfer under way or last asked for; 0 before the first. On disk, so that no id is used twice. */
  readonly op: number;
  readonly payment: Payment | null;
  readonly guarantee: Guarantee;
  /** How often it has asked for it. */
  readonly attempts: number;
  /** Payments asked by hand that wait their turn. */
  readonly queue: readonly Operation[];
  /** What it knows of its last transfer. */
  readonly last: Outcome | null;
}

/** The payment that an operation asks for; null where the words make none. */
function paymentIn({ key = "", value }: Operation, { id, config }: PayerContext): Payment | null {
  const amount = Number(value);
  const fits = Number.isSafeInteger(amount) && amount > 0;
  return fits && key !== id && config.accounts.includes(key) ? { to: key, amount } : null;
}

const builder = listProtocol<PayerContext, typeof payerLogEvents, BankMessage>()({
  guards: {
    "has something to pay": ({ queue }) => queue.length > 0,
    "is a payment": (payer, { operation }: ManualRequest) => paymentIn(operation, payer) !== null,
    working: ({ parameters }) => parameters["workload"] !== "off",
    "answers this": (payer, { op }: Answer) => op === payer.op,
    "answers every copy": ({ op, guarantee }, answer: Answer) =>
      answer.op === op && guarantee !== "at-least-once",
    "asks again": ({ guarantee }) => guarantee !== "at-most-once",
    "asks once": ({ guarantee }) => guarantee === "at-most-once",
  },
  delays: {
    firstThought: ({ config }) => config.firstThought,
    thinkTime,
    resendInterval: ({ parameters }) => numberOf(parameters["resend"]),
    patience: ({ config }) => config.timeout,
  },
});
const { assign, log } = builder;

/** Every copy of a request is this very message. */
const sendRequest = builder.send(({ op, payment, guarantee, config }) => {
  const id = guarantee === "at-least-once" ? null : op;
  return { to: config.bank, message: { type: "Transfer", op, id, ...payment! } };
});

/** Begins a payment, with the guarantee that is in force now. */
const begin = <E extends NodeEvent>(choose: (payer: PayerContext, event: E) => Payment) => [
  assign((payer, event: E) => ({
    op: payer.op + 1,
    payment: choose(payer, event),
    guarantee: payer.parameters["mode"] as Guarantee,
    attempts: 1,
  })),
  // Before it is sent: an id that is forgotten might be used for something else.
  builder.persist(({ op }) => ({ op })),
  builder.call(({ op, payment }) => ({
    op,
    operation: { f: "transfer", key: payment!.to, value: String(payment!.amount) },
  })),
  sendRequest,
];

const think = [
  {
    guard: "working",
    target: "asking",
    actions: begin(({ id, config }, { random }: NodeEvent) => ({
      to: pick(
        drawAgain(random, 1),
        config.accounts.filter((account) => account !== id),
      ),
      amount: pick(drawAgain(random, 2), config.amounts),
    })),
  },
  { target: "idle", reenter: true },
] as const;

/** A hand asked for what is no payment: to oneself, or of no whole number of coins. */
const logNoPayment = log("no-payment", (_, { operation }: ManualRequest) => ({
  to: operation.key ?? "",
  amount: formatValue(operation.value),
}));

const idle = {
  always: {
    guard: "has something to pay",
    target: "asking",
    actions: [
      ...begin((payer) => paymentIn(payer.queue[0]!, payer)!),
      assign(({ queue }) => ({ queue: queue.slice(1) })),
    ],
  },
  on: {
    command: [
      {
        guard: "is a payment",
        target: "asking",
        actions: begin((payer, { operation }: ManualRequest) => paymentIn(operation, payer)!),
      },
      { actions: logNoPayment },
    ],
  },
} as const;

/** The payment has come to this, as far as it knows. */
const end = (last: Outcome, answered: boolean, reason?: string) => [
  builder.return(({ op, guarantee }) => ({
    op,
    outcome: last,
    data: { mode: guarantee, answered, ...(reason === undefined ? {} : { reason }) },
  })),
  assign(() => ({ last })),
];

const requestLogData = ({ op, payment, attempts }: PayerContext) => ({ op, ...payment!, attempts });

/** A client of the bank. `config` of its node is {@link PayerConfig}. */
export const payerNode = builder.machine({
  id: "payer",
  context: ({ input }) => ({
    id: input.id,
    config: input.config as PayerConfig,
    parameters: input.settings.parameters,
    op: lastOpNumber(input),
    payment: null,
    guarantee: input.settings.parameters["mode"] as Guarantee,
    attempts: 0,
    queue: [],
    last: null,
  }),
  initial: "starting",
  states: {
    starting: { ...idle, after: { firstThought: think } },
    idle: { ...idle, after: { thinkTime: think } },
    asking: {
      on: {
        command: [{ guard: "is a payment", actions: assign(enqueue) }, { actions: logNoPayment }],
        Done: { guard: "answers this", target: "idle", actions: end("ok", true) },
        Refused: [
          {
            guard: "answers every copy",
            target: "idle",
            actions: end("fail", true, "the account did not hold as much"),
          },
          {
            guard: "answers this",
            target: "idle",
            actions: end("unknown", true, "this copy was refused, another may have been done"),
          },
        ],
      },
      after: {
        resendInterval: {
          guard: "asks again",
          target: "asking",
          reenter: true,
          actions: [
            assign(({ attempts }) => ({ attempts: attempts + 1 })),
            sendRequest,
            log("asks-again", requestLogData),
          ],
        },
        patience: {
          guard: "asks once",
          target: "idle",
          actions: [
            ...end("unknown", false, "nobody answered in time"),
            log("gave-up", requestLogData),
          ],
        },
      },
    },
  },
});
