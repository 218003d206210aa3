/**
 * Each note of a member as a sentence: to a child (tents in a circle, in the dark; in each a child with a list of all names, who calls the
 * others), and to an expert with the source.
 */
import type { NodeId } from "../../../kernel/behavior.ts";
import type { LogEvents } from "../../notes.ts";
import type { Update } from "../messages.ts";

type Member = Omit<Update, "status">;
/** What somebody else tells of a member. */
type Told = Member & { readonly from: NodeId };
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
  "hears-suspicion": (n, { member, from, incarnation }: Told) => ({
    label: "hears a suspicion",
    eli5: `${n} hears from ${from} that nobody can hear ${member}, and lights a candle, too.`,
    expert: `${n} takes over from ${from} the suspicion of ${member} (incarnation ${incarnation}) and starts its own time-out.`,
    source: "Das, Gupta & Motivala 2002 §4.2",
  }),
  "hears-failure": (n, { member, from }: Told) => ({
    label: "hears of a failure",
    eli5: `${n} hears from ${from} that ${member} is gone, and crosses the name out.`,
    expert: `${n} takes over from ${from} that ${member} is confirmed as failed: Confirm overrides whatever was known of this life.`,
    source: "Das, Gupta & Motivala 2002 §4.2",
  }),
  "hears-refutation": (n, { member, from, incarnation }: Told) => ({
    label: "hears a refutation",
    eli5: `${n} hears from ${from}: ${member} is there after all! It has hung out lamp number ${incarnation}. ${n} blows the candle out.`,
    expert: `Alive ${member} with incarnation ${incarnation} has come by ${from} and overrides the suspicion at ${n}.`,
    source: "Das, Gupta & Motivala 2002 §4.2",
  }),
  "takes-back": (n, { member, life }: Told) => ({
    label: "takes back",
    eli5: `${member} has come back with a new name tag. ${n} writes it on the list again.`,
    expert: `${member} has joined again (life ${life}); for ${n} it is a new member.`,
    source: "Das, Gupta & Motivala 2002 §3.2",
  }),
  refutes: (n, { from, incarnation }: Pick<Told, "from" | "incarnation">) => ({
    label: "refutes",
    eli5: `${n} hears that it is being missed: “But I’m here!” It hangs out one more lamp, number ${incarnation}.`,
    expert: `${n} hears of its own suspicion by ${from}, raises its incarnation to ${incarnation} and spreads Alive with it.`,
    source: "Das, Gupta & Motivala 2002 §4.2",
    weight: "turn",
  }),
  "cannot-refute": (n, { from }: Pick<Told, "from">) => ({
    label: "cannot refute",
    eli5: `${n} hears that it is being missed. It is there, but it has no lamp with which to show that this is news.`,
    expert: `${n} hears of its own suspicion by ${from}. Without a higher incarnation, no Alive of its overrides the suspicion.`,
    source: "Das, Gupta & Motivala 2002 §4.2",
    weight: "turn",
  }),
  "joins-again": (n, { from, life }: Pick<Told, "from" | "life">) => ({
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
