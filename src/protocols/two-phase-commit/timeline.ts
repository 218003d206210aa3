/** Collects the facts for the sequence diagram of a run's first transaction: its messages, locks, and outages. */
import {
  defineChecks,
  MILLISECOND,
  nodeSelectors,
  numberOf,
  type Illustration,
  type Micros,
  type NodeId,
  type World,
} from "#sdk";
import { COORDINATOR, participantsOf } from "./selectors.ts";
import { recordsOf, shopOf } from "./street.ts";

export interface Hop {
  readonly id: number;
  readonly type: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly sent: Micros;
  /** When it arrived or was lost, or null while it's in flight. */
  readonly ended: Micros | null;
  /** How far a lost message got, from 0 to 1. */
  readonly lostAt: number | null;
}

/** A period in which a participant holds its lock, or in which a node is down. */
export interface Period {
  readonly node: NodeId;
  readonly kind: "lock" | "down";
  readonly from: Micros;
  readonly to: Micros | null;
}

interface History {
  readonly hops: readonly Hop[];
  readonly periods: readonly Period[];
  /** What the coordinator decided, and when it logged that. */
  readonly decision: { readonly text: string; readonly at: Micros } | null;
}

export interface Sequence extends History {
  /** The coordinator, and then the participants. */
  readonly tracks: readonly NodeId[];
  /** How much time the diagram covers. */
  readonly span: Micros;
  /** How long the coordinator is willing to wait for votes, if the diagram is about that. */
  readonly timeout?: Micros;
}

const MAX_ITEMS = 40;
const MAX_PARTICIPANTS = 5;

/** Starts or ends a node's period, so that one is open exactly if `isOn`. */
function toggled(
  history: History,
  { node, kind }: Pick<Period, "node" | "kind">,
  isOn: boolean,
  time: Micros,
): History {
  const { periods } = history;
  const open = periods.findIndex((one) => one.node === node && one.kind === kind && !one.to);
  if (open >= 0 && !isOn)
    return { ...history, periods: periods.with(open, { ...periods[open]!, to: time }) };
  if (open >= 0 || !isOn || periods.length >= MAX_ITEMS) return history;
  return { ...history, periods: [...periods, { node, kind, from: time, to: null }] };
}

function finished(history: History, id: number, ended: Micros, lostAt: number | null): History {
  const i = history.hops.findIndex((hop) => hop.id === id);
  if (i < 0) return history;
  return { ...history, hops: history.hops.with(i, { ...history.hops[i]!, ended, lostAt }) };
}

/** Creates a metric that records the first transaction, and lets `draw` name the drawing. */
export function sequenceMetric(
  id: string,
  span: Micros,
  draw: (facts: Sequence, world: World) => Illustration<Sequence>,
) {
  return defineChecks().defineMetric<History>({
    id,
    start: () => ({ hops: [], periods: [], decision: null }),
    on: {
      send(history, { node, peer, message, data, time }) {
        const { type, tx } = data.message as { readonly type: string; readonly tx?: number };
        if (tx !== 1 || history.hops.length >= MAX_ITEMS) return history;
        const hop = { id: message, type, from: node, to: peer, sent: time };
        return { ...history, hops: [...history.hops, { ...hop, ended: null, lostAt: null }] };
      },
      deliver: (history, { message, time }) => finished(history, message, time, null),
      drop: (history, { message, data, time }) => finished(history, message, time, data.at),
    },
    step(history, { node }, { time }) {
      const start = history.hops[0]?.sent ?? time;
      if (!node || node.spec.kind === "client" || time > start + span) return history;
      const name = node.spec.id;
      const next = toggled(history, { node: name, kind: "down" }, node.status === "crashed", time);
      if (node.spec.kind !== COORDINATOR)
        return toggled(next, { node: name, kind: "lock" }, shopOf(node).lock !== null, time);
      const text = recordsOf(node)[1];
      return text && !next.decision ? { ...next, decision: { text, at: time } } : next;
    },
    read: () => [],
    figure: (history, world) =>
      draw(
        {
          ...history,
          span,
          tracks: [
            nodeSelectors(COORDINATOR).one(world).spec.id,
            ...participantsOf(world).slice(0, MAX_PARTICIPANTS),
          ],
        },
        world,
      ),
  });
}

const titled =
  (title: string) =>
  (facts: Sequence): Illustration<Sequence> => ({
    type: "illustration",
    name: "two-phase-commit/sequence",
    title,
    facts,
  });

export const rounds = sequenceMetric("rounds", 400 * MILLISECOND, titled("Two round trips"));
export const lockTimes = sequenceMetric("lock-times", 2_300 * MILLISECOND, (facts, { settings }) =>
  titled("How long is Monday locked?")({
    ...facts,
    timeout: numberOf(settings.parameters["vote-timeout"]) * MILLISECOND,
  }),
);
