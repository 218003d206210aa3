/** Collects the facts for the pictures of the clients' phones, their attempts to pay, and the inside of the bank. */
import {
  defineChecks,
  figureMetric,
  nodeSelectors,
  numberOf,
  type Illustration,
  type Micros,
  type NodeId,
  type Outcome,
  type World,
} from "#sdk";
import { attemptsAfter, isCharged, type Attempts } from "./attempts.ts";
import type { PayerContext, Payment } from "./client.ts";
import { accountsOf, bankIn, bankOf, openingOf } from "./selectors.ts";
import {
  DURABLE_DEDUPE,
  isRecorded,
  ONE_TRANSACTION,
  totalOf,
  type Answered,
  type BankDisk,
  type Job,
} from "./state.ts";

export interface Customer {
  readonly id: NodeId;
  /** The latest payment, and what the app knows about it. */
  readonly payment: Payment | null;
  readonly screen: Outcome | "idle" | "waiting" | "forgot" | "off";
  readonly tries: number;
  /** Whether the app gives up after its timeout instead of retrying. */
  readonly givesUp: boolean;
  /** The taps on “Pay” that the app has saved for later. */
  readonly taps: number;
  readonly attempts: Attempts;
  readonly isOverpaid: boolean;
  /** Whether “Pay” was tapped twice for the latest payment. */
  readonly isRetapped: boolean;
}

/** One of the changes that a payment makes on disk. */
export interface Change {
  readonly text: string;
  /** A repeated change was saved by a payment that had already run. */
  readonly state: "writing" | "saved" | "repeated" | "lost";
}

/** A time during which the bank wasn't running. */
export interface Outage {
  readonly status: "crashed" | "paused";
  readonly from: Micros;
  readonly until: Micros | null;
}

export interface Account {
  readonly owner: NodeId;
  readonly coins: number;
  readonly opening: number;
  /** The coins that have left the account. In the lab, which never ends, it's only the net loss. */
  readonly spent: number;
}

export interface Bank {
  readonly id: NodeId;
  readonly accounts: readonly Account[];
  /** The deduplication table, or null if the clients don't use IDs. */
  readonly ids: readonly (Answered & { readonly client: NodeId })[] | null;
  readonly keepsIdsInMemory: boolean;
  /** The changes of the latest payment, or null if the picture isn't about them. */
  readonly changes: readonly Change[] | null;
  readonly isAtomic: boolean;
  /** The coins that left one account and will never reach another. */
  readonly missing: number;
}

export interface Street {
  readonly customers: readonly Customer[];
  readonly bank: Bank;
  /** The bank's latest outage. */
  readonly outage: Outage | null;
  /** How long a client waits for a response before it retries. */
  readonly timeout: Micros;
  readonly isLab: boolean;
}

type Writing = {
  readonly job: Job;
  readonly phase: "writing" | "done" | "crashed";
  /** Whether the job's ID goes to disk. */
  readonly savesId: boolean;
} | null;

interface History {
  readonly attempts: Attempts;
  readonly writing: Writing;
  readonly outage: Outage | null;
  /** Each client's latest payment for which “Pay” was tapped again while it was still waiting. */
  readonly retapped: Readonly<Record<NodeId, number>>;
}

/** The lab shows this many of each client's attempts. */
const LAB_ATTEMPTS = 2;

const clients = nodeSelectors<PayerContext>("client");

function writingAfter(old: Writing, world: World): Writing {
  const bank = bankOf(world);
  if (bank?.job) {
    const { job, rules } = bank;
    const savesId = isRecorded(job.request) && rules[DURABLE_DEDUPE] !== false;
    return job === old?.job && savesId === old.savesId ? old : { job, phase: "writing", savesId };
  }
  return old?.phase === "writing" ? { ...old, phase: bank ? "done" : "crashed" } : old;
}

function outageAfter(old: Outage | null, time: Micros, world: World): Outage | null {
  const { status } = world.node(bankIn(world));
  if (status === "up") return old?.until === null ? { ...old, until: time } : old;
  return old?.until === null && old.status === status ? old : { status, from: time, until: null };
}

