/** What a Dynamo-style store promises, as monitors. Convergence is judged by the judge that all stores share. */
import {
  assuming,
  clocksAgree,
  compareTags,
  defineChecks,
  disksSurvive,
  formatSpan,
  formatValue,
  MILLISECOND,
  violated,
  anyFault,
  checkedUnless,
  type CheckResult,
  type EventId,
  type ObservedEvent,
  type InvariantInfo,
  type LogEvents,
  type Micros,
  type Monitor,
  type NodeId,
  type Tag,
  type Violation,
  type World,
} from "#sdk";
import { invariantInfo, verdicts } from "./text.ts";
import type { DynamoMessage } from "./messages.ts";
import { isNewer, quorumsOf } from "./state.ts";
import { tagAt } from "./selectors.ts";

const { defineInvariant } = defineChecks<LogEvents, DynamoMessage>();

// ── What a read must not miss ─────────────────────────────────────────────────────────────────────────────────

/** A write that its client has been told is kept. */
interface Acknowledged {
  readonly tag: Tag;
  readonly w: number;
  readonly value: unknown;
  readonly client: NodeId;
  readonly began: Micros;
  readonly at: Micros;
  readonly event: EventId;
}

/** By key, in the order of acknowledgement. */
type Writes = Readonly<Record<string, readonly Acknowledged[]>>;

interface Reads {
  readonly writes: Writes;
  /** By client: what had been acknowledged when its read under way was called. */
  readonly reads: Readonly<Record<NodeId, Writes>>;
}

interface Answered {
  readonly tag: Tag | null;
  readonly need: number;
  readonly n: number;
}

/** What a read has returned: its tag, and the acknowledged write that it is, if it is one. */
interface Returned {
  readonly tag: Tag | null;
  readonly write: Acknowledged | undefined;
}

/** So many acknowledged writes of a key are remembered. */
const REMEMBERED = 40;

function logWrite(state: Reads, event: ObservedEvent<"return">): Reads {
  const { tag, need: w } = event.data.data as unknown as Answered;
  const { key = "", value } = event.data.operation;
  const { began } = event.data;
  const acknowledgment = { client: event.node, began, at: event.time, event: event.id };
  const writes = [...(state.writes[key] ?? []), { tag: tag!, w, value, ...acknowledgment }];
  return { ...state, writes: { ...state.writes, [key]: writes.slice(-REMEMBERED) } };
}

/**
 * A promise about every read where R + W > N, for the R of the read and the W of the write: it misses none of the writes that had
 * been acknowledged when it was called. Where R + W ≤ N nothing is promised.
 */
function missesNone(
  info: InvariantInfo,
  misses: (returned: Returned, write: Acknowledged) => boolean,
  /** Why that should not be. */
  reason: Required<Pick<CheckResult, "eli5" | "expert">>,
) {
  const checkRead = (state: Reads, event: ObservedEvent<"return">): Reads | Violation => {
    const { [event.node]: known = {}, ...reads } = state.reads;
    const { tag, need: r, n } = event.data.data as unknown as Answered;
    const { key = "" } = event.data.operation;
    const acknowledged = known[key] ?? [];
    const write = acknowledged.find((entry) => tag && compareTags(entry.tag, tag) === 0);
    const missed = acknowledged.findLast(
      (entry) => r + entry.w > n && misses({ tag, write }, entry),
    );
    if (!missed) return { ...state, reads };
    const [returned, lost] = [formatValue(event.data.value), formatValue(missed.value)];
    return violated({
      ...verdicts.missedWrite(event.node, key, returned, missed, lost, reason, r, n),
      nodes: [event.node, missed.client],
      events: [missed.event, event.id],
    });
  };
  return defineInvariant<Reads>({
    ...info,
    start: () => ({ writes: {}, reads: {} }),
    on: {
      call: (state, { node, data }) =>
        data.operation.f === "read"
          ? { ...state, reads: { ...state.reads, [node]: state.writes } }
          : state,
      return(state, event) {
        if (event.data.outcome !== "ok") return state;
        return event.data.operation.f === "read" ? checkRead(state, event) : logWrite(state, event);
      },
    },
  });
}

/** A read returns no version with a lower timestamp than a write that had been acknowledged (Gifford 1979). No clock is asked. */
export const quorumIntersection = missesNone(
  invariantInfo.quorumIntersection,
  ({ tag }, write) => isNewer(write.tag, tag),
  verdicts.becauseDisjoint,
);

