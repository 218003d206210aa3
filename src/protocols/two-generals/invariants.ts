/**
 * What a chain of confirmations can promise, and what no protocol can: that never exactly one general attacks. Each night is judged at
 * dawn, by what both do.
 */
import {
  defineChecks,
  disksSurvive,
  violated,
  checkedUnless,
  type InvariantInfo,
  type Monitor,
  type Violation,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { atDawn, BEFORE_DAWN, dawnFault, type Dawn, type Outcome } from "./outcome.ts";

const GRAY = "Gray 1978";

/** `accuse`: what is wrong with a night, in a sentence for each reader; null: nothing. */
function invariant({
  accuse,
  ...info
}: InvariantInfo & {
  readonly accuse: (outcome: Outcome) => readonly [string, string] | null;
}): Monitor {
  const monitor = defineChecks<typeof logEvents>().defineInvariant<Dawn>({
    ...info,
    start: () => BEFORE_DAWN,
    on: {
      log: atDawn<Dawn, Violation>((state, outcome) => {
        const text = accuse(outcome);
        if (!text) return state;
        const [eli5, expert] = text;
        return violated({ eli5, expert, nodes: outcome.nodes, events: outcome.events });
      }),
    },
  });
  return checkedUnless(monitor, dawnFault);
}

const alone = ({ attackers: [one], nodes }: Outcome): string =>
  `${one} stands at the seesaw, and ${nodes.find((node) => node !== one)} does not come.`;

/** Nobody can promise it while messages may be lost; the page says so, and counts. */
export const coordinatedAttack = invariant({
  id: "coordinated-attack",
  title: "Coordinated attack: both attack, or neither",
  eli5: "Both friends come to the seesaw, or both stay at home.",
  source: GRAY,
  guaranteed: () => false,
  accuse: (outcome) =>
    outcome.attackers.length === 1
      ? [alone(outcome), `After night ${outcome.night} ${outcome.attackers[0]} attacks alone.`]
      : null,
});

export const onlyTheLast = invariant({
  id: "only-the-last",
  title: "One attacks alone only if the last message was lost",
  eli5: "If an earlier paper plane is lost, both friends stay at home.",
  source: GRAY,
  assumes: [disksSurvive],
  accuse: (outcome) =>
    outcome.bothDecided && outcome.attackers.length === 1 && outcome.received !== outcome.last - 1
      ? [
          alone(outcome),
          `After night ${outcome.night} ${outcome.attackers[0]} attacks alone, although the missing message was not the last one.`,
        ]
      : null,
});

/** Without it, staying in camp for ever would keep every other promise. */
export const allArrive = invariant({
  id: "all-arrive",
  title: "If all messages arrive, both attack",
  eli5: "If every paper plane lands, both friends come.",
  source: GRAY,
  assumes: [disksSurvive],
  accuse: ({ night, attackers, received, last, bothDecided }) =>
    bothDecided && attackers.length < 2 && last >= 0 && received === last
      ? [
          "All the paper planes have landed, and still not both come.",
          `In night ${night} all messages have arrived in time, but not both generals attack.`,
        ]
      : null,
});
