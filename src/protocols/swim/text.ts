/** The text that this protocol shows to learners. */
import {
  formatSeconds,
  plural,
  integerRange,
  type LogEvents,
  type Micros,
  type NodeId,
  type Parameter,
} from "#sdk";
import type { Update } from "./messages.ts";

// Each note of a member as a sentence: to a child (tents in a circle, in the dark; in each a child with a list of all names, who calls the others), and to an expert with the source.

type Member = Omit<Update, "status">;
/** What somebody else tells of a member. */
type UpdateData = Member & { readonly from: NodeId };
/** A probe that has failed. `asked`: who was asked to ping, too. */
type Silence = Member & { readonly asked: readonly NodeId[] };
type Question = Pick<Silence, "member" | "asked"> & { readonly suspected: boolean };
/** `hasty`: at the first silence, without a suspicion. */
type Verdict = Member & Partial<Silence> & { readonly hasty: boolean };

const listed = (names: readonly NodeId[]) => names.join(", ");

export const logEvents = {
  "asks-others": (n, { member, asked, suspected }: Question) => ({
    label: "asks others",
    eli5: suspected
      ? `${n} hears nothing from ${member}, as before. ${listed(asked)} shall call once more.`
      : `${n} hears nothing from ${member}. Perhaps only the wind between the two is too loud: ${listed(asked)} shall call, too.`,
    expert: `${n} has no ack from ${member} within the round-trip time and sends ping-req to ${listed(asked)}.`,
    source: "Das, Gupta & Motivala 2002 §3.1",
    weight: suspected ? "detail" : "event",
  }),
  suspects: (n, { member, incarnation, asked }: Silence) => ({
    label: "suspects",
    eli5: `Nobody has heard ${member}. ${n} puts a question mark behind the name, lights a candle, and tells whomever it calls.`,
    expert: listed(asked)
      ? `No ack from ${member}, directly or by ${listed(asked)}: ${n} suspects it (incarnation ${incarnation}), starts the suspicion time-out and spreads the suspicion.`
      : `No ack from ${member}, and nobody else was asked: ${n} suspects it (incarnation ${incarnation}), starts the suspicion time-out and spreads the suspicion.`,
    source: "Das, Gupta & Motivala 2002 §4.2",
    weight: "turn",
  }),
  "still-silent": (n, { member }: Silence) => ({
    label: "still silent",
    eli5: `${member} is still silent. The question mark stays, and the candle burns on.`,
    expert: `${n}'s next probe of ${member} has failed, too; the suspicion stands and its time-out runs on.`,
    weight: "detail",
  }),
  confirms: (n, { member, incarnation, hasty }: Verdict) =>
    hasty
      ? {
          label: "declares failed",
          eli5: `${n} hears nothing from ${member} and crosses the name out at once.`,
          expert: `${n}'s probe of ${member} failed; without suspicions that is the verdict: confirmed as failed.`,
          source: "Das, Gupta & Motivala 2002 §3.1",
          weight: "turn",
        }
      : {
          label: "confirms",
          eli5: `${n}'s candle for ${member} has burnt down, and no “I’m here!” has come. ${n} crosses the name out.`,
          expert: `The suspicion time-out of ${member} (incarnation ${incarnation}) is over at ${n}: confirmed as failed, and spread as such.`,
          source: "Das, Gupta & Motivala 2002 §4.2",
          weight: "turn",
        },
  "hears-suspicion": (n, { member, from, incarnation }: UpdateData) => ({
    label: "hears a suspicion",
    eli5: `${n} hears from ${from} that nobody can hear ${member}, and lights a candle, too.`,
    expert: `${n} takes over from ${from} the suspicion of ${member} (incarnation ${incarnation}) and starts its own time-out.`,
    source: "Das, Gupta & Motivala 2002 §4.2",
  }),
  "hears-failure": (n, { member, from }: UpdateData) => ({
    label: "hears of a failure",
    eli5: `${n} hears from ${from} that ${member} is gone, and crosses the name out.`,
    expert: `${n} takes over from ${from} that ${member} is confirmed as failed: Confirm overrides whatever was known of this life.`,
    source: "Das, Gupta & Motivala 2002 §4.2",
  }),
  "hears-refutation": (n, { member, from, incarnation }: UpdateData) => ({
    label: "hears a refutation",
    eli5: `${n} hears from ${from}: ${member} is there after all! It has hung out lamp number ${incarnation}. ${n} blows the candle out.`,
    expert: `Alive ${member} with incarnation ${incarnation} has come by ${from} and overrides the suspicion at ${n}.`,
    source: "Das, Gupta & Motivala 2002 §4.2",
  }),
  "takes-back": (n, { member, life }: UpdateData) => ({
    label: "takes back",
    eli5: `${member} has come back with a new name tag. ${n} writes it on the list again.`,
    expert: `${member} has joined again (life ${life}); for ${n} it is a new member.`,
    source: "Das, Gupta & Motivala 2002 §3.2",
  }),
  refutes: (n, { from, incarnation }: Pick<UpdateData, "from" | "incarnation">) => ({
    label: "refutes",
    eli5: `${n} hears that it is being missed: “But I’m here!” It hangs out one more lamp, number ${incarnation}.`,
    expert: `${n} hears of its own suspicion by ${from}, raises its incarnation to ${incarnation} and spreads Alive with it.`,
    source: "Das, Gupta & Motivala 2002 §4.2",
    weight: "turn",
  }),
  "cannot-refute": (n, { from }: Pick<UpdateData, "from">) => ({
    label: "cannot refute",
    eli5: `${n} hears that it is being missed. It is there, but it has no lamp with which to show that this is news.`,
    expert: `${n} hears of its own suspicion by ${from}. Without a higher incarnation, no Alive of its overrides the suspicion.`,
    source: "Das, Gupta & Motivala 2002 §4.2",
    weight: "turn",
  }),
  "joins-again": (n, { from, life }: Pick<UpdateData, "from" | "life">) => ({
    label: "joins again",
    eli5: `${n} hears that its name was crossed out. It takes a new name tag and joins the circle again.`,
    expert: `${n} learns from ${from} that it was confirmed as failed. Nothing overrides that, so it joins as a new member, life ${life}.`,
    source: "Das, Gupta & Motivala 2002 §4.2",
    weight: "turn",
  }),
  "came-back": (n, { life }: Pick<Member, "life">) => ({
    label: "came back",
    eli5: `${n} is back, with an empty head and a new name tag.`,
    expert: `${n} restarts and joins as life ${life}: the counter is on disk, all else is forgotten.`,
    source: "Das, Gupta & Motivala 2002 §3.2",
  }),
  knocks: (n, { member }: Pick<Member, "member">) => ({
    label: "knocks",
    eli5: `${n} calls for ${member} once more, though the name is crossed out. Has it come back?`,
    expert: `${n} pings ${member}, which it holds for failed: one such ping in a round lets the two halves of a group find each other again.`,
    weight: "detail",
  }),
} satisfies LogEvents;

