/** The text that this protocol shows to learners. */
import {
  crashExperimentLogEvents,
  crashExperimentParameter,
  workloadParameter,
  integerRange,
  type LogEvents,
  type Parameter,
  type Rule,
} from "#sdk";
import { INTERSECT, PHASE_1 } from "./state.ts";

// What servers tell of themselves. For a child, cooks keep copies of a recipe with numbered lines, and a head cook dictates it.

export const LAMPORT = "Lamport 2001, §3";

interface OfBallot {
  readonly ballot: number;
}
interface OfSlot {
  readonly slot: number;
}
type OfCommand = OfSlot & { readonly command: string };

/** `id` tells apart commands that read alike. */
export type Acceptance = OfCommand & OfBallot & { readonly id: string };

export const logEvents = {
  ...crashExperimentLogEvents,
  preparing: (node, { ballot, first }: OfBallot & { first: number }) => ({
    eli5: `${node} wants to be head cook, and asks what the others have written.`,
    expert: `${node} starts phase 1 with ballot ${ballot}, for all slots from ${first} on.`,
    source: LAMPORT,
  }),
  promised: (node, { ballot, leader }: OfBallot & { leader: string }) => ({
    eli5: `${node} promises to listen to ${leader}.`,
    expert: `${node} promises ballot ${ballot} for all slots, and reports its entries to ${leader}.`,
    source: LAMPORT,
  }),
  leading: (node, { ballot }: OfBallot) => ({
    eli5: `${node} is head cook now.`,
    expert: `${node} leads with ballot ${ballot}. From now on it runs phase 2 only.`,
    source: LAMPORT,
    weight: "turn",
  }),
  "lost-quorum": (node, { ballot }: OfBallot) => ({
    eli5: `Too few cooks answer ${node}, so it stops being head cook.`,
    expert: `${node} hasn’t heard from a phase 2 quorum since its last check, so it stops leading ballot ${ballot}.`,
    source: "Ongaro 2014, §6.2",
    weight: "turn",
  }),
  adopted: (node, { slot, command, ballot }: OfCommand & OfBallot) => ({
    eli5: `${node} keeps “${command}” in line ${slot}.`,
    expert: `${node} proposes “${command}” for slot ${slot} again: its ballot, ${ballot}, is the highest that ${node} knows of there.`,
    source: LAMPORT,
  }),
  "gap-filled": (node, { slot }: OfSlot) => ({
    eli5: `${node} puts “do nothing” in the empty line ${slot}.`,
    expert: `${node} knows of no value for slot ${slot}, and proposes a no-op.`,
    source: LAMPORT,
  }),
  accepted: (node, { slot, command, ballot }: Acceptance) => ({
    eli5: `${node} pencils “${command}” into line ${slot}.`,
    expert: `${node} accepts “${command}” for slot ${slot} with ballot ${ballot}.`,
    weight: "detail",
  }),
  refused: (node, { ballot, promised }: OfBallot & { promised: number }) => ({
    eli5: `${node} no longer listens to the cook with number ${ballot}.`,
    expert: `${node} refuses ballot ${ballot}, because it has promised ${promised}.`,
    source: "Lamport 2001, §2.2",
  }),
  chosen: (node, { slot, command }: OfCommand & { tries: number }) => ({
    eli5: `${node} knows that enough cooks have “${command}” in line ${slot}.`,
    expert: `${node} learns that “${command}” is chosen for slot ${slot}.`,
    source: LAMPORT,
  }),
  blocked: (node, { slot, gap }: OfSlot & { gap: number; waiting: number }) => ({
    eli5: `${node} cannot cook line ${slot} before line ${gap}.`,
    expert: `${node} cannot apply slot ${slot}: it does not know the chosen value of slot ${gap}.`,
    source: LAMPORT,
  }),
  resent: (node, { slot }: OfSlot) => ({
    eli5: `${node} calls out line ${slot} again.`,
    expert: `${node} has no quorum for slot ${slot} yet, and sends its accepts again.`,
    source: LAMPORT,
  }),
  applied: (node, { first, last }: { first: number; last: number }) => ({
    eli5: `${node} has cooked up to line ${last}.`,
    expert: `${node} applies ${first === last ? `slot ${last}` : `slots ${first} to ${last}`}.`,
    weight: "detail",
  }),
} satisfies LogEvents;

