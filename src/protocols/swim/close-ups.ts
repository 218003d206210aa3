/** Close-ups of what the group believes about one member, of how fast news spreads, of two conflicting updates, and of who follows which host. */
import {
  defineChecks,
  figureMetric,
  readMonotonic,
  SECOND,
  type Bar,
  type Card,
  type Cards,
  type NodeId,
  type Token,
  type World,
} from "#sdk";
import type { MemberStatus, Status, SwimMessage, Update } from "./messages.ts";
import { overrides } from "./overrides.ts";
import { suspicionTimeout } from "./parameters.ts";
import { believedStatus, getContext } from "./selectors.ts";
import type { MemberContext } from "./state.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, SwimMessage>();

const LOOKS = {
  alive: { title: "alive", emblem: "slightly-smiling-face", severity: "good" },
  suspect: { title: "suspected", emblem: "thinking-face", severity: "warning" },
  confirm: { title: "failed", emblem: "cross-mark", severity: "bad" },
} as const;

const VERBS = { alive: "Trust", suspect: "Suspect", confirm: "Drop" } as const;

/** The most names that a close-up has room for. */
const MAX_NAMES = 8;

/** Returns the countdown of the suspicion that will expire first. */
function countdown(world: World, about: NodeId): Pick<Card, "meter"> {
  const max = suspicionTimeout(world.settings, world.nodes.length);
  const left = world.nodes.flatMap((node) => {
    const until = getContext(node)?.members[about]?.until;
    return until ? [until - readMonotonic(node.clock, world.time)] : [];
  });
  return { meter: { value: left.length > 0 ? Math.min(...left) : 0, max } };
}

/** Sorts the other members by the status that they have for the one that last crashed or paused. */
export const beliefs = defineMetric<NodeId | null>({
  id: "beliefs",
  current: true,
  start: () => null,
  on: { crash: (_, { node }) => node, pause: (_, { node }) => node },
  read: () => [],
  figure(about, world) {
    if (about === null || world.nodes.length > MAX_NAMES) return null;
    const cardOf = (status: Status): Card => {
      const { severity, ...look } = LOOKS[status];
      const tokens = world.nodes
        .filter(({ spec }) => believedStatus(world, spec.id, about) === status)
        .map(({ spec }) => ({ text: spec.id, severity }));
      return {
        ...look,
        title: `${VERBS[status]} ${about}`,
        tokens,
        tokensPerLine: Math.max(1, Math.ceil(tokens.length / 2)),
        ...(tokens.length > 0 ? { severity } : { state: "idle" }),
      };
    };
    return {
      type: "cards",
      title: `What the others think of ${about}`,
      rows: [
        {
          cards: [
            cardOf("alive"),
            { ...cardOf("suspect"), ...countdown(world, about), link: { sign: "to" } },
            { ...cardOf("confirm"), link: { sign: "to" } },
          ],
        },
      ],
    };
  },
});

/** The member that crashed last, and when each of the others stopped trusting it, in simulated µs. */
interface Spread {
  readonly about: NodeId;
  readonly since: Readonly<Record<NodeId, number>>;
}

/** The moments that the chart of a spreading suspicion shows, in seconds after the first member had it. */
const MOMENTS = [0, 0.5, 1, 1.5];

/** Counts the members that suspect a crashed one, at each half second after the first of them does. */
export const informed = defineMetric<Spread | null>({
  id: "informed",
  current: true,
  start: () => null,
  on: { crash: (_, { node }) => ({ about: node, since: {} }) },
  step(spread, { node }, { time, nodes }) {
    if (!spread || !node || nodes.length > MAX_NAMES || node.spec.id in spread.since) return spread;
    const status = getContext(node)?.members[spread.about]?.status ?? "alive";
    return status === "alive"
      ? spread
      : { ...spread, since: { ...spread.since, [node.spec.id]: time } };
  },
  read: () => [],
  figure(spread, { time, nodes }) {
    const times = Object.values(spread?.since ?? {});
    if (!spread || times.length === 0) return null;
    const bars = MOMENTS.map((seconds): Bar => {
      const at = Math.min(...times) + seconds * SECOND;
      const value = at - SECOND / 2 > time ? 0 : times.filter((since) => since <= at).length;
      return {
        label: `${seconds} s`,
        value,
        text: value > 0 ? String(value) : "",
        tone: "candidate",
      };
    });
    const title = `Players who suspect ${spread.about}`;
    return { type: "bars", title, direction: "columns", max: nodes.length - 1, bars };
  },
});

/** An update about a third member, and the different entry that its receiver had. */
interface Dispute {
  readonly from: NodeId;
  readonly news: Update;
  readonly known: MemberStatus;
}

