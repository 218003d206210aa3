/** Collects the facts for the pictures of the airport, the leases over time, and the worst case of clock drift. */
import {
  figureMetric,
  formatValue,
  readMonotonic,
  ruleOn,
  SECOND,
  TRUE_RATE,
  type Figure,
  type Illustration,
  type Micros,
  type NodeId,
  type NodeState,
  type StepView,
  type VisualMetric,
  type World,
} from "#sdk";
import { leases } from "../../protocols/raft/lease-figure.ts";
import { leaseEnd, leaseLength } from "../../protocols/raft/reads.ts";
import { raftOf, serversOf } from "../../protocols/raft/selectors.ts";
import { readsOf, usesFollowerReadIndex, type RaftContext } from "../../protocols/raft/state.ts";
import {
  tourMetric,
  tourServerOf,
  type Tour,
  type TourClient,
  type TourServer,
} from "../../protocols/raft/tour.ts";

export interface Desk extends TourServer {
  /** The city that a local read would return. */
  readonly city: string | null;
  /** Its checks for the read that it's holding, or has just answered. Only a leader has backers. */
  readonly check: { readonly readIndex: number | null; readonly backers: readonly NodeId[] } | null;
  /** Its lease or promise, with the end and the length in true time. */
  readonly timer: { readonly ends: Micros; readonly length: Micros } | null;
  /** The speed of its clock, in percent. */
  readonly speed: number;
}

/** The last lease and the last promise of term 1, and the first leader after that. */
export interface Handover {
  readonly lease: Desk["timer"];
  readonly promise: Desk["timer"];
  readonly successor: { readonly id: NodeId; readonly elected: Micros } | null;
}

export interface Airport extends Tour {
  readonly desks: readonly Desk[];
  readonly usesLeases: boolean;
  /** Whether any server answers from its own board, without a check. */
  readonly readsLocally: boolean;
}

function checkOf({ id, reads, served, answeredRound }: RaftContext): Desk["check"] {
  const read = reads[0] ?? served[0];
  if (!read) return null;
  // A read is answered as soon as a majority has replied to its round, so that round is the latest one with a reply.
  const round = reads[0]?.round ?? Math.max(...Object.values(answeredRound));
  const others = Object.keys(answeredRound).filter(
    (peer) => peer !== id && answeredRound[peer]! >= round,
  );
  return { readIndex: read.readIndex, backers: [id, ...others] };
}

/** Returns a follower's check for a read whose client is still waiting. */
function heldCheckOf({ held }: RaftContext, { clients }: Tour): Desk["check"] {
  const read = held.find(({ client }) =>
    clients.some(({ id, state }) => id === client && state === "waiting"),
  );
  return read ? { readIndex: read.readIndex, backers: [] } : null;
}

function timerOf({ clock, stateName }: NodeState, raft: RaftContext, now: Micros): Desk["timer"] {
  const promise = raft.config.electionLow;
  const isLeader = stateName === "leader";
  const end = isLeader ? leaseEnd(raft) : raft.lastHeard === null ? null : raft.lastHeard + promise;
  if (end === null) return null;
  const inTrueTime = (span: Micros) => Math.round((span * TRUE_RATE) / clock.rate);
  return {
    ends: now + inTrueTime(end - readMonotonic(clock, now)),
    length: inTrueTime(isLeader ? leaseLength(raft) : promise),
  };
}

const QUESTION = "Where’s the show?";

/** Names the way in which the servers answer reads. */
function methodOf(world: World, desks: readonly Desk[]): string {
  const raft = serversOf(world).map(raftOf).find(Boolean);
  if (!raft) return QUESTION;
  const reads = readsOf(raft);
  if (reads === "follower") return "Any server answers from its own board";
  if (reads === "log") return "Each read is logged, so it needs a majority";
  const hasSuccessor =
    desks.some(({ role }) => role === "down") &&
    desks.some(({ role, term }) => role === "leader" && term > 1);
  if (!ruleOn(raft, "read-index"))
    return hasSuccessor ? "A new leader answers without waiting" : "Only a leader answers reads";
  if (reads === "lease") return "A lease: followers promise not to elect a rival";
  if (usesFollowerReadIndex(raft)) return "Followers check with the leader first";
  const needsNoOp = ({ check, log }: Desk) =>
    check !== null &&
    (check.readIndex === null ||
      log.some(({ index, text }) => index === check.readIndex && text === "no-op"));
  return desks.some(needsNoOp)
    ? "A new leader first commits an empty entry (no-op)"
    : "The leader checks before it answers";
}

