/** Collects the facts for the pictures of the fans: what each one knows, who told whom, and how fast the news spread. */
import {
  defineChecks,
  figureMetric,
  MILLISECOND,
  ruleOn,
  type Illustration,
  type Micros,
  type NodeId,
  type VisualMetric,
  type World,
} from "#sdk";
import { isNewer, isSame, RUMOR, type EpidemicMessage, type News } from "./messages.ts";
import { configIn, isInfective, newsOf, newsOnDisk } from "./selectors.ts";
import { ANTI_ENTROPY, limitIn, modeIn, type Mode } from "./state.ts";
import { valueOf, type logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

/** The most fans that fit around the square, and the most that fit in rows on the field. */
const [MAX_FANS, MAX_ON_FIELD] = [20, 120];
/** The most calls and rounds that are remembered. */
const MAX_CALLS = 200;
const MAX_ROUNDS = 19;

interface Announcement {
  readonly city: string;
  readonly written: Micros;
}

export interface Fan {
  readonly id: NodeId;
  readonly news: Announcement | null;
  readonly state: "susceptible" | "infective" | "removed" | "down";
}

export interface Audience {
  readonly fans: readonly Fan[];
  /** When the newest update was written, or null before the first one. */
  readonly newest: Micros | null;
  /** Whether it's too late to hear: a deadline has passed, or the rumor is dead and anti-entropy is off. */
  readonly isOver: boolean;
  /** The messages that were sent and the most that were allowed, once the fans have sent too many. */
  readonly overrun?: { readonly sent: number; readonly budget: number };
}

/** A message that has ended. */
export interface Call {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly round: number;
  readonly result: "news" | "repair" | "wasted" | "lost" | "asked";
  readonly city: string | null;
  readonly news: Announcement | null;
}

export interface Crowd extends Audience {
  readonly calls: readonly Call[];
  /**
   * Which calls to draw: this round's, every one that brought news, or this round's calls to and from `focus`. The
   * `start` view is a trail without technical terms, and `source` is the call that gave `focus` its update.
   */
  readonly view: "round" | "trail" | "focus" | "start" | "source";
  readonly focus: NodeId | null;
  /** The fan who has won the race for the front row, in the exercise that has one. */
  readonly winner: NodeId | null;
  /** The fans in that race. A trail emphasizes the calls that led to them. */
  readonly racers: readonly NodeId[];
  /** When round 0 starts, and how long a round lasts. */
  readonly start: Micros;
  readonly period: Micros;
  /** The number of wasted messages after which a fan stops, or null if fans never do. */
  readonly k: number | null;
  /** How many more messages the fans can send, if the run has a budget. */
  readonly allowance?: { readonly left: number; readonly budget: number };
}

function roundIn(world: World): number {
  const { start, round } = configIn(world);
  return Math.floor((world.time - start) / round);
}

function audienceIn({ nodes, settings, packets }: World): Audience {
  const fans = nodes.map((node): Fan => {
    const isDown = node.status === "crashed";
    const news = isDown ? newsOnDisk(node) : newsOf(node.state);
    const running = !news ? "susceptible" : isInfective(node.state) ? "infective" : "removed";
    return {
      id: node.spec.id,
      news: news && { city: valueOf(news), written: news.at },
      state: isDown ? "down" : running,
    };
  });
  const times = fans.flatMap(({ news }) => news?.written ?? []);
  const isQuiet =
    times.length > 0 &&
    fans.every(({ state }) => state !== "infective") &&
    [...packets.values()].every(({ message }) => message.type !== RUMOR);
  return {
    fans,
    newest: times.length > 0 ? Math.max(...times) : null,
    isOver: isQuiet && !ruleOn(settings, ANTI_ENTROPY),
  };
}

/** Records what came of each message that carried an update, or that asked for a missing one. */
const recorder: Omit<VisualMetric<readonly Call[]>, "id" | "figure"> = {
  start: () => [],
  observe(calls, { events }, world) {
    if (world.nodes.length > MAX_FANS) return calls;
    const logged = (name: string) =>
      events.some(({ type, data }) => type === "log" && data.name === name);
    const ended = events.flatMap(({ type, data, node, peer }): Call[] => {
      if (type !== "deliver" && type !== "drop") return [];
      const { type: kind, news } = data.message as EpidemicMessage;
      const carried = news && { city: valueOf(news), written: news.at };
      const about = { round: roundIn(world), city: carried?.city ?? null, news: carried };
      if (type === "drop")
        return kind === RUMOR ? [{ ...about, from: node!, to: peer!, result: "lost" }] : [];
      const call = { ...about, from: peer!, to: node! };
      if (logged("heard")) return [{ ...call, result: "news" }];
      if (logged("caught-up")) return [{ ...call, result: "repair" }];
      if (kind === RUMOR) return [{ ...call, result: "wasted" }];
      return kind === "Ask" && !news ? [{ ...call, result: "asked" }] : [];
    });
    return ended.length === 0 ? calls : [...calls, ...ended].slice(-MAX_CALLS);
  },
  read: () => [],
};

const RULES: Readonly<Record<Mode, string>> = {
  push: "If you know, pass it on",
  pull: "Ask around for news",
  "push-pull": "Pass it on, and ask around",
};

/** Returns Lucy if she has the update while Jo is down, and Max and Tess are still waiting for it. */
function frontRowOf({ fans }: Audience): NodeId | null {
  const states = new Map(fans.map(({ id, state }) => [id, state]));
  const areBehind = ["n12", "n17"].every((id) => states.get(id) === "susceptible");
  return areBehind && states.get("n9") === "down" && states.get("n11") === "infective"
    ? "n11"
    : null;
}

const crowdMetric = (
  id: string,
  view: Crowd["view"],
  focus: NodeId | null = null,
  racers: readonly NodeId[] = [],
): VisualMetric<readonly Call[]> => ({
  ...recorder,
  id,
  figure(calls, world): Illustration<Crowd> | null {
    if (world.nodes.length > MAX_FANS) return null;
    const { start, round: period } = configIn(world);
    const k = limitIn(world.settings);
    const audience = audienceIn(world);
    const winner = racers.length > 0 ? frontRowOf(audience) : null;
    const latest = calls.at(-1)?.round;
    const isRepairing = calls.some(({ round, result }) => round === latest && result === "repair");
    return {
      type: "illustration",
      name: "gossip/crowd",
      title: isRepairing
        ? "Compare notes, even on old news"
        : k === null
          ? RULES[modeIn(world.settings)]
          : "Pass it on until it’s old news",
      facts: { ...audience, calls, view, focus, winner, racers, start, period, k },
    };
  },
});

/** When the last message of round 6, the deadline in scene 2's exercise, has arrived. */
const LAST_CALL = 4_350 * MILLISECOND;

/** When the last message of the final challenge's fourth gossip round has arrived. */
const FINAL_CALL = 3_450 * MILLISECOND;

/** Shows the crowd in a run in which it's too late to hear after `deadline`. */
const deadlineMetric = (
  id: string,
  deadline: Micros,
  title?: string,
): VisualMetric<readonly Call[]> => ({
  ...recorder,
  id,
  figure(calls, world): Illustration<Crowd> | null {
    const figure = crowdMetric("crowd", "round").figure?.(
      calls,
      world,
    ) as Illustration<Crowd> | null;
    return (
      figure && {
        ...figure,
        ...(title !== undefined && { title }),
        facts: { ...figure.facts, isOver: world.time >= deadline },
      }
    );
  },
});

const finalCall = deadlineMetric("final-call", FINAL_CALL);

/** The most messages that the last round of the final challenge allows. */
const BUDGET = 150;

const budget: VisualMetric<{ readonly calls: readonly Call[]; readonly sent: number }> = {
  id: "budget",
  start: () => ({ calls: [], sent: 0 }),
  observe: ({ calls, sent }, step, world) => ({
    calls: recorder.observe(calls, step, world),
    sent: sent + step.events.filter(({ type }) => type === "send").length,
  }),
  read: () => [],
  figure({ calls, sent }, world): Illustration<Crowd> | null {
    const figure = finalCall.figure?.(calls, world) as Illustration<Crowd> | null;
    return (
      figure && {
        ...figure,
        facts: {
          ...figure.facts,
          allowance: { left: Math.max(0, BUDGET - sent), budget: BUDGET },
          ...(sent > BUDGET && { overrun: { sent, budget: BUDGET } }),
        },
      }
    );
  },
};

export interface Doubling {
  readonly first: NodeId;
  readonly calls: readonly Call[];
}

const doubling: VisualMetric<readonly Call[]> = {
  ...recorder,
  id: "doubling",
  figure: (calls, world): Illustration<Doubling> => ({
    type: "illustration",
    name: "gossip/doubling",
    title: "Everyone who knows tells one more",
    facts: { first: configIn(world).first, calls: calls.filter(({ round }) => round <= 4) },
  }),
};

export interface Venues extends Audience {
  /** The latest two updates, oldest first. */
  readonly updates: readonly Announcement[];
  /** The stopping rule's k, and how many times the update was sent, if the picture shows its cost. */
  readonly cost?: { readonly k: number | null; readonly sent: number };
}

const venues = defineMetric<readonly Announcement[]>({
  id: "venues",
  current: true,
  start: () => [],
  on: {
    log: {
      news(updates, _, { node }, world) {
        const news = newsOf(world.node(node).state)!;
        return [...updates, { city: valueOf(news), written: news.at }].slice(-2);
      },
    },
  },
  read: () => [],
  figure: (updates, world): Illustration<Venues> | null =>
    world.nodes.length > MAX_FANS
      ? null
      : {
          type: "illustration",
          name: "gossip/venues",
          title: "Where is everyone going?",
          facts: { ...audienceIn(world), updates },
        },
});

/** Shows the venues of a run with one update, and what it cost to spread it. */
const bill = defineMetric<number>({
  id: "bill",
  start: () => 0,
  on: { send: (sent, { data }) => sent + Number((data.message as EpidemicMessage).type === RUMOR) },
  read: () => [],
  figure(sent, world): Illustration<Venues> | null {
    if (world.nodes.length > MAX_FANS) return null;
    const audience = audienceIn(world);
    const updates = audience.fans.flatMap(({ news }) => news ?? []).slice(0, 1);
    return {
      type: "illustration",
      name: "gossip/venues",
      title: "Where is everyone going?",
      facts: { ...audience, updates, cost: { k: limitIn(world.settings), sent } },
    };
  },
});

export interface Rounds {
  readonly total: number;
  /** How many members had the first update after each round, from round 0 until everyone knows. */
  readonly informed: readonly number[];
  /** Whether each member has an update, if the picture shows the members too. */
  readonly seats?: readonly boolean[];
  /** The mode, and the messages that were sent until everyone knew, if the picture is part of a race. */
  readonly race?: { readonly mode: Mode; readonly sent: number };
}

interface Progress {
  readonly informed: readonly number[];
  /** The messages that were sent while a member still lacked the update. */
  readonly sent: number;
}

/** Adds the latest rounds, in which no one has heard the update, unless everyone already has it. */
function withIdleRounds(informed: readonly number[], world: World): readonly number[] {
  const last = informed.at(-1)!;
  if (last >= world.nodes.length) return informed;
  const length = Math.max(informed.length, Math.min(MAX_ROUNDS, roundIn(world)) + 1);
  return Array.from({ length }, (_, i) => informed[i] ?? last);
}

/** Counts the members that know after each round. `extraOf` adds the facts that only one picture needs. */
const roundsMetric = (id: string, extraOf: (world: World, sent: number) => Partial<Rounds>) =>
  defineMetric<Progress>({
    id,
    start: () => ({ informed: [1], sent: 0 }),
    on: {
      send: (progress, _, world) =>
        roundIn(world) > 0 && progress.informed.at(-1)! < world.nodes.length
          ? { ...progress, sent: progress.sent + 1 }
          : progress,
      log: {
        heard(progress, { number, origin }, _, world) {
          const round = roundIn(world);
          if (number > 1 || origin !== configIn(world).first || round > MAX_ROUNDS) return progress;
          const last = progress.informed.at(-1)!;
          const earlier = Array.from({ length: round }, (_, i) => progress.informed[i] ?? last);
          return { ...progress, informed: [...earlier, last + 1] };
        },
      },
    },
    read: () => [],
    figure: ({ informed, sent }, world): Illustration<Rounds> => ({
      type: "illustration",
      name: "gossip/rounds",
      title:
        id === "race"
          ? "Fewest rounds to the flag wins, but messages cost too"
          : "Who has the update, round by round",
      facts: {
        total: world.nodes.length,
        informed: withIdleRounds(informed, world),
        ...extraOf(world, sent),
      },
    }),
  });

export interface Field extends Audience {
  /** The value of the newest update that any fan has, or null if there is none. */
  readonly city: string | null;
  /** How many running fans have that update, and how many of those are spreading it. */
  readonly informed: number;
  readonly spreading: number;
  /** Each fan's side of the partition, or -1 if the fan isn't on one. */
  readonly sides: readonly number[];
  /** The links that were cut individually, in either direction. */
  readonly cuts: readonly (readonly [NodeId, NodeId])[];
}

/** Shows the lab's whole cluster. */
const field = figureMetric("field", (world): Illustration<Field> | null => {
  const { nodes, network } = world;
  if (nodes.length > MAX_ON_FIELD) return null;
  const newest = nodes
    .map((node) => newsOf(node.state) ?? newsOnDisk(node))
    .reduce<News | null>((best, news) => (isNewer(news, best) ? news : best), null);
  const running = nodes.filter(({ status }) => status === "up");
  const informed = running.filter(({ state }) => newest && isSame(newsOf(state), newest));
  const isCut = (from: number, to: number) => network.link(from, to)?.cut === true;
  return {
    type: "illustration",
    name: "gossip/field",
    title: "Who has heard the latest news?",
    facts: {
      ...audienceIn(world),
      city: newest && valueOf(newest),
      informed: informed.length,
      spreading: informed.filter(({ state }) => isInfective(state)).length,
      sides: nodes.map(
        ({ spec }) => network.partition?.findIndex((side) => side.includes(spec.id)) ?? -1,
      ),
      cuts: [...network.touched()]
        .filter(([from, to]) => isCut(from, to) && (from < to || !isCut(to, from)))
        .map(([from, to]) => [nodes[from]!.spec.id, nodes[to]!.spec.id]),
    },
  };
});

/** Gives a metric's facts to another drawing. */
const drawnAs = <State>(
  name: Illustration["name"],
  title: string,
  metric: VisualMetric<State>,
): VisualMetric<State> => ({
  ...metric,
  figure(state, world) {
    const figure = metric.figure?.(state, world) as Illustration | null;
    return figure && { ...figure, name, title };
  },
});

export const illustrations = [
  field,
  crowdMetric("crowd", "round"),
  crowdMetric("trail", "trail"),
  crowdMetric("front-row", "trail", null, ["n11", "n12", "n17"]),
  crowdMetric("start", "start"),
  crowdMetric("ava", "source", "n1"),
  crowdMetric("sam", "source", "n16"),
  crowdMetric("pia", "focus", "n13"),
  drawnAs("gossip/subway", "Who missed the news?", crowdMetric("subway", "round")),
  drawnAs(
    "gossip/tail",
    "Still waiting, out of 1,000 fans",
    roundsMetric("tail", () => ({})),
  ),
  deadlineMetric("last-call", LAST_CALL, "The doors close after round 6"),
  finalCall,
  budget,
  doubling,
  venues,
  bill,
  roundsMetric("stragglers", () => ({})),
  roundsMetric("stadium", ({ nodes }) => ({ seats: nodes.map(({ state }) => !!newsOf(state)) })),
  roundsMetric("race", ({ settings }, sent) => ({ race: { mode: modeIn(settings), sent } })),
];