function drawDispute(to: NodeId, { from, news, known }: Dispute, arrived: boolean): Cards {
  const cardOf = ({ status, incarnation }: MemberStatus, title: string, wins: boolean): Card => ({
    title,
    emblem: LOOKS[status].emblem,
    value: `#${incarnation}`,
    tokens: [{ text: LOOKS[status].title, severity: LOOKS[status].severity }],
    ...(arrived && (wins ? { severity: "good", stamp: "newer" } : { state: "idle", stamp: "old" })),
  });
  const wins = overrides(news, known);
  const order = Math.sign(known.incarnation - news.incarnation);
  const sign = arrived ? (["<", "=", ">"] as const)[order + 1]! : "vs.";
  const cards: Card[] = [
    cardOf(known, `${to}’s list`, !wins),
    { ...cardOf(news, `${from} says`, wins), link: { sign } },
  ];
  return { type: "cards", title: `Two stories about ${news.member}`, rows: [{ cards }] };
}

/** Compares one member's list with the latest update that contradicts it, from the moment that the update is sent. */
export const disputeAt = (id: NodeId) =>
  defineMetric<(Dispute & { readonly arrived: boolean }) | null>({
    id: "dispute",
    current: true,
    start: () => null,
    on: {
      send(dispute, { node: from, peer, data }, world) {
        const members = peer === id && getContext(world.node(id))?.members;
        if (!members) return dispute;
        const news = (data.message as SwimMessage).updates.find(
          ({ member, status }) => member !== id && members[member]!.status !== status,
        );
        return news ? { from, news, known: members[news.member]!, arrived: false } : dispute;
      },
      deliver: (dispute, { node, peer }) =>
        node === id && dispute?.from === peer ? { ...dispute, arrived: true } : dispute,
    },
    read: () => [],
    figure: (dispute) => dispute && drawDispute(id, dispute, dispute.arrived),
  });

/** What it costs to rejoin the lesson's game, in dollars. */
const FEE = 20;

/** Returns the host that a player follows, which is the first one on their list that hasn't failed. */
const hostIn =
  ({ nodes }: World) =>
  ({ members }: MemberContext): NodeId =>
    nodes.find(({ spec }) => members[spec.id]?.status !== "confirm")!.spec.id;

/** Draws an arrow from each player to their host. */
export const followers = figureMetric("followers", (world) => ({
  type: "arrows",
  arrows: world.nodes
    .map(getContext)
    .filter((player) => player !== null)
    .map((player) => ({ from: player.id, to: hostIn(world)(player), tone: "leader" as const }))
    .filter(({ from, to }) => from !== to),
}));

/** Groups the players by their host. */
export const games = figureMetric("games", (world) => {
  if (world.nodes.length > MAX_NAMES) return null;
  const players = world.nodes.map(getContext).filter((player) => player !== null);
  const hostOf = hostIn(world);
  const byHost = new Map(
    players.map(hostOf).map((host) => [host, players.filter((one) => hostOf(one) === host)]),
  );
  const severity = byHost.size > 1 ? "bad" : "good";
  const hosts = [...byHost].map(([host, group], i): Card => ({
    title: `Game ${i + 1}`,
    emblem: "crown",
    value: host,
    epoch: i + 1,
    tokens: group.map(({ id }) => ({ text: id, epoch: i + 1 })),
    tokensPerLine: byHost.size > 1 ? 2 : 4,
    severity,
    ...(i > 0 && { link: { sign: "broken" } }),
  }));
  const fees = players.flatMap(({ life }) =>
    Array.from({ length: life - 1 }, (): Token => ({ emblem: "money-with-wings" })),
  );
  const bill = { title: "Paid to rejoin", value: `$${FEE * fees.length}`, tokens: fees };
  return {
    type: "cards",
    title: "Who keeps the score?",
    rows: [{ cards: fees.length > 0 ? [...hosts, { ...bill, tokensPerLine: 4 }] : hosts }],
    below: byHost.size > 1 ? `${byHost.size} hosts keep different scores.` : "One host, one score.",
    severity,
  };
});

/** Compares the probes of one period with the heartbeats that the same group would send all-to-all. */
export const load = figureMetric("load", ({ nodes }) => {
  if (nodes.length > MAX_NAMES) return null;
  const cardOf = (title: string, count: number): Card => ({
    title,
    value: String(count),
    tokens: Array.from({ length: count }, () => ({ tone: "follower" })),
    tokensPerLine: Math.ceil(count / 4),
  });
  const n = nodes.length;
  const cards: Card[] = [
    { ...cardOf("SWIM", n), severity: "good" },
    { ...cardOf("All-to-all", n * (n - 1)), link: { sign: "vs." } },
  ];
  return { type: "cards", title: "Checks per period", rows: [{ cards }] };
});
