/** The text that this protocol shows to learners. */
import { plural, type LogEvents, type NodeId } from "#sdk";
import type { Plan } from "./messages.ts";

// Each note of a general as a sentence: to a child (a captain and friends around a snow fort, on tin-can telephones), and to an expert with the paper’s section.

const PAPER = "Lamport, Shostak & Pease 1982";

interface OrderData {
  readonly number: number;
  readonly plan: Plan;
}

interface Heard extends OrderData {
  readonly from: NodeId;
}

interface Absent {
  readonly number: number;
  readonly round: number;
  readonly who: readonly NodeId[];
}

/** `plan`: the commander's order, when that is what is passed on. */
interface PassedOn {
  readonly round: number;
  readonly depth: number;
  readonly messages: number;
  readonly plan: Plan | null;
}

interface Counted {
  readonly plan: Plan;
  readonly attacks: number;
  readonly retreats: number;
  readonly depth: number;
}

export const logEvents = {
  ordered: (n, { number, plan, lieutenants }: OrderData & { readonly lieutenants: number }) => ({
    label: `order ${number}: ${plan}`,
    eli5: `${n} calls every friend: “${plan === "attack" ? "Attack" : "Retreat"}!”`,
    expert: `${n} sends order ${number}, ${plan}, to each of ${lieutenants} lieutenants.`,
    source: `${PAPER} §3, OM(m) step 1`,
    weight: "turn",
  }),
  "heard-order": (n, { from, number, plan }: Heard) => ({
    label: `hears ${plan}`,
    eli5: `${n} hears ${from} say: “${plan}”.`,
    expert: `${n} receives order ${number} from the commander ${from}: ${plan}.`,
    source: `${PAPER} §3, OM(m) step 2`,
    weight: "detail",
  }),
  "heard-relay": (n, { from, path, plan }: Heard & { readonly path: readonly NodeId[] }) => ({
    label: `hears of ${plan}`,
    eli5: `${n} hears from ${from} what others are said to have said: “${plan}”.`,
    expert: `${n} receives on the path ${path.toReversed().join(" ‹ ")}: ${plan}.`,
    source: `${PAPER} §3, OM(m) step 2`,
    weight: "detail",
  }),
  absent: (n, { number, round, who }: Absent) => ({
    label: "hears nothing",
    eli5: `${n} has waited long enough for ${who.join(", ")}. Silence counts as “retreat”.`,
    expert: `${n} ends round ${round} of order ${number} without a word of ${who.join(", ")} and uses RETREAT in its place.`,
    source: `${PAPER} §3, A3; §6`,
  }),
  "passed-on": (n, { round, depth, messages, plan }: PassedOn) => ({
    label: `passes on ${plural(messages, "{n} word", "{n} words")}`,
    eli5:
      plan === null
        ? `${n} tells the others what the others have told it.`
        : `${n} tells the others: “I was told: ${plan}.”`,
    expert: `${n} acts as commander of what it heard: round ${round} of ${depth}, ${plural(messages, "{n} message", "{n} messages")}.`,
    source: `${PAPER} §3, OM(m) step 2`,
  }),
  obeys: (n, { plan, attacks, retreats, depth }: Counted) => ({
    label: `obeys: ${plan}`,
    ...(depth === 0
      ? {
          eli5: `${n} asks nobody and does what it was told: ${plan}.`,
          expert: `${n} uses what it received: ${plan}. OM(0) asks nobody else.`,
        }
      : attacks === retreats
        ? {
            eli5: `${n} has counted as many for attack as for retreat. To be on the safe side it retreats.`,
            expert: `${n} counts attack ${attacks}, retreat ${retreats}: no majority, so RETREAT.`,
          }
        : {
            eli5: `${n} has counted ${attacks} for attack and ${retreats} for retreat. It does what most say: ${plan}.`,
            expert: `${n} counts attack ${attacks}, retreat ${retreats}, and obeys the majority: ${plan}.`,
          }),
    source: `${PAPER} §3, OM(m) step 3`,
    weight: "turn",
  }),
} satisfies LogEvents;

// What each promise is called, and what is said when it is broken.

export const invariantInfo = {
  ic1: {
    id: "ic1",
    title: "IC1: the same order",
    eli5: "All lieutenants that can be relied on do the same.",
    source: "Lamport, Shostak & Pease 1982 §1, IC1",
  },
  ic2: {
    id: "ic2",
    title: "IC2: a loyal commander is obeyed",
    eli5: "When the commander is honest, every honest lieutenant does what it says.",
    source: "Lamport, Shostak & Pease 1982 §1, IC2",
  },
};

export const verdicts = {
  split: (
    first: { id: string; plan: string },
    other: { id: string; plan: string },
    number: number,
  ) => ({
    eli5: `${first.id} ${first.plan}s and ${other.id} ${other.plan}s: half an army.`,
    expert: `IC1 does not hold for order ${number}: the loyal ${first.id} ${first.plan}s, the loyal ${other.id} ${other.plan}s.`,
  }),
  disobeyed: (
    commander: string,
    plan: string,
    other: { id: string; plan: string },
    number: number,
  ) => ({
    eli5: `${commander} is honest and ${plan}s, but ${other.id} ${other.plan}s: it was talked out of it.`,
    expert: `IC2 does not hold for order ${number}: the loyal commander ${commander} ordered ${plan}, the loyal lieutenant ${other.id} ${other.plan}s.`,
  }),
  tooManyTraitors: (
    eli5: string,
    traitors: string,
    depth: number,
    expert: string,
    number: number,
  ) => ({
    eli5: `${eli5} But ${traitors} could not be relied on: more than the ${depth} that so many rounds of reports bear. Nothing was guaranteed.`,
    expert: `${expert} Not loyal during order ${number}: ${traitors}, more than the m = ${depth} of OM(${depth}). Nothing was guaranteed.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  v: "What its program orders. A traitor’s mouth may say something else.",
  "OM(m)": "How often what was heard is passed on, for this order.",
  round: "In round 0 the commander speaks, then everybody who heard something in the round before.",
  majority: "What it obeys: the majority of what has come, path by path. A tie is RETREAT.",
};

/** For rows that their name does not identify. */
export const rowHelp = {
  commander: "What came from the commander itself.",
};
