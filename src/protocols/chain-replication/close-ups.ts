/** Close-ups of each server's gate, of where his reads send Bob, of a chain's costs, and of a CRAQ read. */
import {
  defineChecks,
  figureMetric,
  formatValue,
  valueColor,
  type Card,
  type NodeId,
  type World,
} from "#sdk";
import { GATE } from "./clients.ts";
import { chainIn, servers } from "./invariants.ts";
import type { ChainMessage } from "./messages.ts";
import { EMPTY, type Replica } from "./replica.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, ChainMessage>();

const replicaAt = (world: World, id: NodeId): Replica =>
  servers.contextOrDisk(world.node(id)).replica ?? EMPTY;
const committedGate = (world: World) =>
  formatValue(replicaAt(world, chainIn(world).at(-1)!).values[GATE]);

const gateCard = (gate: string, emblem: string): Card => ({
  emblem,
  value: gate,
  epoch: valueColor(gate),
});
const UNKNOWN: Card = { value: "?", state: "open" };

/** Shows each server's newest gate as a departure board. One that's still in the Sent list is dashed. */
export const departures = figureMetric("departures", (world) => {
  const cards = chainIn(world).map((title, i): Card => {
    const { values, sent } = replicaAt(world, title);
    const pending = sent.findLast(({ key }) => key === GATE);
    return {
      title,
      ...gateCard(formatValue(pending?.value ?? values[GATE]), "airplane-departure"),
      ...(pending
        ? { state: "open", severity: "warning", stamp: "in Sent list" }
        : { stamp: "committed" }),
      ...(i > 0 && { link: { sign: "to" } }),
    };
  });
  return { type: "cards", title: "Departure gate", rows: [{ cards }] };
});

/** Compares the chain with a primary that has as many replicas and waits for all of its backups. */
export const tradeOff = figureMetric("trade-off", (world) => {
  const replicas = chainIn(world).length;
  const count = (title: string, length: number, emblem: string, isBetter: boolean): Card => ({
    title,
    value: String(length),
    emblem,
    meter: { value: length, max: replicas + 1 },
    severity: isBetter ? "good" : "warning",
  });
  const row = (label: string, copies: number, delays: number) => ({
    label,
    cards: [
      count("Copies sent", copies, "envelope", copies === 1),
      count("Delays", delays, "stopwatch", delays <= 4),
    ],
  });
  return {
    type: "cards",
    title: `One write, calculated for ${replicas} replicas`,
    rows: [row("Primary", replicas - 1, 4), row("Head", 1, replicas + 1)],
  };
});

/** Shows the last two answers to a read of the gate, and whether each matched the tail's value when it was given. */
export const gates = defineMetric<readonly Card[]>({
  id: "gates",
  start: () => [],
  on: {
    send: {
      ClientReply(answers, { ok, reads, value }, { node }, world) {
        if (!ok || reads !== GATE) return answers;
        const gate = formatValue(value);
        const answer: Card = {
          title: `${node} said`,
          ...(gate === committedGate(world)
            ? { ...gateCard(gate, "airplane-departure"), severity: "good", stamp: "there it is" }
            : { ...gateCard(gate, "person-shrugging"), severity: "bad", stamp: "no plane!" }),
        };
        return [...answers.slice(-1), answer];
      },
    },
  },
  read: () => [],
  figure([first = UNKNOWN, second = UNKNOWN]) {
    const cards: Card[] = [first, { ...second, link: { sign: "to", text: "then" } }];
    return { type: "cards", title: "What does c2 find at the gate?", rows: [{ cards }] };
  },
});

interface Lookup {
  readonly server: NodeId;
  /** The server's copy when the read arrived. */
  readonly replica: Replica;
  readonly version: number | null;
  readonly answer: string | null;
}

/** Shows the latest read of the gate: what its server had, what the tail said, and the answer. */
export const lookup = defineMetric<Lookup | null>({
  id: "lookup",
  start: () => null,
  on: {
    deliver: {
      ClientRequest: (read, { operation: { f, key } }, { node }, world) =>
        f === "read" && key === GATE
          ? { server: node, replica: replicaAt(world, node), version: null, answer: null }
          : read,
    },
    send: {
      Version: (read, { seq }) => read && { ...read, version: seq },
      ClientReply: (read, { ok, reads, value }) =>
        read && ok && reads === GATE ? { ...read, answer: formatValue(value) } : read,
    },
  },
  read: () => [],
  figure(read, world) {
    const server = read?.server ?? chainIn(world)[0]!;
    const { committed, values, sent } = read?.replica ?? replicaAt(world, server);
    const { version = null, answer = null } = read ?? {};
    const dirty = sent.filter(({ key }) => key === GATE).slice(-1);
    const fields = [{ seq: committed, value: values[GATE] }, ...dirty].map(({ seq, value }) => ({
      label: `version ${seq}`,
      text: formatValue(value),
      epoch: valueColor(formatValue(value)),
      ...(seq === version ? ({ state: "current" } as const) : {}),
      ...(seq !== version && seq > committed ? ({ state: "open" } as const) : {}),
    }));
    const isDirty = dirty.length > 0;
    const tail: Card =
      version === null
        ? isDirty
          ? { ...UNKNOWN, title: "Next step" }
          : { value: "no need", state: "idle" }
        : { value: `version ${version}`, tone: "candidate" };
    const cards: Card[] = [
      {
        title: `${server} has`,
        tone: "leader",
        fields,
        ...(isDirty
          ? { severity: "warning", stamp: "dirty" }
          : { severity: "good", stamp: "clean" }),
      },
      { title: "Ask the tail", ...tail, link: { sign: "to" } },
      {
        title: "Answer",
        ...(answer === null ? UNKNOWN : gateCard(answer, "person-running")),
        link: { sign: "to" },
      },
    ];
    return { type: "cards", title: "Which gate should it report?", rows: [{ cards }] };
  },
});