/** The picture has room for the lesson's three servers. */
const DESKS = 3;

const boards = tourMetric("airport", (world, tour): Illustration<Airport> | null => {
  const servers = serversOf(world);
  if (servers.length > DESKS) return null;
  const methods = new Set(servers.map(raftOf).map((raft) => raft && readsOf(raft)));
  const [usesLeases, readsLocally] = [methods.has("lease"), methods.has("follower")];
  const desks = servers.map((node): Desk => {
    const raft = raftOf(node);
    const city = raft?.machine.store["x"];
    return {
      ...tourServerOf(node),
      city: city === undefined ? null : formatValue(city),
      check: raft && (node.stateName === "leader" ? checkOf(raft) : heldCheckOf(raft, tour)),
      timer: raft && usesLeases ? timerOf(node, raft, world.time) : null,
      speed: Math.round((100 * node.clock.rate) / TRUE_RATE),
    };
  });
  return {
    type: "illustration",
    name: "raft-reads/airport",
    title: QUESTION,
    facts: { ...tour, desks, usesLeases, readsLocally },
  };
});

/** The checks for the latest read that a server answered. */
interface Answered extends Pick<Desk, "id" | "role" | "check"> {
  readonly at: Micros;
}

/** A server forgets a read as soon as it answers, so this metric keeps the finished checks for a second. */
const terminal: VisualMetric<readonly [ReturnType<typeof boards.start>, Answered | null]> = {
  id: "terminal",
  current: true,
  start: (...args) => [boards.start(...args), null],
  observe([before, answered], step, world) {
    const { node } = step;
    const tour = boards.observe(before, step, world);
    const raft = node?.spec.kind === "server" && raftOf(node);
    for (const event of step.events)
      if (raft && event.type === "log" && event.data.name === "read-index-applied") {
        const check = { readIndex: event.data.data!["index"] as number, backers: [] };
        return [tour, { id: raft.id, role: "follower", check, at: world.time }];
      }
    if (!raft || raft.served.length === 0 || raft.reads.length > 0) return [tour, answered];
    return [tour, { id: raft.id, role: "leader", check: checkOf(raft), at: world.time }];
  },
  read: () => [],
  figure([tour, answered], world) {
    const picture = boards.figure!(tour, world) as Illustration<Airport> | null;
    if (!picture || !answered || world.time > answered.at + SECOND) return picture;
    const desks = picture.facts.desks.map((desk) =>
      desk.id === answered.id && desk.role === answered.role
        ? { ...desk, check: desk.check ?? answered.check }
        : desk,
    );
    return { ...picture, facts: { ...picture.facts, desks } };
  },
};

/** Adds a title that names the read method, which would give away a role-play's answers. */
const airport: typeof terminal = {
  ...terminal,
  id: "airport",
  figure(tour, world) {
    const picture = terminal.figure!(tour, world) as Illustration<Airport> | null;
    return picture && { ...picture, title: methodOf(world, picture.facts.desks) };
  },
};

const concert: typeof boards = {
  ...boards,
  id: "concert",
  figure(tour, world) {
    const picture = boards.figure!(tour, world) as Illustration<Airport> | null;
    return picture && { ...picture, name: "raft-reads/concert", title: "Together at last" };
  },
};

const flights: typeof airport = {
  ...airport,
  id: "flights",
  figure(tour, world) {
    const picture = airport.figure!(tour, world) as Illustration<Airport> | null;
    return picture && { ...picture, name: "raft-reads/flights", title: QUESTION };
  },
};

function updated(
  handover: Handover,
  node: NodeState | null | undefined,
  { time }: World,
): Handover {
  const raft = node?.spec.kind === "server" && raftOf(node);
  if (!raft || handover.successor) return handover;
  const isLeader = node.stateName === "leader";
  if (raft.currentTerm > 1)
    return isLeader ? { ...handover, successor: { id: node.spec.id, elected: time } } : handover;
  const timer = timerOf(node, raft, time);
  return timer ? { ...handover, [isLeader ? "lease" : "promise"]: timer } : handover;
}

