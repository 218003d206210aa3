/** Close-ups of a server's check of a token, a reader's plan, two writes' numbers, and the four guarantees. */
import {
  compareTags,
  covers,
  defineChecks,
  figureMetric,
  formatValue,
  nodeSelectors,
  valueColor,
  type Card,
  type ClientReply,
  type NodeId,
  type Tag,
  type VersionVector,
} from "#sdk";
import type { SessionRequest } from "./client.ts";
import { GUARANTEES } from "./guarantees.ts";
import { SERVER } from "./invariants.ts";
import type { ReplyDetails, Server } from "./state.ts";

const { defineMetric } = defineChecks<Record<never, never>, SessionRequest | ClientReply>();
const servers = nodeSelectors<Server>(SERVER);

const UNKNOWN: Card = { value: "?", state: "open" };

function dateCard(value: string | undefined, key = "day"): Card {
  if (value === undefined) return UNKNOWN;
  return { value, emblem: key === "cake" ? "birthday-cake" : "balloon", epoch: valueColor(value) };
}

interface Check {
  readonly client: NodeId;
  readonly server: NodeId;
  readonly request: SessionRequest;
  /** The value that the server read or wrote, once it has replied. */
  readonly answer?: string;
}

/** Lists a vector's entry for each of the servers. */
const entriesOf = (vector: VersionVector, names: readonly NodeId[]) =>
  names.map((label) => ({
    label,
    ...(vector[label]
      ? ({ text: `#${vector[label]}`, tone: "client" } as const)
      : ({ text: "0", state: "open" } as const)),
  }));

/** Compares the token of the latest request that reached a server with that server's version vector. */
export const check = defineMetric<Check | null>({
  id: "check",
  start: () => null,
  on: {
    deliver: {
      ClientRequest: (_, request, { node, peer }) => ({ client: peer, server: node, request }),
    },
    send: {
      ClientReply(last, { op, value }, { peer }) {
        if (last?.client !== peer || last.request.op !== op) return last;
        const { operation } = last.request;
        return { ...last, answer: formatValue(operation.f === "read" ? value : operation.value) };
      },
    },
  },
  read: () => [],
  figure(last, world) {
    if (!last) return null;
    const { client, server, request, answer } = last;
    const { needs, operation } = request;
    const { seen = {} } = servers.contextOrDisk(world.node(server));
    const hasToken = Object.keys(needs).length > 0;
    const isReady = covers(seen, needs);
    const names = servers.names(world);
    const token: Card = hasToken
      ? { tone: "client", fields: entriesOf(needs, names) }
      : { value: "no token", state: "idle" };
    const verdict: Card = isReady
      ? { severity: "good", stamp: "up to date" }
      : { severity: "warning", stamp: "behind" };
    // A saved write raises the client's token, so the one in the request is history.
    const isSaved = operation.f !== "read" && answer !== undefined;
    const cards: Card[] = [
      { title: `${client} ${isSaved ? "needed" : "needs"}`, ...token },
      {
        title: `${server} has`,
        tone: "follower",
        fields: entriesOf(seen, names),
        link: { sign: isReady ? "to" : ">" },
        ...(hasToken ? verdict : { stamp: "no check" }),
      },
      {
        title: operation.f === "read" ? "Answer" : "Saved",
        ...dateCard(answer, operation.key),
        ...(!isReady && { emblem: "hourglass-not-done" }),
        link: { sign: isReady ? "to" : "broken" },
      },
    ];
    const title = isSaved ? `${client}’s last write` : `Can ${server} answer ${client}?`;
    return { type: "cards", title, rows: [{ cards }] };
  },
});

/** Shows the dates of the party and the cake, as the latest client to read either one has seen them. */
export const plan = defineMetric<{ client: NodeId; dates: Record<string, string> } | null>({
  id: "plan",
  start: () => null,
  on: {
    return(last, { node, data: { operation, outcome, value } }) {
      if (operation.f !== "read" || outcome !== "ok" || value === null) return last;
      const known = last?.client === node ? last.dates : {};
      return { client: node, dates: { ...known, [operation.key!]: formatValue(value) } };
    },
  },
  read: () => [],
  figure(last) {
    const { day, cake } = last?.dates ?? {};
    const sign = day === undefined || cake === undefined ? "+" : day === cake ? "=" : "≠";
    const verdicts = {
      "+": {},
      "=": { severity: "good", stamp: "matches" },
      "≠": { severity: "bad", stamp: "out of date" },
    } as const;
    const cards: Card[] = [
      { title: "Party", ...dateCard(day), ...verdicts[sign] },
      { title: "Cake", ...dateCard(cake, "cake"), link: { sign } },
    ];
    return {
      type: "cards",
      title: `What ${last?.client ?? "everyone"} has read`,
      rows: [{ cards }],
    };
  },
});

/** Compares the numbers of the last two writes of the day. It shows the winner once a server has had both. */
export const numbers = defineMetric<readonly { value: string; stamp: Tag }[]>({
  id: "numbers",
  start: () => [],
  on: {
    return(writes, { data: { operation, outcome, data } }) {
      if (operation.f !== "write" || operation.key !== "day" || outcome !== "ok") return writes;
      const { stamp } = data as unknown as ReplyDetails;
      return [...writes.slice(-1), { value: formatValue(operation.value), stamp: stamp! }];
    },
  },
  read: () => [],
  figure(writes, world) {
    const [first, second] = writes;
    if (!first || !second) return null;
    const isBackward = compareTags(first.stamp, second.stamp) > 0;
    const isDecided = servers
      .contexts(world)
      .some(({ seen }) => writes.every(({ stamp }) => (seen[stamp.by] ?? 0) >= stamp.counter));
    const winner: Card = { severity: isBackward ? "bad" : "good", stamp: "wins" };
    const cards = writes.map(({ value, stamp }, i): Card => ({
      title: i === 0 ? "Old choice" : "New choice",
      ...dateCard(value),
      fields: [{ label: `at ${stamp.by}`, text: `#${stamp.counter}`, epoch: valueColor(value) }],
      ...(i === 1 && { link: { sign: !isDecided ? "vs." : isBackward ? ">" : "<" } }),
      ...(isDecided && (i === (isBackward ? 0 : 1) ? winner : { state: "gone" })),
    }));
    return { type: "cards", title: "Which day counts?", rows: [{ cards }] };
  },
});

/** The anomaly that each guarantee prevents, by the operations that the server needs and the request that waits. */
const ANOMALIES = {
  write: {
    read: { emblem: "ghost", text: "My booking vanished" },
    write: { emblem: "money-with-wings", text: "My old choice won" },
  },
  read: {
    read: { emblem: "alarm-clock", text: "Sun went back to Fri" },
    write: { emblem: "birthday-cake", text: "A cake with no party" },
  },
} as const;

/** Arranges the guarantees by which of the session's operations a server needs, and by which request waits for them. */
export const guarantees = figureMetric("guarantees", () => ({
  type: "cards",
  title: "Four problems, and what prevents them",
  rows: (["write", "read"] as const).map((kind) => ({
    label: kind === "write" ? "I wrote" : "I saw",
    cards: GUARANTEES.filter(({ past }) => past === kind).map(({ id, now }): Card => ({
      title: id[0]!.toUpperCase() + id.slice(1).replaceAll("-", " "),
      emblem: ANOMALIES[kind][now].emblem,
      tone: now === "read" ? "follower" : "leader",
      tokens: [{ text: ANOMALIES[kind][now].text }],
      stamp: `before a ${now}`,
    })),
  })),
}));
