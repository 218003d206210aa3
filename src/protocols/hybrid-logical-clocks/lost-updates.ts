/**
 * Finds acknowledged writes that lost to earlier ones. It works out what each client knew from calls and returns,
 * without trusting timestamps, and compares that with what the replicas keep. Concurrent writes are ordered by true
 * time.
 */
import {
  defineChecks,
  MILLISECOND,
  withBoundedEntry,
  withoutEntry,
  type EventId,
  type ObservedEvent,
  type Micros,
  type NodeId,
} from "#sdk";
import { writeOf } from "./messages.ts";
import type { Compared, logEvents, Receipt } from "./text.ts";

type LogTraceEvent = ObservedEvent<"log">;

/** A write’s name, from {@link writeOf}. */
type Name = string;

/** A clock that was ahead of true time when it was read. */
interface FastClock {
  readonly node: NodeId;
  /** How far ahead it was, in ms. */
  readonly by: number;
}

/** A write that a replica discarded in favor of an earlier one. */
export interface Loss {
  readonly later: Name;
  readonly earlier: Name;
  /** Whether the later write's client knew about the earlier write. If not, the two are concurrent. */
  readonly knew: boolean;
  /** Which replica stamped the earlier write, how many ms ahead that timestamp was, and which clock it came from. */
  readonly stamped: {
    readonly at: NodeId;
    readonly ahead: number;
    readonly from: FastClock | null;
  };
  /** The replica and the event that discarded the write. */
  readonly node: NodeId;
  readonly event: EventId;
}

export interface Knowledge {
  /** The writes that each client knows about, which happened before anything that it does next. */
  readonly knows: ReadonlyMap<NodeId, ReadonlySet<Name>>;
  /** What each recent write's client knew when it sent the write. */
  readonly past: ReadonlyMap<Name, ReadonlySet<Name>>;
  readonly acknowledged: ReadonlyMap<Name, EventId>;
  /** When each recent write was requested and when it was stamped, in true time. */
  readonly called: ReadonlyMap<Name, Micros>;
  readonly written: ReadonlyMap<Name, Micros>;
  /** Maps a value of l, in ms, to the fast clock that it came from. */
  readonly fast: ReadonlyMap<string, FastClock>;
  /** Discarded writes that haven't been acknowledged yet. */
  readonly dropped: ReadonlyMap<Name, Loss>;
  /** The acknowledged writes that were lost, in the order of detection. */
  readonly lost: readonly Loss[];
  /** The writes that each replica stores. They're remembered however old they are. */
  readonly stored: ReadonlyMap<NodeId, readonly Name[]>;
  /** When the latest of the forgotten writes was requested, or null if none has been forgotten. */
  readonly horizon: Micros | null;
  /** Describes a comparison of two versions that couldn't be checked because one was forgotten. */
  readonly missed: string | null;
}

export const NOTHING_KNOWN: Knowledge = {
  knows: new Map(),
  past: new Map(),
  acknowledged: new Map(),
  called: new Map(),
  written: new Map(),
  fast: new Map(),
  dropped: new Map(),
  lost: [],
  stored: new Map(),
  horizon: null,
  missed: null,
};

/** This many of the latest writes are remembered, in addition to the ones that replicas store. */
const REMEMBERED = 60;

/** Updates the knowledge after a step. Returns the same object if nothing changed. */
export const afterStep = defineChecks<typeof logEvents>().defineReducer<Knowledge>({
  call(all, { node, time, data: { op, operation } }) {
    if (operation.f !== "write") return all;
    const name = writeOf({ client: node, op });
    return withoutOldWrites({
      ...all,
      past: new Map(all.past).set(name, all.knows.get(node) ?? new Set<Name>()),
      called: new Map(all.called).set(name, time),
    });
  },
  restart: (all, { node, data }) =>
    data.wiped ? { ...all, stored: withoutEntry(all.stored, node) } : all,
  return(all, { node, id, data: { op, operation, outcome, data } }) {
    if (outcome !== "ok") return all;
    if (operation.f !== "write") {
      const read = data?.["write"] as Name | null;
      return read === null ? all : withObservedWrite(all, node, read);
    }
    const name = writeOf({ client: node, op });
    const acknowledged = new Map(all.acknowledged).set(name, id);
    return checked({ ...withObservedWrite(all, node, name), acknowledged }, all.dropped.get(name));
  },
  log: {
    received: logClock,
    "read-the-clock": logClock,
    written: (all, write, event) =>
      compared(withStored(withWritten(all, write.kept, event), write, event), write, write, event),
    overruled: (all, write, event) =>
      compared(withWritten(all, write.dropped!, event), write, write.other, event),
    took: (all, write, event) => compared(withStored(all, write, event), write, write, event),
    kept: (all, write, event) => compared(all, write, write.other, event),
  },
});

