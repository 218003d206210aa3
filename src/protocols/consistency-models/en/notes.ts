/** Each note as a sentence: to a child (friends who keep sticker albums, and slips of paper), and to an expert with the paper's section. */
import type { NodeId } from "../../../kernel/behavior.ts";
import { formatValue } from "../../../kernel/operation.ts";
import type { VersionVector } from "../../../structures/version-vector.ts";
import type { LogEvents } from "../../notes.ts";

const BROADCAST = "Attiya & Welch 1994";
const MEMORY = "Ahamad et al. 1995";
const EPIDEMIC = "Demers et al. 1987";
const LAST_WINS = "Johnson & Thomas 1975";

/** An operation with its number. */
interface Numbered {
  readonly index: number;
  readonly what: string;
}

/** `missing`: numbers that should have come before. */
interface Early extends Numbered {
  readonly missing: readonly number[];
}

interface Write {
  readonly key: string;
  readonly value: unknown;
}

/** `missing`: writes that its origin had seen before. */
interface WithoutCauses extends Write {
  readonly origin: NodeId;
  readonly missing: readonly string[];
}

/** A write that takes the place of `before`. */
interface Taken extends Write {
  readonly from: NodeId;
  readonly before: unknown;
}

/** `x = 1` */
function format({ key, value }: Write): string {
  return `${key} = ${formatValue(value)}`;
}

function formatAll(writes: readonly Write[]): string {
  return writes.map(format).join(", ");
}

export function formatVector(vector: VersionVector): string {
  const entries = Object.entries(vector);
  return entries.map(([writer, count]) => `${writer}: ${count}`).join(", ") || "nothing";
}

