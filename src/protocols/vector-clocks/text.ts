/** The text that this protocol shows to learners. */
import { integerRange, type LogEvents, type NodeId, type Parameter, type Rule } from "#sdk";
import { DURABLE_CLOCK, MERGE_ON_RECEIVE, type Dated, type Receipt } from "./machine.ts";
import { formatVector as print } from "./vector.ts";

// What processes tell of themselves: to a child, friends who write letters and each keep a sheet of three numbers.

const describeEvent = ({ event, vector }: Dated) =>
  ({ label: `${event}: ${print(vector)}`, mark: `(${print(vector)})`, weight: "event" }) as const;

export const logEvents = {
  local: (node, { event, vector }: Dated) => ({
    ...describeEvent({ event, vector }),
    eli5: `${node} does something: ${event}. Its own number goes up by one, and the sheet says ${print(vector)}.`,
    expert: `${event}, an event of ${node}: VC = (${print(vector)}).`,
    source: "Mattern 1989",
  }),
  sent: (node, { event, vector, to }: Dated & { readonly to: NodeId }) => ({
    ...describeEvent({ event, vector }),
    eli5: `${node} writes to ${to} and copies its sheet onto the letter: ${print(vector)}.`,
    expert: `${event}: ${node} sends to ${to} with VC = (${print(vector)}).`,
    source: "Fidge 1988",
  }),
  received: (node, { event, vector, from, stamp, own }: Receipt) => ({
    ...describeEvent({ event, vector }),
    eli5: `${node} reads the letter from ${from}: ${print(stamp)} there, ${print(own)} on its own sheet. Now its sheet says ${print(vector)}.`,
    expert: `${event}: ${node} receives (${print(stamp)}) from ${from} at (${print(own)}), and VC = (${print(vector)}).`,
    source: "Mattern 1989",
  }),
  woke: (node, { vector }: Pick<Dated, "vector">) => ({
    eli5: `${node} wakes up, and its sheet says ${print(vector)}.`,
    expert: `${node} restarts from disk with VC = (${print(vector)}).`,
    source: "Fidge 1988 considers no failures",
    weight: "event",
  }),
} satisfies LogEvents;

// What each promise is called, and what is said when it is broken.

export const invariantInfo = {
  strongClockCondition: {
    id: "clock-condition",
    title: "Strong clock condition: VC(e) < VC(f) ⇔ e → f",
    eli5: "The numbers say that one thing came before another exactly if it did.",
    source: "Fidge 1988; Mattern 1989; Schwarz & Mattern 1994",
  },
};

export const verdicts = {
  wrongOrder: (led: boolean, e: string, f: string, u: string, v: string) => ({
    eli5: led
      ? `${e} came before ${f}, but the numbers ${u} and ${v} do not show it.`
      : `The numbers ${u} of ${e} and ${v} of ${f} tell of an order that there never was.`,
    expert: led
      ? `${e} → ${f}, and not (${u}) < (${v}).`
      : `${e} has (${u}), ${f} has (${v}): the clocks order them, happened-before does not.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  VC: "For each process, by name, how many of its events are known here.",
  "last events": "With their clocks. p3 is the third event of p.",
  "next letter to": "It writes to the others in turn.",
};

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: MERGE_ON_RECEIVE,
    label: "merge on receive",
    eli5: "Who reads a letter copies every higher number from it onto its own sheet. Without it, the sheet does not know what the letter told.",
    expert:
      "A receipt takes the componentwise maximum of its own clock and the message’s before it ticks. Off: it only ticks, and the sending looks concurrent with its own receipt.",
    source: "Fidge 1988; Mattern 1989",
    realWorld:
      "Riak CS wrote a file’s manifest without first reading the clock of the one before it: versions that came one after the other looked concurrent and piled up as siblings under load. Since 2014 it can read first (basho/riak_cs pull request 1011).",
  },
  {
    id: DURABLE_CLOCK,
    label: "durable clock",
    eli5: "The sheet is kept in a drawer, so that a nap does not make one count from nothing again.",
    expert:
      "The clock is on disk before anything bears it. Off: after a restart a process counts from zero, names its events a second time, and its newer ones look older.",
    source: "Fidge 1988: a component never decreases",
    realWorld:
      "Riak, 2013 to 2015: a node that had lost its entry for a key began to count anew; its new write looked older than the others’ copies and was repaired out of existence. Each such beginning got a name of its own, a per-key epoch (basho/riak_kv issue 679, pull request 1094).",
  },
];

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "workload",
    label: "Automatic events",
    help: "How often processes do something, and write, by themselves.",
    values: [
      { value: "on", label: "Normal", help: "Each writes every two seconds or so." },
      { value: "busy", label: "Heavy", help: "About three times as often." },
      { value: "off", label: "Off", help: "Only when you fire a process’s timer." },
    ],
  },
  {
    id: "processes",
    label: "Processes",
    help: "How many processes there are. Each clock has that many entries.",
    values: ["3", "5", "9"].map((value) => ({ value, label: value })),
    range: integerRange(3, 9),
    atStart: true,
  },
];
