/**
 * Each note of a general as a sentence: to a child (a captain and friends around a snow fort, on tin-can telephones), and to an expert
 * with the paper’s section.
 */
import type { NodeId } from "../../../kernel/behavior.ts";
import { plural } from "../../../text/plural.ts";
import type { LogEvents } from "../../notes.ts";
import type { Plan } from "../messages.ts";

const PAPER = "Lamport, Shostak & Pease 1982";

interface Said {
  readonly number: number;
  readonly plan: Plan;
}

interface Heard extends Said {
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
  ordered: (n, { number, plan, lieutenants }: Said & { readonly lieutenants: number }) => ({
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
