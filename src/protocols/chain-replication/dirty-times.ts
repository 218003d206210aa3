/** The facts for the picture of when each server is dirty, and how long Bob waits for it. */
import { defineChecks, type Illustration, type Micros, type NodeId } from "#sdk";
import { servers } from "./invariants.ts";
import type { ChainMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";

const BOB = "c2";
const [MAX_ROWS, MAX_READS] = [5, 2];

/** A period, which has no end while it lasts. */
export interface Period {
  readonly from: Micros;
  readonly to: Micros | null;
}

interface BobsRead extends Period {
  /** Where and when the request arrived, and whether that server was dirty. */
  readonly arrival: { readonly id: NodeId; readonly at: Micros; readonly isDirty: boolean } | null;
}

interface Seen {
  /** The latest period in which each server's Sent list wasn't empty. */
  readonly dirty: Readonly<Record<NodeId, Period>>;
  readonly reads: readonly BobsRead[];
}

export interface DirtyTimes extends Seen {
  readonly rows: readonly NodeId[];
}

function withLatestRead(seen: Seen, change: Partial<BobsRead>): Seen {
  const read = seen.reads.at(-1);
  return read ? { ...seen, reads: seen.reads.with(-1, { ...read, ...change }) } : seen;
}

const isDirtyAt = ({ dirty }: Seen, id: NodeId): boolean => dirty[id]?.to === null;

export const dirtyTimes = defineChecks<typeof logEvents, ChainMessage>().defineMetric<Seen>({
  id: "dirty-times",
  start: () => ({ dirty: {}, reads: [] }),
  on: {
    call(seen, { node, time }) {
      if (node !== BOB) return seen;
      const reads = [...seen.reads, { from: time, to: null, arrival: null }].slice(-MAX_READS);
      return { ...seen, reads };
    },
    deliver: (seen, { node, peer, time }) =>
      peer === BOB
        ? withLatestRead(seen, { arrival: { id: node, at: time, isDirty: isDirtyAt(seen, node) } })
        : seen,
    return: (seen, { node, time }) => (node === BOB ? withLatestRead(seen, { to: time }) : seen),
  },
  step(seen, { node }, world) {
    if (!node || !servers.names(world).includes(node.spec.id)) return seen;
    const { id } = node.spec;
    const isDirty = (servers.contextOrDisk(node).replica?.sent.length ?? 0) > 0;
    if (isDirty === isDirtyAt(seen, id)) return seen;
    const period = isDirty
      ? { from: world.time, to: null }
      : { from: seen.dirty[id]!.from, to: world.time };
    return { ...seen, dirty: { ...seen.dirty, [id]: period } };
  },
  read: () => [],
  figure: (seen, world): Illustration<DirtyTimes> => ({
    type: "illustration",
    name: "chain-replication/dirty-times",
    title: "Is the server clean when Bob asks?",
    facts: { ...seen, rows: servers.names(world).slice(0, MAX_ROWS) },
  }),
});