// What the log's promise is called, and what is said when it breaks.

export const oneValueInfo = {
  id: "one-value-per-slot",
  title: "One value per slot",
  eli5: "Once a command is chosen for a slot, no other command is chosen for it.",
  source: LAMPORT,
};

export const twoValues = (first: Acceptance, second: Acceptance) => ({
  eli5: `Line ${first.slot} was settled twice: as “${first.command}”, and as another step, “${second.command}”.`,
  expert: `Two commands are chosen for slot ${first.slot}: “${first.command}” with ballot ${first.ballot}, and “${second.command}” with ballot ${second.ballot}.`,
});

/** What the rows of the inspector are for. */
export const help = {
  promised: "The highest ballot that it has promised. It accepts nothing lower, in any slot.",
  applied: "It has applied all slots up to this one, in order.",
  store: "The state machine: what the applied commands have written.",
  "phase 1 quorum": "How many promises a new leader needs, including its own.",
  "phase 2 quorum": "How many servers must accept a value, including the leader.",
  "under way": "Slots that it has proposed and that still lack a quorum.",
};

// The rules that protect chosen slots from a new leader, and who keeps them.

export const rules: readonly Rule[] = [
  {
    id: PHASE_1,
    label: "phase 1 on takeover",
    eli5: "A new head cook first asks what the others have written. Without it, a line that was settled may be written over.",
    expert:
      "A new leader runs phase 1 for all open slots before it proposes. Off: it takes a higher ballot and trusts its own log.",
    source: LAMPORT,
    realWorld:
      "Google’s Chubby omits phase 1 only while its master stays the same. The master even repeats it now and then: in a loaded system, in under one per cent of the instances (Chandra et al. 2007).",
  },
  {
    id: INTERSECT,
    label: "quorums intersect",
    eli5: "A new head cook asks so many cooks that one of them must know each settled line. With one cook fewer, a line can be missed.",
    expert:
      "The two quorums together are larger than the cluster: Q1 + Q2 = N + 1. Off: a new leader needs one promise fewer, but always its own.",
    source: "Howard, Malkhi & Spiegelman 2016",
    realWorld:
      "Howard, Malkhi and Spiegelman showed in 2016 that Paxos needs no majorities: only quorums of different phases must intersect.",
  },
];

// What a learner may set: the size of cluster and quorums, and the load.

export const NOT_BOTH = "the crash drill needs an idle leader: set the load to 0, or the drill off";

export const parameters: readonly Parameter[] = [
  {
    id: "servers",
    range: integerRange(3, 9),
    label: "Servers",
    help: "How many servers keep the log.",
    values: ["3", "5"].map((value) => ({ value, label: value })),
    atStart: true,
  },
  {
    id: "quorum",
    range: integerRange(1, 9),
    label: "Phase 2 quorum",
    help: "How many servers must accept a value. The fewer they are, the more promises a new leader needs.",
    values: [
      { value: "majority", label: "Majority" },
      { value: "1", label: "1" },
      { value: "2", label: "2" },
      { value: "all", label: "All" },
    ],
    atStart: true,
  },
  {
    id: "load",
    range: integerRange(0, 1_000),
    label: "Extra commands per second",
    help: "How many commands a second an application on the leader adds to those of the clients.",
    values: [
      { value: "0", label: "0" },
      { value: "100", label: "100", costly: true },
      { value: "1000", label: "1,000", costly: true },
    ],
  },
  crashExperimentParameter,
  workloadParameter,
];
