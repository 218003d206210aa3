/** Collects the facts for the pictures of the siege, of the three-generals proof, and of a lieutenant's reports. */
import { figureMetric, type Illustration, type NodeId, type World } from "#sdk";
import { loyalIn, namesOf, without } from "./figures.ts";
import type { LieutenantContext } from "./lieutenant-state.ts";
import { RETREAT, usesSignatures, type Plan } from "./messages.ts";
import { heardOn, pathsThrough, valueOf } from "./relay-tree.ts";
import { commanders } from "./selectors.ts";

export interface Vote {
  readonly from: NodeId;
  /** Null until it arrives. */
  readonly plan: Plan | null;
  readonly isForged?: boolean;
  /** Whether it never arrived, and was counted as a retreat. */
  readonly isAssumed?: boolean;
}

export interface General {
  readonly id: NodeId;
  readonly isTraitor: boolean;
  /** A loyal general's decision, or null until then. */
  readonly obeys: Plan | null;
  /** A loyal lieutenant's votes, one for each lieutenant in order. The commander's order takes its own place. */
  readonly votes: readonly Vote[];
}

export interface Siege {
  readonly commander: General;
  readonly lieutenants: readonly General[];
  /** Null until every loyal lieutenant has decided. */
  readonly outcome: "victory" | "safe" | "split" | null;
  readonly isSigned: boolean;
  /** The lieutenant whose reports the votes are versions of, if they aren't about the commander's order. */
  readonly about?: NodeId;
  /** How many lieutenants the row has room for, if the learner can add some. */
  readonly posts?: number;
  /** Whether the learner writes the messages. */
  readonly hasEnvelopes?: boolean;
}

function votesOf(lieutenant: LieutenantContext): Vote[] {
  const { id, commander, others, tree, depth, obeys, forgery } = lieutenant;
  const isCounted = obeys !== null && !usesSignatures(lieutenant);
  const reports = (depth === 0 ? [] : others).map((from): Vote => {
    if (forgery?.path.at(-1) === from) return { from, plan: forgery.plan, isForged: true };
    const branch = tree.reports[from];
    const heard = branch?.heard ?? null;
    if (!isCounted) return { from, plan: heard };
    const plan = valueOf(branch, without(others, from), depth - 1);
    return { from, plan, isAssumed: heard === null && depth === 1 };
  });
  const isAssumed = isCounted && tree.heard === null;
  const order = { from: commander, plan: isAssumed ? RETREAT : tree.heard, isAssumed };
  return reports.toSpliced(namesOf(lieutenant).indexOf(id), 0, order);
}

function siegeIn(world: World): Siege {
  const running = loyalIn(world);
  const chief = commanders.getContext(commanders.one(world));
  // A general that was paused or has just restarted may have no part in the latest order.
  const latest = Math.max(chief?.number ?? 0, ...running.map(({ number }) => number));
  const loyal = running.filter(({ number }) => number === latest);
  const order = chief?.number === latest ? chief.orders : null;
  const [commander, ...lieutenants] = world.nodes.map((node): General => {
    const { id } = node.spec;
    const own = loyal.find((one) => one.id === id);
    const isTraitor = node.traitor !== null;
    const obeys = isTraitor ? null : commanders.is(node) ? order : (own?.obeys ?? null);
    return { id, isTraitor, obeys, votes: own ? votesOf(own) : [] };
  });
  const plans = new Set(loyal.map(({ obeys }) => obeys));
  const isDecided = plans.size > 0 && !plans.has(null);
  if (isDecided && commander!.obeys) plans.add(commander!.obeys);
  const result = plans.size > 1 ? "split" : plans.has("attack") ? "victory" : "safe";
  return {
    commander: commander!,
    lieutenants,
    outcome: isDecided ? result : null,
    isSigned: usesSignatures(world.settings),
  };
}

/** The most generals that the siege has room for. */
const MAX_GENERALS = 7;

export const siege = figureMetric("siege", (world): Illustration<Siege> | null =>
  world.nodes.length > MAX_GENERALS
    ? null
    : {
        type: "illustration",
        name: "byzantine-generals/siege",
        title: "All attack, or all retreat",
        facts: siegeIn(world),
      },
);