export const logEvents = {
  ordered: (n, { index, what }: Numbered) => ({
    eli5: `${n} writes number ${index} on “${what}” and sends it to everybody.`,
    expert: `The sequencer ${n} gives “${what}” the number ${index}, delivers it and sends it to all.`,
    source: BROADCAST,
    weight: "detail",
  }),
  delivered: (n, { what, upTo }: { readonly what: readonly string[]; readonly upTo: number }) => ({
    eli5: `It is the turn of ${what.join(", ")} at ${n}.`,
    expert: `${n} delivers in the order of numbers: ${what.join(", ")}. All up to ${upTo} are delivered here.`,
    source: BROADCAST,
    weight: "detail",
  }),
  waits: (n, { index, what, missing }: Early) => ({
    eli5: `${n} gets number ${index}, but ${missing.join(", ")} has not come yet. It waits.`,
    expert: `${n} holds number ${index} (“${what}”) back until ${missing.join(", ")} has been delivered.`,
    source: BROADCAST,
  }),
  "out-of-turn": (n, { index, what, missing }: Early) => ({
    eli5: `${n} does number ${index} at once, although ${missing.join(", ")} has not come yet.`,
    expert: `Without the total order ${n} lets number ${index} (“${what}”) take effect before ${missing.join(", ")}.`,
    source: BROADCAST,
    weight: "turn",
  }),
  "entries-again": (
    n,
    { to, from }: { readonly to: readonly NodeId[]; readonly from: number },
  ) => ({
    eli5: `${n} has not heard from ${to.join(", ")} and sends them again what they lack, from number ${from} on.`,
    expert: `${n} sends again, from number ${from} on, what ${to.join(", ")} has not acknowledged, all in one message.`,
    source: BROADCAST,
    weight: "detail",
  }),
  "woke-in-order": (n, { delivered }: { readonly delivered: number }) => ({
    eli5: `${n} wakes up. What it had stuck in is still there, up to number ${delivered}.`,
    expert: `${n} restarts from disk, having delivered everything up to ${delivered}. What was waiting for its turn comes again.`,
    source: BROADCAST,
  }),
  written: (n, { saw, ...write }: Write & { readonly saw: VersionVector }) => ({
    eli5: `${n} sticks in ${format(write)}, says “done” at once, and tells the others afterwards.`,
    expert: `${n} writes ${format(write)} to its own copy and answers. To the others it goes with its causes: ${formatVector(saw)}.`,
    source: MEMORY,
    weight: "detail",
  }),
  "took-effect": (n, { what }: { readonly what: readonly Write[] }) => ({
    eli5: `${n} sticks in ${formatAll(what)}. Everything that came before it was there already.`,
    expert: `At ${n} takes effect, all causes being here: ${formatAll(what)}.`,
    source: MEMORY,
    weight: "detail",
  }),
  "lacks-causes": (n, { origin, missing, ...write }: WithoutCauses) => ({
    eli5: `${n} gets ${format(write)}, but something that ${origin} had seen before is still missing here. It waits.`,
    expert: `${n} holds ${format(write)} of ${origin} back: its causes ${missing.join(", ")} have not taken effect here.`,
    source: MEMORY,
  }),
  "too-early": (n, { origin, missing, ...write }: WithoutCauses) => ({
    eli5: `${n} sticks in ${format(write)} at once, although what ${origin} had seen before is missing here.`,
    expert: `Without causal delivery ${n} lets ${format(write)} of ${origin} take effect before its causes ${missing.join(", ")}.`,
    source: MEMORY,
    weight: "turn",
  }),
  "writes-again": (n, { to, writes }: Readonly<Record<"to" | "writes", readonly string[]>>) => ({
    eli5: `${n} has not heard from ${to.join(", ")} and sends its slips again.`,
    expert: `${n} sends ${writes.join(", ")} again to ${to.join(", ")}, of whom they have not been acknowledged.`,
    source: MEMORY,
    weight: "detail",
  }),
  "written-here": (n, { counter, ...write }: Write & { readonly counter: number }) => ({
    eli5: `${n} sticks in ${format(write)}, says “done” at once, and sends each of the others one slip.`,
    expert: `${n} writes ${format(write)} to its own copy with the stamp ${counter}, answers, and sends it to everybody once.`,
    source: LAST_WINS,
    weight: "detail",
  }),
  taken: (n, { from, before, ...write }: Taken) => ({
    eli5: `A slip of ${from} comes to ${n}: ${write.key} is ${formatValue(write.value)} now.`,
    expert: `${n} takes ${format(write)} of ${from} in place of ${formatValue(before)}.`,
    source: LAST_WINS,
    weight: "detail",
  }),
  "went-back": (n, { from, before, ...write }: Taken) => ({
    eli5: `An older slip of ${from} comes late to ${n}, and ${n} believes it: ${write.key} is ${formatValue(write.value)} again, not ${formatValue(before)}.`,
    expert: `${n} lets ${format(write)} of ${from}, an older stamp, take the place of ${formatValue(before)}: the weak store keeps what came last.`,
    source: LAST_WINS,
    weight: "turn",
  }),
  older: (
    n,
    { from, stays, ...write }: Write & { readonly from: NodeId; readonly stays: unknown },
  ) => ({
    eli5: `The slip “${write.key} is ${formatValue(write.value)}” brings ${n} nothing new. ${formatValue(stays)} stays.`,
    expert: `${n} drops ${format(write)} of ${from}: its own ${formatValue(stays)} bears a stamp no older.`,
    source: LAST_WINS,
    weight: "detail",
  }),
  "made-up": (n, { from, what }: { readonly from: NodeId; readonly what: readonly Write[] }) => ({
    eli5: `${n} puts its album beside that of ${from}, and finds what it had missed: ${formatAll(what)}.`,
    expert: `Anti-entropy: ${n} takes from ${from} what bears a newer stamp: ${formatAll(what)}.`,
    source: EPIDEMIC,
  }),
  woke: (n) => ({
    eli5: `${n} wakes up. What it had stuck in is still there.`,
    expert: `${n} restarts from disk with its copies and with what it had answered. What was under way to it is lost.`,
    source: MEMORY,
  }),
} satisfies LogEvents;
