/** A snapshot's guarantees: its cut is consistent, and it counts every coin exactly once. */
import {
  defineChecks,
  disksSurvive,
  withoutEntry,
  withBoundedEntry,
  violated,
  checkedUnless,
  wipeFault,
  type EventId,
  type NodeId,
  type Violation,
  type World,
} from "#sdk";
import { whenComplete, type Collecting } from "./collected.ts";
import { invariantInfo, verdicts, type logEvents } from "./text.ts";

const { defineInvariant } = defineChecks<typeof logEvents>();

/** A payment's send event. `after` is the last snapshot that its sender had recorded. */
interface Send {
  readonly after: number;
  readonly event: EventId;
}

interface Cuts {
  /** The last snapshot that each bank has recorded. */
  readonly recorded: Readonly<Record<NodeId, number>>;
  /** Payments that aren’t credited yet and were sent after a cut that their receiver hadn’t recorded. */
  readonly sent: ReadonlyMap<string, Send>;
  /** For each bank, a credited payment that was sent after a cut that the bank hasn't recorded yet. */
  readonly orphans: Readonly<
    Record<NodeId, { readonly from: NodeId; readonly amount: number; readonly events: EventId[] }>
  >;
}

/** The maximum number of in-flight payments that the check tracks. */
const MAX_TRACKED = 500;

export const consistentCut = defineInvariant<Cuts>({
  ...invariantInfo.consistentCut,
  assumes: [disksSurvive],
  start: () => ({ recorded: {}, sent: new Map(), orphans: {} }),
  on: {
    log: {
      paid(cuts, { to, number }, { node, id }) {
        const sending = { after: cuts.recorded[node] ?? 0, event: id };
        if (sending.after <= (cuts.recorded[to] ?? 0)) return cuts;
        return {
          ...cuts,
          sent: withBoundedEntry(cuts.sent, `${node}>${to} ${number}`, sending, MAX_TRACKED),
        };
      },
      credited(cuts, { from, number, amount }, { node, id }) {
        const key = `${from}>${node} ${number}`;
        const sending = cuts.sent.get(key);
        const next = { ...cuts, sent: withoutEntry(cuts.sent, key) };
        if (!sending || sending.after <= (cuts.recorded[node] ?? 0)) return next;
        const orphan = { from, amount, events: [sending.event, id] };
        return { ...next, orphans: { ...cuts.orphans, [node]: orphan } };
      },
      recorded(cuts, { snapshot }, { node, id }) {
        const orphan = cuts.orphans[node];
        if (!orphan) return { ...cuts, recorded: { ...cuts.recorded, [node]: snapshot } };
        return violated({
          ...verdicts.orphan(snapshot, orphan.from, node, orphan.amount),
          nodes: [orphan.from, node],
          events: [...orphan.events, id],
        });
      },
    },
  },
});

const totalsMatch = defineInvariant<Collecting>({
  ...invariantInfo.conservation,
  assumes: [disksSurvive],
  start: () => ({ parts: [] }),
  on: {
    log: {
      finished: whenComplete<Collecting, Violation>((state, { nodes, events, ...complete }) =>
        complete.sum === complete.money
          ? state
          : violated({ ...verdicts.wrongSum(complete), nodes, events }),
      ),
    },
  },
});

/** Describes a fault that keeps snapshots from finishing, so that there are no sums to check. */
function snapshotFault(world: World): string | null {
  const { nodes, network } = world;
  const stopped = nodes.find(({ status }) => status !== "up");
  if (stopped) return `no snapshot can finish while ${stopped.spec.id} isn’t running`;
  for (const [from, to] of network.directions()) {
    const { cut, conditions } = network.link(from, to)!;
    if (cut || conditions.loss === 1)
      return `no snapshot can finish while ${nodes[from]!.spec.id} can’t reach ${nodes[to]!.spec.id}`;
  }
  // A wiped bank has forgotten its channels’ sequence numbers, so its markers never get through.
  return wipeFault(world);
}

export const conservation = checkedUnless(totalsMatch, snapshotFault);
