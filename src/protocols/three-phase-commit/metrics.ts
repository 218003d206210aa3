/** Measures the outcome of the latest transaction and the number of messages that it took. */
import {
  defineChecks,
  metricValue,
  nodeSelectors,
  anyFault,
  formulaNote,
  valueColor,
  type Card,
  type Token,
  type VisualMetric,
  type World,
  type Micros,
  type StepView,
} from "#sdk";
import type { Tx } from "../two-phase-commit/messages.ts";
import type { ParticipantRecord } from "../two-phase-commit/participant-state.ts";
import { PARTICIPANT, timingFault } from "../two-phase-commit/selectors.ts";
import { INKS } from "../two-phase-commit/view.ts";
import type { Message } from "./messages.ts";
import { PROTOCOLS } from "./termination.ts";

const { defineMetric } = defineChecks();
const participants = nodeSelectors<never>(PARTICIPANT);

/** Returns the logged status of the latest transaction at each participant that knows about it. */
function participantStatuses(world: World): readonly ParticipantRecord["status"][] {
  const records = participants
    .all(world)
    .flatMap(({ disk }) => (disk["log"] as readonly ParticipantRecord[] | undefined) ?? []);
  const latest = Math.max(...records.map(({ tx }) => tx));
  return records.filter(({ tx }) => tx === latest).map(({ status }) => status);
}

/**
 * Counts the outcomes. Its state is the last disk write, because a metric is read again only when its state changes.
 */
export const outcome: VisualMetric<number> = defineMetric<number>({
  id: "outcome",
  start: () => 0,
  on: { persist: (_, { id }) => id },
  read(_, world) {
    const all = participantStatuses(world);
    const count = (wanted: string): number => all.filter((status) => status === wanted).length;
    const kind = "current";
    const tone = count("commit") > 0 && count("abort") > 0 ? "bad" : "plain";
    return [
      metricValue("committed", "committed", count("commit"), { tone, kind }),
      metricValue("aborted", "aborted", count("abort"), { tone, kind }),
      metricValue("waiting", "waiting", count("yes"), { kind }),
    ];
  },
});

interface Sent {
  readonly tx: Tx;
  readonly counts: Readonly<Partial<Record<string, number>>>;
  /** When the last of them was sent. */
  readonly at: Micros | null;
  /** The first reason why the formula doesn't cover this transaction, or null. */
  readonly fault: string | null;
}

const PHASES = [
  ["votes", "VoteReq", "Yes"],
  ["pre-commit", "PreCommit", "PreAck"],
  ["commit", "Commit", "Ack"],
] as const satisfies readonly (readonly [string, Message["type"], Message["type"]])[];

const PHASE_INKS = { votes: INKS.undecided, "pre-commit": INKS.preCommit, commit: INKS.commit };

/** The formula counts a transaction that commits without any message being repeated. */
function formulaFault({ tx, counts }: Sent, { events }: StepView, world: World): string | null {
  const fault = timingFault(world) ?? anyFault(world, { maxDuplication: 0 });
  if (fault !== null) return `T${tx} includes a period in which ${fault}`;
  if (events.some(({ type }) => type === "drop")) return `a message was lost during T${tx}`;
  if (counts["No"] || counts["Abort"]) return `T${tx} was aborted`;
  const isRepeated = Object.values(counts).some(
    (count = 0) => count > participants.all(world).length,
  );
  return isRepeated || counts["StateReq"] || counts["DecisionReq"]
    ? `a message was repeated or a timeout fired during T${tx}`
    : null;
}

/** Counts the latest transaction's messages by phase, and compares the total with 2 × phases × participants. */
export const cost = defineMetric<Sent>({
  id: "cost",
  start: () => ({ tx: 0, counts: {}, at: null, fault: null }),
  on: {
    send(sent, { data, time }) {
      const { type, tx = -1 } = data.message as { readonly type: string; readonly tx?: Tx };
      if (tx < sent.tx) return sent;
      const counts = tx === sent.tx ? sent.counts : {};
      const fault = tx === sent.tx ? sent.fault : null;
      return { tx, counts: { ...counts, [type]: (counts[type] ?? 0) + 1 }, at: time, fault };
    },
  },
  step(sent, step, world) {
    const isOver = sent.counts["Ack"] === participants.all(world).length && sent.at !== world.time;
    const fault =
      sent.tx === 0 || sent.fault !== null || isOver ? null : formulaFault(sent, step, world);
    return fault === null ? sent : { ...sent, fault };
  },
  measuredAt: ({ at }) => at,
  read: () => [],
  figure({ tx, counts, fault }, world) {
    if (tx === 0) return null;
    const two = world.settings.parameters["protocol"] === PROTOCOLS.two;
    const phases = PHASES.filter(([name]) => !two || name !== "pre-commit");
    const [perParticipant, n] = [2 * phases.length, participants.all(world).length];
    const total = Object.values(counts).reduce((sum: number, count = 0) => sum + count, 0);
    const cards = phases.map(([title, out, back], i): Card => {
      const envelopes = (type: string) =>
        Array.from({ length: n }, (_, k): Token => ({
          emblem: "envelope",
          ...(k >= (counts[type] ?? 0) && { state: "open" }),
        }));
      return {
        title,
        epoch: valueColor(PHASE_INKS[title]),
        tokens: [...envelopes(out), ...envelopes(back)],
        tokensPerLine: Math.min(n, 3),
        ...(i > 0 && { link: { sign: "+" } }),
      };
    });
    const computed = `The formula gives ${perParticipant} × ${n} = ${perParticipant * n}.`;
    return {
      type: "cards",
      title: "Messages in each phase",
      rows: [{ cards }],
      below: `${total} sent. ${fault === null ? computed : formulaNote(fault)}`,
    };
  },
});