/** Leaves room in the row for four lieutenants. */
export const recruits = figureMetric("recruits", (world): Illustration<Siege> | null =>
  world.nodes.length > 5
    ? null
    : {
        type: "illustration",
        name: "byzantine-generals/siege",
        title: "All attack, or all retreat",
        facts: { ...siegeIn(world), posts: 4 },
      },
);

/** Puts each loyal lieutenant's notes on the last lieutenant's reports on its board. It needs two relay rounds. */
function retoldIn(world: World): Illustration<Siege> | null {
  const loyal = loyalIn(world);
  if (loyal[0]?.depth !== 2 || world.nodes.length > MAX_GENERALS) return null;
  const facts = siegeIn(world);
  const about = facts.lieutenants.at(-1)!.id;
  const witnesses = without(namesOf(loyal[0]), about);
  const lieutenants = facts.lieutenants.map((general): General => {
    const own = loyal.find(({ id }) => id === general.id && id !== about);
    const branch = own?.tree.reports[about];
    const votes = witnesses.map((from) => ({
      from,
      plan: (from === general.id ? branch : branch?.reports[from])?.heard ?? null,
    }));
    return { ...general, votes: own ? votes : [] };
  });
  return {
    type: "illustration",
    name: "byzantine-generals/scales",
    title: `What did ${about} say to each lieutenant?`,
    facts: { ...facts, lieutenants, about },
  };
}

export const relayedReports = figureMetric("retold", retoldIn);

export const relayedBoards = figureMetric("retold-boards", (world): Illustration<Siege> | null => {
  const picture = retoldIn(world);
  return (
    picture && {
      ...picture,
      name: "byzantine-generals/boards",
      title: `Compare notes, as if ${picture.facts.about} were the commander`,
    }
  );
});

export const boards = figureMetric("boards", (world): Illustration<Siege> | null =>
  world.nodes.length > MAX_GENERALS
    ? null
    : {
        type: "illustration",
        name: "byzantine-generals/boards",
        title: "What did each lieutenant report?",
        facts: siegeIn(world),
      },
);

export interface Worlds extends Siege {
  /** How many of the proof's three worlds to draw. */
  readonly count: number;
}

/** The proof needs a run of three generals in which the commander gives two orders. */
const worldsMetric = (id: string, count: number, title: string) =>
  figureMetric(id, (world): Illustration<Worlds> => ({
    type: "illustration",
    name: "byzantine-generals/worlds",
    title,
    facts: { ...siegeIn(world), count },
  }));

export const twoWorlds = worldsMetric("twins", 2, "New rule: on a tie, obey the order");
export const threeWorlds = worldsMetric("worlds", 3, "Three generals, three possible worlds");

export const armies = figureMetric("armies", (world): Illustration<Siege> => ({
  type: "illustration",
  name: "byzantine-generals/armies",
  title: "Do they stay together?",
  facts: siegeIn(world),
}));

export const muster = figureMetric("muster", (world): Illustration<Siege> | null =>
  world.nodes.length > MAX_GENERALS
    ? null
    : {
        type: "illustration",
        name: "byzantine-generals/muster",
        title: "Do they stay together?",
        facts: siegeIn(world),
      },
);

export const cockpit = figureMetric("cockpit", (world): Illustration<Siege> => ({
  type: "illustration",
  name: "byzantine-generals/plane",
  title: "The generals as flight computers",
  facts: siegeIn(world),
}));

/** An exercise can offer lies in its picture only under this ID, so the army's size picks the picture. */
export const lies = figureMetric("lies", (world): Illustration<Siege> | null => {
  if (world.nodes.length > 5) return null;
  const isPlane = world.nodes.length === 4;
  return {
    type: "illustration",
    name: isPlane ? "byzantine-generals/plane" : "byzantine-generals/plot",
    title: isPlane ? "What does each computer send?" : "What will the traitors say?",
    facts: { ...siegeIn(world), hasEnvelopes: true },
  };
});

