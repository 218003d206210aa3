/** Builds a space-time figure from any run's trace: who sent what to whom, and the label at each event. */
import type { Highlight } from "../../../../lessons/catalog/lesson-scenes.ts";

import type { Run } from "../../../store/run.ts";
import type { Spacetime, TraceRow } from "../../../../worker/messages/frame.ts";
import type { Manifest } from "../../../../worker/messages/manifest.ts";
import { sceneNodes, rowsSoFar, type FigureView } from "./selectors.ts";

type Event = { -readonly [K in keyof Spacetime["events"][number]]: Spacetime["events"][number][K] };
type Message = Spacetime["messages"][number];

/** Builds a space-time figure whose events are labeled with the protocol's own timestamps. */
export function spacetime(
  run: Run,
  manifest: { readonly nodes: readonly Pick<Manifest["nodes"][number], "id">[] },
  staged: FigureView,
): Spacetime {
  const { light, span } = staged;
  const members = sceneNodes(manifest, staged).map(({ id }) => id);
  const rows = rowsSoFar(run).filter(
    ({ node, time }) => time >= span.from && node !== null && members.includes(node),
  );
  const events: Event[] = [];
  const messages = new Map<number, Message>();
  for (const row of rows) {
    const inFlight = messages.get(row.message);
    if (row.type === "send" && members.includes(row.peer!))
      messages.set(row.message, toMessage(row, findOrAddEvent(events, row), run, light));
    else if (row.type === "duplicate" && messages.has(row.of!))
      messages.set(row.message, toMessage(row, messages.get(row.of!)!.sending, run, light));
    else if (row.type === "deliver" && inFlight) {
      const receipt = findOrAddEvent(events, row);
      messages.set(row.message, { ...inFlight, receipt, arrives: row.time, progress: 1 });
    } else if (row.type === "drop" && inFlight) {
      const { at } = events[inFlight.sending]!;
      const arrives = row.at ? at + (row.time - at) / row.at : row.time;
      messages.set(row.message, { ...inFlight, lost: true, progress: row.at ?? 1, arrives });
    } else if (row.type === "log" && row.mark !== undefined) findOrAddEvent(events, row);
  }
  for (const { lit, sending, receipt } of messages.values())
    if (lit) for (const end of [sending, receipt]) if (end !== null) events[end]!.lit = true;
  for (const event of events) event.lit ||= light === null || light.nodes.includes(event.node);
  return {
    type: "spacetime",
    title: "Dots are events, and arrows are messages",
    ...span,
    processes: members.map((id) => ({ id, down: downtimes(rowsSoFar(run), id) })),
    events,
    messages: [...messages.values()],
  };
}

/** Returns a builder of space-time figures whose events have letters, which `markOf` turns into labels. */
const lettered =
  (markOf: (letter: string, timestamp?: string) => string): typeof spacetime =>
  (...args) => {
    const figure = spacetime(...args);
    return {
      ...figure,
      events: figure.events.map((event, i) => ({
        ...event,
        mark: markOf(String.fromCodePoint(97 + i), event.mark),
      })),
    };
  };

/** Builds a space-time figure whose events are labeled with letters, so that the text can refer to them. */
export const events = lettered((letter) => letter);

/** Builds a space-time figure whose events have both their letters and their timestamps. */
export const answers = lettered((letter, timestamp) =>
  timestamp ? `${letter}: ${timestamp}` : letter,
);

/**
 * Builds a space-time figure labeled with each process's local clock. Events before the clock was last set get no
 * label.
 */
export function clocks(run: Run, manifest: Manifest, staged: FigureView): Spacetime {
  const figure = spacetime(run, manifest, staged);
  return {
    ...figure,
    title: "Each node’s local clock",
    events: figure.events.map(({ mark: _, ...event }) => {
      const { local, since, rate } = run.nodes.get(event.node)!.clock;
      if (since > event.at) return event;
      const shown = local + ((event.at - since) * rate) / 1_000_000;
      return { ...event, mark: `${(shown / 1_000_000).toFixed(1)} s` };
    }),
  };
}

/**
 * Adds a trace row to the diagram as an event, and returns the event's index in `events`. If the node's latest event
 * has the same time and label as the row, that event is reused.
 */
function findOrAddEvent(
  events: Event[],
  { node, time: at, type, mark, cut, control }: TraceRow,
): number {
  const last = events.findLastIndex((event) => event.node === node);
  const event = events[last];
  const fields = { ...(mark !== undefined && { mark }), ...(cut && { cut }) };
  // In two cases, the node's latest event is reused even though its label differs from the row's:
  // - The row is a log message, and the event has no label yet.
  // - The row is a snapshot marker, and the event is where the node recorded its state.
  const joins = type === "log" ? event?.mark === undefined : control && event?.cut;
  if (event?.at === at && (event.mark === mark || joins)) {
    Object.assign(event, fields);
    return last;
  }
  return events.push({ node: node!, at, lit: false, ...fields }) - 1;
}

function toMessage(row: TraceRow, sending: number, run: Run, light: Highlight | null): Message {
  const from = row.node!;
  const to = row.peer!;
  const packet = run.packets.get(row.message);
  const { since = 0, progress = 0, arrives = row.time } = packet ?? {};
  const left = arrives > since ? (arrives - run.time) / (arrives - since) : 0;
  return {
    from,
    to,
    sending,
    receipt: null,
    arrives,
    progress: packet?.waits === "retransmission" ? 0 : 1 - (1 - progress) * Math.max(0, left),
    lost: false,
    ...(row.control && { control: row.control }),
    label: row.label,
    lit:
      light === null ||
      light.ways.includes(`${from}>${to}`) ||
      (!light.only && light.nodes.includes(from) && light.nodes.includes(to)),
  };
}

function downtimes(rows: readonly TraceRow[], id: string): Spacetime["processes"][number]["down"] {
  const changes = rows.filter(
    ({ node, type }) => node === id && (type === "crash" || type === "restart"),
  );
  return changes.flatMap(({ type, time }, i) =>
    type === "crash" ? [{ from: time, to: changes[i + 1]?.time ?? null }] : [],
  );
}