const handover: VisualMetric<readonly [TourState, Handover]> = {
  id: "handover",
  current: true,
  start: (...args) => [airport.start(...args), { lease: null, promise: null, successor: null }],
  observe: ([tour, times], step, world) => [
    airport.observe(tour, step, world),
    updated(times, step.node, world),
  ],
  read: () => [],
  figure([tour, times], world) {
    const picture = airport.figure!(tour, world) as Illustration<Airport> | null;
    return (
      picture && {
        ...picture,
        name: "raft-reads/handover",
        title: "From one leader to the next",
        facts: { ...picture.facts, ...times },
      }
    );
  },
};

interface Events {
  /** The clients' latest requests, each with the time at which it ended or, until then, began. */
  readonly requests: readonly (Pick<TourClient, "says" | "state"> & {
    readonly client: NodeId;
    readonly at: Micros;
  })[];
  /** When the first server was cut off from the second. */
  readonly cutAt: Micros | null;
  /** When replies last renewed the first server's lease. */
  readonly renewedAt: Micros;
  /** The start of that lease on the server's own clock, which tells a renewal from other events. */
  readonly confirmed: Micros | null;
}

export interface Leases extends Airport, Events {
  readonly chart: Extract<Figure, { type: "times" }>;
}

type TourState = ReturnType<typeof airport.start>;

const airportOf = (tour: TourState, world: World) =>
  (airport.figure!(tour, world) as Illustration<Airport> | null)?.facts;

function recorded(events: Events, tour: TourState, { node }: StepView, world: World): Events {
  if (world.network.link(0, 1)!.cut !== (events.cutAt !== null))
    events = { ...events, cutAt: events.cutAt === null ? world.time : null };
  if (node?.spec.kind === "client") {
    const client = airportOf(tour, world)?.clients.find(({ id }) => id === node.spec.id);
    const last = events.requests.findLast((request) => request.client === node.spec.id);
    if (!client || client.state === (last?.state ?? "idle")) return events;
    const others = events.requests.filter((one) => one !== last || one.state !== "waiting");
    const request = { client: client.id, at: world.time, says: client.says, state: client.state };
    return { ...events, requests: [...others, request].slice(-6) };
  }
  if (node?.index !== 0) return events;
  const confirmed = raftOf(node)?.confirmed ?? null;
  return confirmed === events.confirmed ? events : { ...events, confirmed, renewedAt: world.time };
}

const timeline: VisualMetric<readonly [TourState, ReturnType<typeof leases.start>, Events]> = {
  id: "timeline",
  current: true,
  start: (...args) => [
    airport.start(...args),
    leases.start(...args),
    { requests: [], cutAt: null, renewedAt: 0, confirmed: null },
  ],
  observe([before, pasts, events], step, world) {
    const tour = airport.observe(before, step, world);
    return [tour, leases.observe(pasts, step, world), recorded(events, tour, step, world)];
  },
  read: () => [],
  figure([tour, pasts, events], world): Illustration<Leases> | null {
    const [facts, chart] = [airportOf(tour, world), leases.figure!(pasts, world)];
    if (!facts || chart?.type !== "times") return null;
    return {
      type: "illustration",
      name: "raft-reads/leases",
      title: "Lease and promises",
      facts: { ...facts, ...events, chart },
    };
  },
};

/** The lengths of a promise and a lease on their own clocks, and the extreme speeds that a clock can have. */
export interface Margin {
  readonly promise: Micros;
  readonly lease: Micros;
  readonly slowest: number;
  readonly fastest: number;
}

const margin = figureMetric("margin", (world): Illustration<Margin> | null => {
  const raft = serversOf(world).map(raftOf).find(Boolean);
  if (!raft) return null;
  const { electionLow, driftBound = 1 } = raft.config;
  const drift = (driftBound - 1) / (driftBound + 1);
  return {
    type: "illustration",
    name: "raft-reads/margin",
    title: "What if both clocks are as wrong as they can be?",
    facts: {
      promise: electionLow,
      lease: leaseLength(raft),
      slowest: 1 - drift,
      fastest: 1 + drift,
    },
  };
});

const overlap = figureMetric("overlap", (): Illustration<null> => ({
  type: "illustration",
  name: "raft-reads/overlap",
  title: "Which answers are linearizable?",
  facts: null,
}));

export const illustrations = [
  overlap,
  airport,
  terminal,
  concert,
  flights,
  handover,
  timeline,
  margin,
];
