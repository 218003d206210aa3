/** Who has counted which votes, and which replies a client has. */
import { formatValue, nodeSelectors, figureMetric, type TableCell, type TableRow } from "#sdk";
import type { Client } from "./client.ts";
import { nameOf, type Vote } from "./messages.ts";
import { matching, needed } from "./ordering.ts";
import type { Replica, Slot } from "./state.ts";
import { replicas } from "./selectors.ts";

function tally(replica: Replica, type: Vote["type"], slot: Slot): TableCell {
  const [has, needs] = [matching(replica, type, slot).length, needed(replica, type)];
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
          { text: nameOf(slot.digest), tone: "leader" },
          tally(replica, "Prepare", slot),
          tally(replica, "Commit", slot),
        ]
      : [null, null, null],
    ...(phase !== undefined && { note: phase }),
  };
}

/** The three phases of the first request after the latest stable checkpoint. */
export const phases = figureMetric("phases", (world) => {
  const all = replicas.all(world);
  const seq = 1 + Math.max(...all.map((node) => replicas.contextOrDisk(node).stable?.seq ?? 0));
  return {
    type: "table",
    title: `Sequence number ${seq}`,
    columns: ["pre-prepare", "prepares", "commits"],
    rows: all.map((node) => {
      const replica = replicas.getContext(node);
      const label = node.spec.id;
      if (replica && node.traitor === null) return { label, ...rowOf(replica, seq) };
      return { label, cells: [null, null, null], note: replica ? "traitor" : "down" };
    }),
  };
});

const clients = nodeSelectors<Client>("client");

export const replies = figureMetric("replies", (world) => {
  const client = clients.getContext(clients.one(world));
  return (
    client && {
      type: "table",
      title: `Replies that ${client.id} has counted`,
      rows: client.replicas.map((id) => ({
        label: id,
        cells: [
          id in client.results ? { text: formatValue(client.results[id]), tone: "client" } : null,
        ],
      })),
    }
  );
});
