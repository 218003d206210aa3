/** Draws the travelers, and each replica with its latest booking and its distance from the primary. */
import {
  formatValue,
  MILLISECOND,
  type LegendEntry,
  type Message,
  type MessageView,
  type Micros,
  type NodeId,
  type NodeRenderer,
  type NodeView,
  type StoredRow,
} from "#sdk";
import type { Update } from "../../protocols/primary-backup/messages.ts";
import {
  componentRenderer,
  databaseRenderer,
  operatorRenderer,
  sqlRenderer,
  type SandboxMessage,
  type SqlNode,
  type Table,
} from "../../sandbox/index.ts";
import { SEATS } from "./design.ts";

type Batch = Parameters<Table["run"]>[0];

const holder = (value: unknown): string => (value === null ? "free" : formatValue(value));

/** Formats simulated µs as ms, with a decimal only if it's short. */
function inMs(time: Micros): string {
  return `${Number((time / MILLISECOND).toFixed(time < MILLISECOND ? 1 : 0))} ms`;
}

function message(given: Message): MessageView {
  const usual = sqlRenderer.message(given);
  const showing = (label: string, value: unknown): MessageView => ({
    ...usual,
    label,
    value: holder(value),
  });
  const sent = given as SandboxMessage | Update | ReturnType<SqlNode["answerTo"]>;
  if (sent.type === "QueryReply")
    return showing(`has: ${holder(sent.result.value)}`, sent.result.value);
  if (sent.type === "Reply" && sent.result.outcome === "ok")
    return showing(holder(sent.result.value), sent.result.value);
  if (sent.type === "Call") {
    const { f, key } = sent.operation;
    return { ...usual, label: f === "read" ? `who has ${key}?` : `book ${key}` };
  }
  if (sent.type === "Update") {
    const booking = (sent.entries.at(-1)?.value as Batch | undefined)?.calls.at(-1)?.operation;
    return booking ? showing("Update", booking.value) : { ...usual, label: "Update" };
  }
  const labels: Record<string, string> = { UpdateAck: "Ack", Probe: "heartbeat", Alive: "reply" };
  return { ...usual, label: labels[given.type] ?? usual.label };
}

const answer: NonNullable<NodeRenderer["answer"]> = (
  { operation: { f, key }, outcome, value },
  took = 0,
) => {
  if (outcome !== "ok")
    return { text: f === "read" ? "No answer" : "Not confirmed", note: undefined };
  return {
    text: f === "read" ? `${key}: ${holder(value)}` : `Booked ${key}`,
    note: `in ${inMs(took)}`,
  };
};

function rowsOf(table: Table | undefined, pending = false): StoredRow[] {
  const { key = SEATS[0]!, value = null } = table?.summary.latest ?? {};
  return [{ value: holder(value), text: `${key}: ${holder(value)}`, pending }];
}

function statusOf(
  { server, config, isIsolated }: SqlNode,
  positions: ReadonlyMap<NodeId, Micros>,
): Partial<NodeView> {
  const { primary, waiting } = server;
  if (primary === null) return { tone: "candidate", caption: "no primary", severity: "warning" };
  if (primary !== config.id) {
    const trip = 2 * Math.abs(positions.get(config.id)! - positions.get(primary)!);
    return { tone: "follower", caption: `${inMs(trip)} away` };
  }
  if (isIsolated) return { tone: "candidate", caption: "stopped serving", severity: "warning" };
  const awaited = config.settings.replication === "sync" ? "needs every ack" : "needs a majority";
  return {
    role: "primary",
    tone: "leader",
    isLeader: true,
    caption: waiting.length > 0 ? awaited : "primary",
  };
}

/** @param positions - Each replica's one-way delay from Seattle, in simulated µs. */
export function renderersFor(
  positions: ReadonlyMap<NodeId, Micros>,
): Readonly<Record<string, NodeRenderer>> {
  const replica = databaseRenderer(
    "replica",
    {
      room: { rows: 1 },
      message,
      fields: ({ self }) =>
        SEATS.map((seat) => ({
          name: seat,
          value: holder(self.data.table.row(seat)?.value ?? null),
          durable: true,
        })),
    },
    (table) => ({ rows: rowsOf(table) }),
    (self) => ({
      rows: rowsOf(self.data.table, self.server.waiting.length > 0),
      ...statusOf(self, positions),
    }),
  );
  return {
    client: componentRenderer("traveler", { body: "user", room: {}, message, answer }, () => ({
      tone: "client",
    })),
    replica,
    operator: { ...operatorRenderer, room: { status: 0 } },
  };
}

export const legend: readonly LegendEntry[] = [
  { label: "primary", tone: "leader", shape: "circle" },
  { label: "replica", tone: "follower", shape: "circle" },
  { label: "down", tone: "crashed", shape: "circle" },
];
