/**
 * Which acknowledged write has lost to an earlier one: what each client knew when it wrote, read off the calls and returns of all of them,
 * against what replicas keep. No timestamp is asked. Where a client did not know of the earlier write, true time tells which was earlier.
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

/** A clock that was fast when it showed a time. */
interface FastClock {
  readonly node: NodeId;
  /** In ms. */
  readonly by: number;
}

/** A write that a replica has dropped for an earlier one. */
export interface Loss {
  readonly later: Name;
  readonly earlier: Name;
  /** The later one’s client knew of the earlier one, which so had happened before. Else the two are concurrent. */
  readonly knew: boolean;
  /** The replica that stamped the earlier one, by how many ms that timestamp was ahead of true time, and whose clock had shown it. */
  readonly stamped: {
    readonly at: NodeId;
    readonly ahead: number;
    readonly from: FastClock | null;
  };
  /** Where it was dropped, and the event that did so. */
  readonly node: NodeId;
  readonly event: EventId;
}

export interface Knowledge {
  /** The writes that each client has been told of, or has made and been told so: those that happened before whatever it does next. */
  readonly knows: ReadonlyMap<NodeId, ReadonlySet<Name>>;
  /** What the client of each recent write knew when it asked for it. */
  readonly past: ReadonlyMap<Name, ReadonlySet<Name>>;
  readonly acknowledged: ReadonlyMap<Name, EventId>;
  /** When each recent write was asked for, and when its replica stamped it, in true time. */
  readonly called: ReadonlyMap<Name, Micros>;
  readonly written: ReadonlyMap<Name, Micros>;
  /** By l, in ms: the fast clock that has shown it. */
  readonly fast: ReadonlyMap<string, FastClock>;
  /** Losses of writes that nobody has acknowledged yet, by the write. */
  readonly dropped: ReadonlyMap<Name, Loss>;
  /** The acknowledged writes that have lost, each once, in the order in which that came to be so. */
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

/** What a step has added; the very same when nothing. */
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

/** A clock is called fast from so many ms on. */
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

/** A replica has stamped a client's write. */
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

/** A replica has held two versions against each other. `winner`: the timestamp of the one that stays, and who gave it. */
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

/** A client has been told of a write, and so of all that its writer knew. */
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
