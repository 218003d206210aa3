/** Close-ups of the concert's front row, of the servers' histories, of a new leader's three phases, and of a lock made from numbered tickets. */
import {
  defineChecks,
  figureMetric,
  ruleOn,
  valueColor,
  type Card,
  type NodeId,
  type Token,
  type World,
} from "#sdk";
import type { ZabMessage } from "./messages.ts";
import { LATEST, servers, SYNC, type Server } from "./state.ts";
import { inkOf } from "./view.ts";

const SEATS = [1, 2, 3];

/** Keeps the tickets that clients have received for the first few seats. */
const tickets = defineChecks().defineMetric<
  readonly { readonly seat: number; readonly holder: NodeId }[]
>({
  id: "tickets",
  start: () => [],
  on: {
    return: (all, { node, data: { operation, outcome, value } }) =>
      operation.f === "increment" && outcome === "ok" && SEATS.includes(value as number)
        ? [...all, { seat: value as number, holder: node }]
        : all,
  },
  read: () => [],
});

/** Returns the running server with the highest epoch among those in one of these states. */
const newestIn = (world: World, states: readonly string[]) =>
  servers
    .all(world)
    .filter(({ stateName }) => states.includes(stateName))
    .flatMap((node) => servers.getContext(node) ?? [])
    .toSorted((a, b) => b.acceptedEpoch - a.acceptedEpoch)[0];

/** Shows who holds a ticket for each seat, and any seat that the leader counts as sold without a sale. */
export const frontRow: typeof tickets = {
  ...tickets,
  id: "front-row",
  current: true,
  figure(all, world) {
    const leader = newestIn(world, ["broadcast"]);
    const isSkipped = (seat: number) =>
      leader !== undefined &&
      seat <= leader.state.value &&
      seat > leader.history.snapshot.value &&
      !leader.history.transactions.some(({ value }) => value === seat);
    const cards = SEATS.map((seat): Card => {
      const tokens = all
        .filter((ticket) => ticket.seat === seat)
        .map(({ holder }) => ({ text: holder, emblem: "ticket" }));
      const card = { title: `Seat ${seat}`, emblem: "chair", tokens, tokensPerLine: 1 };
      if (tokens.length > 1) return { ...card, severity: "bad", stamp: "sold twice" };
      if (tokens.length === 1) return { ...card, severity: "good", stamp: "sold" };
      return isSkipped(seat)
        ? { ...card, tokens: [{ text: "no one", state: "open" }], severity: "bad", stamp: "sold" }
        : { ...card, state: "open", stamp: "free" };
    });
    return { type: "cards", title: "The front row", rows: [{ cards }] };
  },
};

/** Shows the tickets as the znodes of a lock, where each client watches the one before it. */
export const lock: typeof tickets = {
  ...tickets,
  id: "lock",
  figure(all) {
    const cards = SEATS.slice(0, 2).map((seat, i): Card => {
      const holder = all.find((ticket) => ticket.seat === seat)?.holder;
      const title = `lock-${seat}`;
      if (holder === undefined) return { title, value: "?", state: "open" };
      const card = { title, tone: "follower", tokens: [{ text: holder }] } as const;
      return i === 0
        ? { ...card, emblem: "key", severity: "good", stamp: "holds it" }
        : { ...card, emblem: "eyes", stamp: "next", link: { sign: "from", text: "watch" } };
    });
    return { type: "cards", title: "Sequential znodes", rows: [{ cards }] };
  },
};

/** The seats that the close-up of the histories has room for. */
const COMPARED = [1, 2, 3, 4];

function saleOf({ history: { snapshot, transactions } }: Server, seat: number): Token {
  if (seat <= snapshot.value) return { text: "sold" };
  const sale = transactions.find(({ value }) => value === seat);
  if (sale) return { text: sale.request?.client ?? "sold", epoch: valueColor(inkOf(sale)) };
  return transactions.some(({ value }) => value > seat)
    ? { text: "gap", severity: "bad" }
    : { text: "–", state: "open" };
}

/** Lines up the first few seats in each running server's history, and names the proposals that were lost on the way to it. */
export const histories = defineChecks().defineMetric<
  readonly { readonly seat: number; readonly to: NodeId }[]
>({
  id: "histories",
  current: true,
  start: () => [],
  on: {
    drop(lost, { peer, data }) {
      const message = data.message as ZabMessage;
      if (message.type !== "Propose") return lost;
      const seat = message.transaction.value;
      const isKnown = lost.some((one) => one.seat === seat && one.to === peer);
      return COMPARED.includes(seat) && !isKnown ? [...lost, { seat, to: peer }] : lost;
    },
  },
  read: () => [],
  figure(lost, world) {
    const leader = newestIn(world, ["broadcast"]);
    const cards = servers.contexts(world).map((server): Card => {
      const fields = COMPARED.map((seat) => ({ label: `Seat ${seat}`, ...saleOf(server, seat) }));
      const missed = lost.filter(({ to }) => to === server.id).map(({ seat }) => seat);
      const isCaughtUp = missed.every((seat) => {
        const { text } = saleOf(server, seat);
        return leader !== undefined && text === saleOf(leader, seat).text;
      });
      const what = missed.length === 1 ? `seat ${missed[0]}` : `${missed.length} sales`;
      return {
        title: server.id,
        tone: server.id === leader?.id ? "leader" : "follower",
        fields,
        ...(missed.length > 0 && {
          stamp: isCaughtUp ? "caught up" : `missed ${what}`,
          severity: fields.some(({ severity }) => severity === "bad") ? "bad" : "warning",
        }),
      };
    });
    return { type: "cards", title: "Each server’s history", rows: [{ cards }] };
  },
});

const PHASES = [
  { state: "discovery", title: "Discover", emblem: "magnifying-glass-tilted-left", rule: LATEST },
  { state: "synchronisation", title: "Synchronize", emblem: "handshake", rule: SYNC },
  { state: "broadcast", title: "Broadcast", emblem: "megaphone", rule: null },
];

/** Shows how far the newest leader, or the server that is taking over, has gotten. */
export const takeover = figureMetric("takeover", (world) => {
  const leader = newestIn(world, ["election", ...PHASES.map(({ state }) => state)]);
  const at = PHASES.findIndex(({ state }) => leader && state === world.node(leader.id).stateName);
  const cards = PHASES.map(({ title, emblem, rule }, i): Card => ({
    title,
    emblem,
    ...(i > 0 && { link: { sign: "to" } }),
    ...(rule !== null && !ruleOn(world.settings, rule)
      ? { state: "idle", severity: "bad", stamp: "skipped" }
      : i < at
        ? { severity: "good", stamp: "done" }
        : i === at
          ? { state: "current", tone: "leader", stamp: "now" }
          : { state: "open" }),
  }));
  if (!leader) return { type: "cards", title: "There is no leader", rows: [{ cards }] };
  return { type: "cards", title: `${leader.id}’s turn as leader`, rows: [{ cards }] };
});
