/** A table of what discovery compares, and metrics for wrong deliveries and wrong results. */
import {
  defineChecks,
  errorCount,
  figureMetric,
  type Annotation,
  type Micros,
  type NodeId,
  type VisualMetric,
  type World,
} from "#sdk";
import { lastZxid, formatZxid, type Zxid } from "./history.ts";
import { EMPTY, servers } from "./state.ts";
import { annotations, type logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

const epochCell = (epoch: number) => (epoch === 0 ? null : { text: String(epoch), epoch });
const zxidCell = (zxid: Zxid) =>
  zxid.epoch === 0 ? null : { text: formatZxid(zxid), epoch: zxid.epoch };

export const epochs = figureMetric("epochs", (world) => ({
  type: "table",
  title: "Each server’s epochs and last transactions",
  columns: ["promised", "synchronized", "stored", "delivered"],
  rows: servers.all(world).map((node) => {
    const { acceptedEpoch, currentEpoch, history, state } = {
      ...EMPTY,
      ...servers.contextOrDisk(node),
    };
    return {
      label: node.spec.id,
      cells: [
        epochCell(acceptedEpoch),
        epochCell(currentEpoch),
        zxidCell(lastZxid(history)),
        zxidCell(state.zxid),
      ],
      ...(node.status === "crashed" && { note: "down" }),
    };
  }),
}));

/** Counts the deliveries after which a server’s x isn’t the number of increments that it has delivered. */
export const badDeliveries = defineMetric<{ readonly count: number; readonly at: Micros }>({
  id: "bad-deliveries",
  start: () => ({ count: 0, at: 0 }),
  measuredAt: ({ at }) => at,
  on: {
    log: {
      delivered: ({ count }, { value, position }, { time }) => ({
        count: count + Number(value !== position),
        at: time,
      }),
    },
  },
  read: ({ count }) => [errorCount("bad-deliveries", "bad deliveries", count)],
});

interface Results {
  /** The highest number that any client has received. */
  readonly highest: number;
  /** The value of `highest` when each client’s current operation began. */
  readonly floors: Readonly<Record<NodeId, number>>;
  /** Each client’s latest result, or null if that was a read or a failure. */
  readonly numbers: Readonly<Record<NodeId, number | null>>;
  /** The highest epoch in which a transaction was proposed. */
  readonly epoch: number;
  readonly duplicates: number;
  /** When an operation last succeeded. */
  readonly at: Micros;
  /** The latest remark for the canvas, or null if the latest result was correct. */
  readonly annotation: Annotation | null;
}

/** Returns whether the server that is leading has delivered a history with a gap, so that its counter is too high. */
const leaderHasGap = (world: World) =>
  servers.all(world).some((node) => {
    if (node.status !== "up" || node.stateName !== "broadcast") return false;
    const { value, length } = servers.getContext(node)!.state;
    return value > length;
  });

function problemWith(f: string, value: number, floor: number, world: World) {
  if (f === "read") return value < floor ? "stale" : null;
  if (value <= floor) return "duplicate";
  return leaderHasGap(world) ? "wrong" : null;
}

/** Marks stale reads and wrong or lost increments at the client, and counts the numbers that were given out again. */
export const clientResults: VisualMetric<Results> = {
  ...defineMetric<Results>({
    id: "duplicates",
    start: () => ({
      highest: 0,
      floors: {},
      numbers: {},
      epoch: 0,
      duplicates: 0,
      at: 0,
      annotation: null,
    }),
    measuredAt: ({ at }) => at,
    on: {
      log: {
        // An epoch’s first proposal shows which numbers its leader knows about.
        proposed(state, { epoch, value }, { id }) {
          if (epoch <= state.epoch) return state;
          const [node, lost] =
            Object.entries(state.numbers).find(([, got]) => (got ?? 0) >= value) ?? [];
          if (node === undefined) return { ...state, epoch };
          const annotation = { node, word: "lost", cause: id, ...annotations.lost(node, lost!) };
          return { ...state, epoch, annotation };
        },
      },
      call: (state, { node }) => ({ ...state, floors: { ...state.floors, [node]: state.highest } }),
      return(state, { id, node, time, data }, world) {
        if (data.outcome !== "ok") return { ...state, numbers: { ...state.numbers, [node]: null } };
        const [value, floor] = [Number(data.value), state.floors[node] ?? 0];
        const word = problemWith(data.operation.f, value, floor, world);
        return {
          ...state,
          highest: Math.max(state.highest, value),
          numbers: { ...state.numbers, [node]: data.operation.f === "read" ? null : value },
          duplicates: state.duplicates + Number(word === "duplicate"),
          at: time,
          annotation: word && { node, word, cause: id, ...annotations[word](node, value, floor) },
        };
      },
    },
    read: ({ duplicates }) => [errorCount("duplicates", "duplicate numbers", duplicates)],
  }),
  annotate: ({ annotation }, before) => (annotation === before.annotation ? null : annotation),
};