function changesOf(writing: Writing, attempts: Attempts): Change[] {
  if (writing?.job.answer !== "Done") return [];
  const { job, phase, savesId } = writing;
  const { client, to, amount, id } = job.request;
  const isRepeat =
    phase === "done" &&
    attempts.findLast((one) => one.client === client && isCharged(one))?.result === "twice";
  const moved = isRepeat ? "repeated" : "saved";
  const change = (text: string, isSaved: boolean, saved: Change["state"] = "saved"): Change => ({
    text,
    state: isSaved || phase === "done" ? saved : phase === "crashed" ? "lost" : "writing",
  });
  return [
    change(`${client}\n−${amount}`, job.debited, moved),
    change(`${to}\n+${amount}`, job.credited, moved),
    ...(savesId ? [change(`ID\n#${id}`, false)] : []),
  ];
}

function retappedAfter(old: History["retapped"], cast: readonly NodeId[], world: World) {
  return cast.reduce((retapped, id) => {
    const app = clients.getContext(world.node(id));
    const tap = app?.queue[0];
    const isSame = tap && tap.key === app.payment?.to && Number(tap.value) === app.payment?.amount;
    return isSame && retapped[id] !== app.op ? { ...retapped, [id]: app.op } : retapped;
  }, old);
}

/** Marks the payment after `op` as a duplicate, which it is to the user, although it has its own ID. */
function withSecondTap(attempts: Attempts, op: number | undefined): Attempts {
  if (op === undefined || !attempts.some((one) => one.op === op && isCharged(one))) return attempts;
  return attempts.map((one) =>
    one.op === op + 1 && isCharged(one) ? { ...one, result: "twice" } : one,
  );
}

function customerOf(id: NodeId, history: History, isLab: boolean, world: World): Customer {
  const node = world.node(id);
  const app = clients.getContext(node);
  const own = history.attempts.filter(({ client }) => client === id);
  // In the lab, every click is meant as a new payment, and only the latest payment affects a client's mood.
  const attempts = isLab ? own.slice(-LAB_ATTEMPTS) : withSecondTap(own, history.retapped[id]);
  const recent = isLab ? own.filter(({ op }) => op === own.at(-1)!.op) : attempts;
  // Only a restart leaves an app that has sent a request without its outcome.
  const settled = app ? (app.last ?? (own.length > 0 ? "forgot" : "idle")) : "off";
  return {
    id,
    payment: app?.payment ?? null,
    screen: app && node.calls.length > 0 ? "waiting" : settled,
    tries: app?.attempts ?? 0,
    givesUp: world.settings.parameters["mode"] === "at-most-once",
    taps: app?.queue.length ?? 0,
    attempts,
    isRetapped: !isLab && (own.at(-1)?.op ?? 0) <= (history.retapped[id] ?? -Infinity) + 1,
    isOverpaid: recent.some(({ result }) => result === "twice"),
  };
}

const spentBy = (owner: NodeId, attempts: Attempts): number =>
  attempts.reduce((sum, one) => sum + (one.client === owner && isCharged(one) ? one.amount : 0), 0);

function bankAfter(
  { writing, attempts }: History,
  showsWrites: boolean,
  isLab: boolean,
  world: World,
): Bank {
  const { rules, parameters } = world.settings;
  const [id, live] = [bankIn(world), bankOf(world)];
  const [accounts, opening] = [accountsOf(world), openingOf(world)];
  const table = live?.answered ?? (world.node(id).disk as BankDisk).saved ?? {};
  const moving = live?.job?.debited && !live.job.credited ? live.job.request.amount : 0;
  const isAtomic = rules[ONE_TRANSACTION] !== false;
  return {
    id,
    accounts: Object.entries(accounts).map(([owner, coins]) => ({
      owner,
      coins,
      opening: opening[owner] ?? 0,
      spent: Math.max((opening[owner] ?? 0) - coins, isLab ? 0 : spentBy(owner, attempts)),
    })),
    ids:
      parameters["mode"] === "effectively-once"
        ? Object.entries(table).map(([client, row]) => ({ client, ...row }))
        : null,
    keepsIdsInMemory: rules[DURABLE_DEDUPE] === false,
    changes: showsWrites || !isAtomic ? changesOf(writing, attempts) : null,
    isAtomic,
    missing: totalOf(opening) - totalOf(accounts) - moving,
  };
}

