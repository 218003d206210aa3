/** What three-phase commit tells beside the notes of two-phase commit. To a child it is the same party, with one more phone call. */
import type { NodeId } from "../../../kernel/behavior.ts";
import type { LogEvents } from "../../../protocols/notes.ts";
import { logEvents as twoPhase } from "../../../protocols/two-phase-commit/en/notes.ts";
import type { Decision, Tx } from "../../../protocols/two-phase-commit/messages.ts";
import type { Stance } from "../messages.ts";

interface About {
  readonly tx: Tx;
}
interface Decided extends About {
  readonly decision: Decision;
}
interface Proposed extends About {
  readonly stance: Stance;
}

const BHG = "BHG 1987, ch. 7";
const TERMINATION = `${BHG}, termination protocol`;
const E3PC = "Keidar and Dolev 1995";

const happens = (decision: Decision): string => (decision === "commit" ? "happens" : "is off");

export const logEvents = {
  ...twoPhase,
  "pre-commit-sent": (n, { tx }: About) => ({
    eli5: `${n} tells every shop: “All have promised T${tx}.”`,
    expert: `${n} has every Yes on T${tx} and sends a pre-commit. It has not decided yet.`,
    source: BHG,
  }),
  "commit-sent": (n, { tx, silent }: About & { readonly silent: readonly NodeId[] }) => ({
    eli5: `${n} writes “T${tx} happens” into its book and tells everybody.`,
    expert:
      silent.length === 0
        ? `${n} commits T${tx}: every participant has acknowledged the pre-commit.`
        : `${n} has no acknowledgement of the pre-commit from ${silent.join(", ")} in time, and commits T${tx} anyway.`,
    source: BHG,
    weight: "turn",
  }),
  "coordinator-asks": (n, { tx }: About) => ({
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
  "took-over": (n, { tx }: About) => ({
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
  "too-few": (n, { tx }: About) => ({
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