/**
 * A read returns the last write that had been acknowledged, or a newer one: a regular register (Lamport 1986). The timestamps of two
 * writes say which came last only while clocks agree.
 */
export const lastWriteStays = assuming(
  missesNone(
    invariantInfo.lastWriteStays,
    ({ tag, write: returned }, write) =>
      returned ? returned.at < write.began : isNewer(write.tag, tag),
    verdicts.becauseLater,
  ),
  disksSurvive,
  clocksAgree,
);

// ── Read repair ───────────────────────────────────────────────────────────────────────────────────────────────

/** So long after a read nobody who showed it an old copy has that copy still. Longer than a message between nodes takes. */
const REPAIRED_WITHIN: Micros = 500 * MILLISECOND;
const IN_TIME: Micros = 400 * MILLISECOND;

/** A copy that a read has found old. */
interface Due {
  readonly node: NodeId;
  readonly key: string;
  readonly tag: Tag;
  readonly value: unknown;
  readonly by: Micros;
  /** The read's return. */
  readonly event: EventId;
  readonly client: NodeId;
}

interface Repairs {
  /** By `client op`: what each node has shown to a read under way. */
  readonly shown: Readonly<Record<string, Readonly<Record<NodeId, Tag | null>>>>;
  readonly due: readonly Due[];
}

const repairFault = (world: World) => anyFault(world, { maxDelay: IN_TIME });

function undisturbed(world: World): boolean {
  return repairFault(world) === null && world.nodes.every((node) => node.busyUntil <= world.time);
}

function found(state: Repairs, event: ObservedEvent<"return">): Repairs {
  const name = `${event.node} ${event.data.op}`;
  const { [name]: copies = {}, ...shown } = state.shown;
  if (event.data.outcome !== "ok") return { ...state, shown };
  const { tag } = event.data.data as unknown as Answered;
  const due = Object.entries(copies)
    .filter(([, held]) => isNewer(tag, held))
    .map(([node]): Due => ({
      node,
      key: event.data.operation.key ?? "",
      tag: tag!,
      value: event.data.value,
      by: event.time + REPAIRED_WITHIN,
      event: event.id,
      client: event.node,
    }));
  return { ...state, shown, due: [...state.due, ...due] };
}

function isOld(world: World, { node, key, tag }: Due): boolean {
  return isNewer(tag, tagAt(world.node(node), key));
}

/** A node that has shown an old copy to a read has a new one soon after, as long as nothing is wrong meanwhile. */
export const readRepaired = defineInvariant<Repairs>({
  ...invariantInfo.readRepaired,
  start: () => ({ shown: {}, due: [] }),
  on: {
    deliver: {
      ReadResponse(state, { client, op, version, standIn }, { peer }, world) {
        // Who answers after the client has its answer is not judged.
        const waits = world.node(client).calls.some((call) => call.op === op);
        if (standIn || !waits) return state;
        const name = `${client} ${op}`;
        const copies = { ...state.shown[name], [peer]: version?.tag ?? null };
        return { ...state, shown: { ...state.shown, [name]: copies } };
      },
    },
    return: (state, event) => (event.data.operation.f === "read" ? found(state, event) : state),
  },
  step(state, step, world) {
    const { shown, due } = state;
    if (due.length === 0 && Object.keys(shown).length === 0) return state;
    if (step.events.some(({ type }) => type === "intervention") || !undisturbed(world))
      return { shown: {}, due: [] };
    const left = due.filter(({ by }) => by > world.time);
    if (left.length === due.length) return state;
    const late = due.find((entry) => entry.by <= world.time && isOld(world, entry));
    if (!late) return { shown, due: left };
    const span = formatSpan(REPAIRED_WITHIN);
    return violated({
      ...verdicts.notRepaired(late, span),
      nodes: [late.node],
      events: [late.event],
    });
  },
});

function disjointQuorums({ settings }: World): string | null {
  const { n, r, w } = quorumsOf(settings);
  return r + w > n ? null : `R + W = ${r + w} isn’t greater than N = ${n}`;
}

export const dynamoInvariants: readonly Monitor[] = [
  checkedUnless(assuming(quorumIntersection, disksSurvive), disjointQuorums),
  checkedUnless(lastWriteStays, disjointQuorums),
  checkedUnless(readRepaired, repairFault),
];
