/** Shows the votes that each replica has counted. */
import {
  valueColor,
  figureMetric,
  type TableCell,
  type TableRow,
  type Figure,
  type World,
} from "#sdk";
import { nameOf, type Vote } from "./messages.ts";
import { counted, needed } from "./ordering.ts";
import type { Replica, Slot } from "./state.ts";
import { replicas } from "./selectors.ts";

const PHASES = ["pre-prepare", "prepares", "commits"];

function tally(replica: Replica, type: Vote["type"], slot: Slot): TableCell {
  const [has, needs] = [counted(replica, type, slot).length, needed(replica, type)];
  if (needs === 0) return { text: "off", state: "open" };
  const text = `${Math.min(has, needs)} of ${needs}`;
  return has >= needs ? { text, tone: "follower" } : { text, state: "open" };
}

function rowOf(replica: Replica, seq: number): Omit<TableRow, "label"> {
  const [slot, done] = [replica.log[seq], replica.done[seq]];
  const phase =
    done === undefined
      ? slot?.phase
      : done === slot?.digest
        ? "executed"
        : `executed ${nameOf(done)}`;
  return {
    cells: slot
      ? [
          { text: nameOf(slot.digest), epoch: valueColor(nameOf(slot.digest)) },
          tally(replica, "Prepare", slot),
          tally(replica, "Commit", slot),
        ]
      : [null, null, null],
    ...(phase !== undefined && { note: phase }),
  };
}

/** The three phases of the first request after the latest stable checkpoint. */
export const phases = figureMetric("phases", (world) => phasesOf(world, firstUnstable(world)));

function firstUnstable(world: World): number {
  const stable = replicas.all(world).map((node) => replicas.contextOrDisk(node).stable?.seq ?? 0);
  return 1 + Math.max(...stable);
}

function phasesOf(world: World, seq: number): Extract<Figure, { type: "table" }> {
  return {
    type: "table",
    title: `Sequence number ${seq}`,
    columns: PHASES,
    rows: replicas.all(world).map((node) => {
      const replica = replicas.getContext(node);
      const label = node.spec.id;
      if (replica && node.traitor === null) return { label, ...rowOf(replica, seq) };
      return { label, cells: [null, null, null], note: replica ? "faulty" : "down" };
    }),
  };
}