export const failures = figureMetric("failures", (world): Illustration<Siege> => ({
  type: "illustration",
  name: "byzantine-generals/failures",
  title: "Three failure models",
  facts: siegeIn(world),
}));

export interface Puppets {
  readonly ids: readonly NodeId[];
}

export const pairs = figureMetric("pairs", ({ nodes }): Illustration<Puppets> => ({
  type: "illustration",
  name: "byzantine-generals/pairs",
  title: "What if six generals were enough?",
  facts: { ids: nodes.slice(0, 3).map(({ spec }) => spec.id) },
}));

interface Branch {
  readonly about: NodeId;
  /** What that lieutenant said directly, and then what each other one says that it said. */
  readonly versions: readonly Vote[];
  /** Their majority, once all of them are in. */
  readonly result: Plan | null;
}

export interface Reports {
  readonly id: NodeId;
  readonly order: Vote;
  readonly branches: readonly Branch[];
  readonly traitors: readonly NodeId[];
  readonly obeys: Plan | null;
  /** What the whole army decided. */
  readonly army: Siege;
}

/** Shows the first loyal lieutenant's two levels of majorities in OM(2). */
export const reportTree = figureMetric("tree", (world): Illustration<Reports> | null => {
  const [first] = loyalIn(world);
  if (first?.depth !== 2) return null;
  const { id, commander, others, tree, obeys } = first;
  const branches = others.map((about): Branch => {
    const [branch, witnesses] = [tree.reports[about], without(others, about)];
    const versions = [
      { from: about, plan: branch?.heard ?? null },
      ...witnesses.map((from) => ({ from, plan: branch?.reports[from]?.heard ?? null })),
    ];
    const isComplete = obeys !== null || versions.every(({ plan }) => plan !== null);
    return { about, versions, result: isComplete ? valueOf(branch, witnesses, 1) : null };
  });
  return {
    type: "illustration",
    name: "byzantine-generals/tree",
    title: `${id} cross-checks what each lieutenant said`,
    facts: {
      id,
      order: { from: commander, plan: tree.heard },
      branches,
      obeys,
      army: siegeIn(world),
      traitors: world.nodes.flatMap(({ spec, traitor }) => (traitor === null ? [] : spec.id)),
    },
  };
});

export interface Frame extends Siege {
  /** The index of the lieutenant whom the commander wants to fool. */
  readonly witness: 0 | 1;
}

const frameMetric = (id: string, witness: Frame["witness"]) =>
  figureMetric(id, (world): Illustration<Frame> => ({
    type: "illustration",
    name: "byzantine-generals/frame",
    title: "Make the two boards match",
    facts: { ...siegeIn(world), witness },
  }));

export interface SignedOrder {
  readonly plan: Plan;
  /** The commander, and then each lieutenant who forwarded it. */
  readonly signers: readonly NodeId[];
}

export interface Scrolls extends Siege {
  /** An order that the first lieutenant accepted in each round, or null if there's none. */
  readonly accepted: readonly (SignedOrder | null)[];
}

function scrollsIn(world: World): Illustration<Scrolls> | null {
  const [first] = loyalIn(world);
  if (!first) return null;
  const { id, commander, others, tree, depth } = first;
  const accepted = Array.from({ length: depth + 1 }, (_, round) => {
    const orders = pathsThrough(others, round).flatMap((relayers) => {
      const plan = heardOn(tree, relayers);
      return plan ? { plan, signers: [commander, ...relayers] } : [];
    });
    return orders[0] ?? null;
  });
  return {
    type: "illustration",
    name: "byzantine-generals/scrolls",
    title: `The signed orders that reach ${id}`,
    facts: { ...siegeIn(world), accepted },
  };
}

/** These pictures each show one part of the siege from up close. */
export const details = [
  frameMetric("frame-beth", 0),
  frameMetric("frame-adam", 1),
  figureMetric("scales", (world): Illustration<Siege> => ({
    type: "illustration",
    name: "byzantine-generals/scales",
    title: "Each lieutenant weighs the votes",
    facts: siegeIn(world),
  })),
  figureMetric("scrolls", scrollsIn),
];