/** A clock counts as fast if it's at least this many ms ahead. */
const FAST = 50;

function logClock(
  all: Knowledge,
  { leader, l }: Receipt,
  { node, time }: LogTraceEvent,
): Knowledge {
  const by = l - time / MILLISECOND;
  return leader === "physical" && by >= FAST
    ? { ...all, fast: withBoundedEntry(all.fast, `${l}`, { node, by }, REMEMBERED) }
    : all;
}

/** Records that a replica stamped a client's write. */
function withWritten(all: Knowledge, write: Name, { time }: LogTraceEvent): Knowledge {
  return { ...all, written: new Map(all.written).set(write, time) };
}

/** Records that a replica has replaced one version with another. */
function withStored(
  all: Knowledge,
  { kept, dropped }: Compared,
  { node }: LogTraceEvent,
): Knowledge {
  const others = (all.stored.get(node) ?? []).filter((name) => name !== dropped);
  return { ...all, stored: new Map(all.stored).set(node, [...others, kept]) };
}

/** Forgets the writes that are neither recent nor stored. It waits until there are many, because it copies every map. */
function withoutOldWrites(all: Knowledge): Knowledge {
  const stored = new Set([...all.stored.values()].flat());
  const old = [...all.called].slice(0, -REMEMBERED).filter(([name]) => !stored.has(name));
  if (old.length < REMEMBERED / 4) return all;
  const called = new Map(all.called);
  for (const [name] of old) called.delete(name);
  const pruned = <V>(map: ReadonlyMap<Name, V>) =>
    new Map([...map].filter(([name]) => called.has(name)));
  return {
    ...all,
    called,
    past: pruned(all.past),
    acknowledged: pruned(all.acknowledged),
    written: pruned(all.written),
    dropped: pruned(all.dropped),
    horizon: Math.max(all.horizon ?? 0, ...old.map(([, time]) => time)),
  };
}

/** Records that a replica compared two versions. `winner` has the surviving version's timestamp and replica. */
function compared(
  all: Knowledge,
  { dropped, kept }: Compared,
  winner: Pick<Compared, "stamp" | "by">,
  { node, id, time }: LogTraceEvent,
): Knowledge {
  if (!dropped) return all;
  const knew = all.past.get(dropped)?.has(kept) ?? false;
  const writtenAt = all.written.get(kept);
  const calledAt = all.called.get(dropped);
  if (!knew && all.horizon !== null && (calledAt === undefined || !all.called.has(kept))) {
    // A forgotten write was requested before the horizon, so it rightly loses to one that was written after it.
    if (calledAt === undefined && writtenAt !== undefined && writtenAt >= all.horizon) return all;
    return { ...all, missed: `${node} received a version so late that the check had discarded it` };
  }
  const isEarlier = calledAt !== undefined && (writtenAt ?? Infinity) < calledAt;
  if (!knew && !isEarlier) return all;
  const stamped = {
    at: winner.by,
    ahead: winner.stamp.l - (writtenAt ?? time) / MILLISECOND,
    from: all.fast.get(`${winner.stamp.l}`) ?? null,
  };
  const loss: Loss = { later: dropped, earlier: kept, knew, stamped, node, event: id };
  if (all.acknowledged.has(dropped)) return checked(all, loss);
  return all.dropped.get(dropped)?.knew
    ? all
    : { ...all, dropped: new Map(all.dropped).set(dropped, loss) };
}

/** Records that a client learned about a write, and therefore about everything that its writer knew. */
function withObservedWrite(all: Knowledge, client: NodeId, write: Name): Knowledge {
  const before = all.knows.get(client);
  if (before?.has(write)) return all;
  const known = [...(all.past.get(write) ?? []), ...(before ?? []), write];
  const latest = new Set(known.filter((name) => all.called.has(name)));
  return { ...all, knows: new Map(all.knows).set(client, latest) };
}

function checked(all: Knowledge, loss: Loss | undefined): Knowledge {
  if (!loss || all.lost.some(({ later, knew }) => later === loss.later && knew === loss.knew))
    return all;
  return { ...all, lost: [...all.lost, loss] };
}
