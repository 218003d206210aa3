/** The text that this protocol shows to learners. */
import {
  workloadParameter,
  type Intervention,
  type LogEvents,
  type NodeId,
  type Parameter,
  type Rule,
} from "#sdk";
import { participantsParameter } from "../two-phase-commit/topology.ts";
import { logEvents as twoPhase } from "../two-phase-commit/text.ts";
import type { Decision, Tx } from "../two-phase-commit/messages.ts";
import type { Stance } from "./messages.ts";
import { PROTOCOLS } from "./termination.ts";

// What three-phase commit tells beside the notes of two-phase commit. To a child it is the same party, with one more phone call.

interface TransactionData {
  readonly tx: Tx;
}
interface Decided extends TransactionData {
  readonly decision: Decision;
}
interface Proposed extends TransactionData {
  readonly stance: Stance;
}

const BHG = "BHG 1987, ch. 7";
const TERMINATION = `${BHG}, termination protocol`;
const E3PC = "Keidar and Dolev 1995";

const happens = (decision: Decision): string => (decision === "commit" ? "happens" : "is off");

export const logEvents = {
  ...twoPhase,
  "pre-commit-sent": (n, { tx }: TransactionData) => ({
    eli5: `${n} tells every shop: “All have promised T${tx}.”`,
    expert: `${n} has every Yes on T${tx} and sends a pre-commit. It has not decided yet.`,
    source: BHG,
  }),
  "commit-sent": (n, { tx, silent }: TransactionData & { readonly silent: readonly NodeId[] }) => ({
    eli5: `${n} writes “T${tx} happens” into its book and tells everybody.`,
    expert:
      silent.length === 0
        ? `${n} commits T${tx}: every participant has acknowledged the pre-commit.`
        : `${n} has no acknowledgement of the pre-commit from ${silent.join(", ")} in time, and commits T${tx} anyway.`,
    source: BHG,
    weight: "turn",
  }),
  "coordinator-asks": (n, { tx }: TransactionData) => ({
    eli5: `${n} does not know what has become of T${tx}, and asks the shops.`,
    expert: `${n} has sent a pre-commit for T${tx}, but cannot finish. The participants may have decided, so it asks them.`,
    source: BHG,
  }),
  adopted: (n, { tx, from, decision }: Decided & { readonly from: NodeId }) => ({
    eli5: `${n} hears from ${from} that T${tx} ${happens(decision)}, and writes it down.`,
    expert: `${n} learns the ${decision} of T${tx} from ${from}, and tells the client.`,
    source: BHG,
  }),
  accepted: (n, { tx, from, stance }: Proposed & { readonly from: NodeId }) => ({
    eli5: `${n} hears from ${from} that T${tx} will probably ${stance === "committable" ? "happen" : "be off"}.`,
    expert: `${n} is ${stance} for T${tx}: it has written that to disk and acknowledges to ${from}.`,
    source: stance === "committable" ? BHG : E3PC,
  }),
  "took-over": (n, { tx }: TransactionData) => ({
    eli5: `${n} has waited long enough. It asks the other shops what they know about T${tx}.`,
    expert: `${n} has timed out on T${tx}. As backup coordinator it asks the other participants for their states.`,
    source: TERMINATION,
    weight: "turn",
  }),
  proposed: (n, { tx, stance }: Proposed) =>
    stance === "committable"
      ? {
          eli5: `One shop knows that all have promised T${tx}. ${n} passes that on.`,
          expert: `${n} has found a committable participant, and sends a pre-commit for T${tx} to all.`,
          source: TERMINATION,
        }
      : {
          eli5: `${n} tells the other shops that it is going to call T${tx} off.`,
          expert: `${n} has a majority whose latest state is not committable, and sends a pre-abort for T${tx}.`,
          source: E3PC,
        },
  terminated: (n, { tx, decision, among }: Decided & { readonly among: readonly NodeId[] }) => ({
    eli5: `${n} says in the planner’s place that T${tx} ${happens(decision)}.`,
    expert: `${n} ${decision}s T${tx} as backup coordinator, from the states of ${among.join(", ")}.`,
    source: TERMINATION,
    weight: "turn",
  }),
  "too-few": (n, { tx }: TransactionData) => ({
    eli5: `Too few shops answer ${n}. It keeps waiting for news of T${tx}.`,
    expert: `${n} is blocked on T${tx}: those that answer cannot rule out that the others have decided.`,
    source: TERMINATION,
    weight: "turn",
  }),
  "decided-alone": (n, { tx, decision }: Decided) => ({
    eli5: `${n} asks nobody, and guesses that T${tx} ${happens(decision)}.`,
    expert: `${n} ${decision}s T${tx} by its own state, without asking anybody.`,
    source: TERMINATION,
    weight: "turn",
  }),
} satisfies LogEvents;

// What this lesson's own promise is called, and what it takes for granted.

export const onlyCrashes = {
  id: "ac1-under-crashes",
  title: "AC1, as long as nodes only crash",
  eli5: "Either everybody does it, or nobody does, as long as the phones work.",
  source: "BHG 1987, ch. 7",
};

export const SYNCHRONY = "this holds only while every running node answers in time";

export const assumptionViolations: Partial<Record<Intervention["type"], string>> = {
  partition: "the network was split",
  cut: "a link was cut",
  stall: "a link was stalled",
  loss: "a link began to lose messages",
  drop: "a message was dropped",
  latency: "a link became slow",
  delay: "a message was delayed",
  move: "a message was moved",
  hold: "messages or timers were held",
  pause: "a node was paused",
  slow: "a node became slow",
  fire: "a timer was fired early",
};

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: "ask-the-others",
    label: "ask the others",
    eli5: "If the planner is silent, ask the other shops before you do anything. One of them may know more than you.",
    expert:
      "With three phases, a participant that times out runs the termination protocol. Off: it commits if it has a pre-commit and aborts if not. A pre-commit that reaches only some then splits the decision.",
    source: "BHG 1987, ch. 7",
    realWorld:
      "Keidar and Dolev’s E3PC (1995) keeps it, and asks for more: a majority must answer before anybody decides.",
  },
  {
    id: "ask-after-restart",
    label: "ask after a restart",
    eli5: "After a nap, ask what has happened. The others have not waited for you.",
    expert:
      "With three phases, a participant that restarts prepared asks for the decision. Off: it commits if its log holds a pre-commit and aborts if not, although the others may have decided otherwise meanwhile.",
    source: "BHG 1987, ch. 7",
    realWorld:
      "Skeen and Stonebraker (1983) studied recovery without asking anybody. They call it independent recovery, and prove that it works for a limited class of failures only.",
  },
];

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "protocol",
    label: "Protocol",
    help: "How the transaction is decided. Turning it begins a new run.",
    atStart: true,
    values: [
      {
        value: PROTOCOLS.three,
        label: "3PC",
        help: "Three phases. The participants that answer in time finish without the others.",
      },
      {
        value: PROTOCOLS.two,
        label: "2PC",
        help: "Two phases. Prepared participants ask each other, and wait if nobody knows the decision.",
      },
      {
        value: PROTOCOLS.quorums,
        label: "E3PC",
        help: "Three phases with quorums. Only a majority of the participants may finish without the others.",
      },
    ],
  },
  participantsParameter,
  workloadParameter,
];