// What each promise is called, and what is said when it is broken.

export const invariantInfo = {
  accuracy: {
    id: "accuracy",
    title: "Accuracy of confirmations",
    eli5: "Nobody is struck off who is there and could have said so: who was away for a moment only stays on the list.",
    source: "Das, Gupta & Motivala 2002 §4.2; Chandra & Toueg 1996",
  },
  noFalseSuspicion: {
    id: "no-false-suspicion",
    title: "No false suspicion",
    eli5: "Nobody comes under suspicion only because one way to them is blocked, as long as there is another way.",
    source: "Das, Gupta & Motivala 2002 §3.1",
  },
  strongCompleteness: {
    id: "completeness",
    title: "Strong completeness",
    eli5: "Who has really gone is struck off by everybody, within a time that is known beforehand.",
    source: "Das, Gupta & Motivala 2002 §4.3; Chandra & Toueg 1996",
  },
};

export const verdicts = {
  confirmedOutOfReach: (
    node: string,
    whom: string,
    time: Micros,
    timeout: Micros,
    periods: number,
  ) => ({
    eli5: `${node} has struck ${whom} off the list, and ${whom} is there. But for most of the time the two could not hear each other. Nothing was guaranteed.`,
    expert: `${node} confirmed ${whom} as failed at ${formatSeconds(time)}, and ${whom} has not crashed. But within the last ${formatSeconds(timeout)} the two could reach each other for only ${periods} periods on end. Nothing was guaranteed.`,
  }),
  falselyConfirmed: (
    node: string,
    whom: string,
    time: Micros,
    timeout: Micros,
    periods: number,
    rounds: number,
  ) => ({
    eli5: `${node} has struck ${whom} off the list. But ${whom} is there, and for most of the time nothing was in its way.`,
    expert: `${node} confirmed ${whom} as failed at ${formatSeconds(time)}. ${whom} has not crashed, and within the last ${formatSeconds(timeout)}, one suspicion time-out, the two could reach each other for ${periods} periods on end: each probes each at least once in ${rounds}.`,
  }),
  falselySuspected: (whom: string, node: string, spoilt: number, helpers: string) => ({
    eli5: `${whom} is well, and there was another way to it; but ${node} holds it for dead, or nearly.`,
    expert: `${node} has heard nothing of ${whom}, which is up and answers. ${plural(spoilt, "{n} way between the two was", "{n} ways between the two were")} disturbed; ${helpers}.`,
  }),
  crashUnnoticed: (whom: string, who: string, waited: Micros) => ({
    eli5: `${whom} has long been gone, and ${who} still has it on its list.`,
    expert: `${whom} has been down and nothing else has happened for ${formatSeconds(waited)}; ${who} has not confirmed it as failed.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  incarnation:
    "It grows when the member hears that it is suspected. Alive with a higher incarnation overrides the suspicion.",
  suspected: "Members that may have failed. They stay on the list and are pinged like all others.",
  confirmed: "Members that have failed for all it knows. They are off the list.",
  "this round": "Whom it still has to ping before the order is drawn anew.",
  "tells along": "Rumours that ride on its pings and acks, and on how many more of them.",
  life: "How often it has joined. Who comes back is a new member: its next life overrides what was said of the one before.",
};

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "multiplier",
    range: integerRange(1, 20),
    label: "Suspicion timeout (λ)",
    help: "How long a suspect has to refute: λ⌈log₂(n + 1)⌉ protocol periods. With 8 members and λ = 6, everybody has probed the suspect once more by then.",
    values: [
      { value: "6", label: "λ = 6" },
      { value: "1", label: "λ = 1" },
      { value: "2", label: "λ = 2" },
      { value: "3", label: "λ = 3", help: "As in the paper’s experiments." },
      { value: "4", label: "λ = 4" },
      { value: "5", label: "λ = 5" },
      { value: "8", label: "λ = 8" },
    ],
  },
  {
    id: "period",
    range: { min: "400ms", max: "5s" },
    label: "Protocol period (T′)",
    help: "How often a member pings another. It’s at least three round trips, so that helpers can answer within it.",
    values: [
      { value: "500ms", label: "0.5 s" },
      { value: "1s", label: "1 s" },
      { value: "2s", label: "2 s" },
    ],
  },
  {
    id: "helpers",
    range: integerRange(0, 10),
    label: "Indirect probes (k)",
    help: "How many members are asked to ping in one’s place.",
    values: [
      { value: "3", label: "K = 3" },
      { value: "1", label: "K = 1", help: "As in the paper’s experiments." },
      { value: "2", label: "K = 2" },
      { value: "5", label: "K = 5" },
    ],
  },
  {
    id: "order",
    label: "Probe order",
    help: "Round robin reaches everybody within 2n − 1 periods; at random, only most probably.",
    values: [
      {
        value: "round-robin",
        label: "Round robin",
        help: "Each once in a round, in a drawn order (§4.3).",
      },
      { value: "random", label: "Random", help: "Anybody, each time anew (§3.1)." },
    ],
  },
  {
    id: "members",
    range: integerRange(3, 32),
    label: "Members (n)",
    help: "How many members the group has. Chosen before the start.",
    atStart: true,
    values: [
      { value: "8", label: "8" },
      { value: "10", label: "10" },
      { value: "12", label: "12" },
    ],
  },
];
