/** The text that this protocol shows to learners. */
import { integerRange, SECOND, type LogEvents, type Parameter, type Rule } from "#sdk";
import { TONIGHT_ONLY, WAIT_FOR_CONFIRMATION } from "./rules.ts";
import { LONGEST_NIGHT } from "./schedule.ts";

// What the two generals tell of themselves. For a child, they are friends on both sides of a street who want to meet at the seesaw.

/** What a general knows of a night. */
export interface Known {
  readonly night: number;
  /** How many confirmations the plan asks for; null: it has heard of no plan. */
  readonly last: number | null;
  /** The number of the latest message that it has received: 0 is the plan, -1 none. */
  readonly received: number;
}

interface Numbered {
  readonly night: number;
  readonly number: number;
}

const GRAY = "Gray 1978";
const messageOf = (number: number) => (number === 0 ? "the plan" : `confirmation ${number}`);

export const logEvents = {
  planned: (node, { night, last }: { readonly night: number; readonly last: number }) => ({
    eli5: `${node} throws a paper plane across the street: “Seesaw tomorrow at eight?”`,
    expert: `${node} proposes to attack after night ${night} and asks for ${last} confirmation${last === 1 ? "" : "s"}.`,
    source: GRAY,
  }),
  received: (node, { night, number }: Numbered) => ({
    eli5: `A paper plane lands at ${node}.`,
    expert: `${node} has received ${messageOf(number)} of night ${night}.`,
    weight: "detail",
  }),
  confirmed: (node, { number }: Numbered) => ({
    eli5: `${node} throws one back: “Yours has come!”`,
    expert: `${node} sends confirmation ${number}.`,
    source: GRAY,
  }),
  attacked: (node, { night }: Known) => ({
    eli5: `It is eight, and ${node} walks to the seesaw.`,
    expert: `Dawn after night ${night}: ${node} has everything that it expects, and attacks.`,
    source: GRAY,
    weight: "turn",
  }),
  stayed: (node, { night, last, received }: Known) => ({
    eli5: `It is eight, and ${node} stays at home.`,
    expert: `Dawn after night ${night}: ${node} ${last === null ? "has no plan" : `lacks ${messageOf(received + 2)}`}, and stays in camp.`,
    source: GRAY,
    weight: "turn",
  }),
  outdated: (node, { night, number }: Numbered) => ({
    eli5: `A paper plane from yesterday lands at ${node}. It goes into the bin.`,
    expert: `${node} ignores ${messageOf(number)}: it is of night ${night}.`,
    source: "RFC 9293 §3.5",
  }),
  late: (node, { number }: Numbered) => ({
    eli5: `A paper plane lands at ${node} by day, and nobody looks at it.`,
    expert: `${node} gets ${messageOf(number)} by day, when it does not count.`,
    weight: "detail",
  }),
} satisfies LogEvents;

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: WAIT_FOR_CONFIRMATION,
    label: "wait for confirmation",
    eli5: "You go to the seesaw only if all the paper planes have come that you wait for. Without it you go as soon as you have had the idea.",
    expert:
      "A general attacks only if it has received every message that it expects. Off: it attacks as soon as it knows the plan, and a plan that was lost leaves the first general alone.",
    source: "Gray 1978",
    realWorld:
      "TCP waits: a server hands data on only after the third message of the handshake. TCP Fast Open gives that up to save a round trip, so a server may act on a repeated request (RFC 7413, 2014).",
  },
  {
    id: TONIGHT_ONLY,
    label: "tonight only",
    eli5: "A paper plane from yesterday does not count today.",
    expert:
      "Messages carry the number of their night, and others are ignored. Off: a late confirmation of last night is taken for tonight’s.",
    source: "RFC 9293 §3.5",
    realWorld:
      "TCP keeps it: the main reason for its three-way handshake is that old connection requests, which come late, must not be taken for new ones (RFC 9293, section 3.5).",
  },
];

// What a learner may set, and what that does.

const counts = (...values: readonly number[]) =>
  values.map((value) => ({ value: String(value), label: String(value) }));

export const parameters: readonly Parameter[] = [
  {
    id: "confirmations",
    label: "Confirmations (k)",
    help: "How many follow the plan: the first confirms the plan, the second confirms the first, and so on. It counts from the next night on.",
    values: counts(1, 0, 2, 3, 5, 10),
    range: integerRange(0, 40),
  },
  {
    id: "copies",
    label: "Copies per message",
    help: "How often each message is sent. One copy that arrives is enough.",
    values: counts(1, 2, 3, 10),
    range: integerRange(1, 20),
  },
  {
    id: "night",
    label: "Length of the night",
    help: "How much time the plan and all its confirmations have to arrive.",
    atStart: true,
    values: [
      { value: "1.5s", label: "1.5 s", help: "Enough for 11 confirmations." },
      { value: "5s", label: "5 s", help: "Enough for 40 confirmations." },
    ],
    range: { min: "1.5s", max: `${LONGEST_NIGHT / SECOND}s` },
    excludeFromSearch: true,
  },
];