/** Names the design in use, once the clients retry. */
function titleOf({ customers, bank, isLab }: Street): string {
  if (isLab) return "Did the payment go through? (latest tries)";
  if (customers.some(({ givesUp }) => givesUp)) return "Did the payment go through?";
  return bank.ids ? "Retries with IDs" : "Retrying after a timeout";
}

const { defineMetric } = defineChecks();

/** Creates a picture of these clients and the bank. With `isTimeline`, it draws the first client's attempts to scale. */
export const street = (
  id: string,
  cast: readonly NodeId[],
  { showsWrites = false, isLab = false, isTimeline = false } = {},
) =>
  defineMetric<History>({
    id,
    current: true,
    start: () => ({ attempts: [], writing: null, outage: null, retapped: {} }),
    step: ({ attempts, writing, outage, retapped }, step, world) => ({
      attempts: attemptsAfter(attempts, step, world),
      writing: writingAfter(writing, world),
      outage: outageAfter(outage, world.time, world),
      retapped: retappedAfter(retapped, cast, world),
    }),
    read: () => [],
    figure(history, world): Illustration<Street> {
      const facts = {
        customers: cast.map((client) => customerOf(client, history, isLab, world)),
        isLab,
        outage: history.outage,
        timeout: numberOf(world.settings.parameters["resend"]),
        bank: bankAfter(history, showsWrites, isLab, world),
      };
      return {
        type: "illustration",
        name: isTimeline ? "exactly-once/patience" : "exactly-once/street",
        title: isTimeline ? "How long should Bob wait?" : titleOf(facts),
        facts,
      };
    },
  });

/** The copies of one client's payment, and how many of them the bank paid. */
export interface Case {
  readonly client: NodeId;
  readonly attempts: Attempts;
  readonly charges: number;
}

export interface Dilemma {
  readonly once: readonly Case[];
  readonly retried: readonly Case[];
}

/** Compares how two clients' payments stood after their first request, and after a retry. */
export const dilemma = defineMetric<Attempts>({
  id: "dilemma",
  current: true,
  start: () => [],
  step: attemptsAfter,
  read: () => [],
  figure(all): Illustration<Dilemma> {
    const payers = [...new Set(all.map(({ client }) => client))].slice(0, 2);
    const after = (copies: number): Case[] =>
      payers.map((client) => {
        const own = all.filter((one) => one.client === client);
        const attempts = own.filter(({ op }) => op === own.at(-1)!.op).slice(0, copies);
        return { client, attempts, charges: attempts.filter(isCharged).length };
      });
    return {
      type: "illustration",
      name: "exactly-once/dilemma",
      title: "Send once, or retry?",
      facts: { once: after(1), retried: after(2) },
    };
  },
});

const whatIf = (id: string, picture: Pick<Illustration<null>, "name" | "title">) =>
  figureMetric(id, (): Illustration<null> => ({ type: "illustration", ...picture, facts: null }));

const stream = (id: string, isAtomic: boolean) =>
  figureMetric(id, (): Illustration<boolean> => ({
    type: "illustration",
    name: "exactly-once/stream",
    title: `Adding up payments with ${isAtomic ? "a transaction" : "separate writes"}`,
    facts: isAtomic,
  }));

/** These pictures show cases that the lesson doesn't simulate. */
export const whatIfs = [
  stream("stream", false),
  stream("atomic-stream", true),
  whatIf("copies", { name: "exactly-once/copies", title: "Which requests are safe to repeat?" }),
  whatIf("write-order", { name: "exactly-once/order", title: "Is any order of writes safe?" }),
  whatIf("names", { name: "exactly-once/names", title: "How many times can a payment run?" }),
];
