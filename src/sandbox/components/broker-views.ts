/** How queues and logs are drawn. Everything comes from the disk, so a crashed broker still shows its messages. */
import { numeral, onDisk, type NodeRenderer, type NodeView } from "#sdk";
import type { Broker, BrokerData } from "../parts/broker.ts";
import type { StoredMessage } from "../parts/contract.ts";
import type { LogData } from "./log.ts";
import type { QueueData } from "./queue.ts";
import { componentRenderer } from "./views.ts";

const DRAWN_ENTRIES = 4;
const DRAWN_PARTITIONS = 4;

function brokerRenderer<D extends BrokerData>(
  role: string,
  room: NodeRenderer["room"],
  view: (data: D) => Pick<NodeView, "tapes" | "caption" | "fields">,
): NodeRenderer {
  return {
    ...componentRenderer<Broker>(role, { body: "broker", room }, ({ data }) => view(data as D)),
    down(disk) {
      if (disk["data"] === undefined) return { cells: [], fields: [] };
      const { tapes = [], fields } = view(disk["data"] as D);
      return { cells: [], tapes, fields };
    },
  };
}

function entryOf({ operation: { f, key } }: StoredMessage, text = "job") {
  return { text, ink: key, title: `${f} ${key}` };
}

/** Returns the jobs that are next in line, after as many unacknowledged ones as still fit. Those are hollow. */
function drawnJobs(fresh: QueueData["fresh"], taken: QueueData["taken"]) {
  const waiting = Math.min(DRAWN_ENTRIES, fresh.length);
  const entries = [];
  for (const { envelope } of taken.values()) {
    if (entries.length + waiting === DRAWN_ENTRIES) break;
    entries.push({ ...entryOf(envelope.message), state: "pending" as const });
  }
  return [...entries, ...Array.from({ length: waiting }, (_, i) => entryOf(fresh.at(i)!.message))];
}

export const queueRenderer = brokerRenderer<QueueData>(
  "queue",
  { tapes: { count: 1, entries: DRAWN_ENTRIES, wide: true } },
  ({ fresh, taken, size, deadLetters }) => ({
    tapes: [{ first: 0, entries: drawnJobs(fresh, taken) }],
    caption: `${numeral(size)} ${size === 1 ? "job" : "jobs"}${deadLetters > 0 ? ` · ${numeral(deadLetters)} dead` : ""}`,
    fields: onDisk({
      "not delivered yet": fresh.length,
      unacknowledged: taken.size,
      "dead letters": deadLetters,
    }),
  }),
);

export const logRenderer = brokerRenderer<LogData>(
  "log",
  { tapes: { count: DRAWN_PARTITIONS, entries: DRAWN_ENTRIES, readers: true } },
  (data) => {
    const groups = data.readers.filter((name) => name !== null);
    return {
      tapes: data.partitions.slice(0, DRAWN_PARTITIONS).map((partition, p) => {
        const first = Math.max(partition.first, partition.end - DRAWN_ENTRIES);
        return {
          label: `P${p}`,
          first,
          entries: Array.from({ length: partition.end - first }, (_, i) =>
            entryOf(data.envelopeAt(null, p, first + i).message, `${first + i}`),
          ),
          readers: groups.map((name) => ({ name, offset: partition.offsetOf(name) })),
        };
      }),
      caption: `lag ${numeral(Math.max(...data.readers.map((name) => data.lagOf(name))))}`,
      fields: onDisk({
        "messages by partition": data.partitions.map(({ messages }) => messages.length).join(" "),
        ...Object.fromEntries(groups.map((name) => [`${name}: lag`, data.lagOf(name)])),
      }),
    };
  },
);
