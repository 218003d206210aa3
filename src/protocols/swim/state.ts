/** A member's context, and its actions. */
import {
  between,
  drawAgain,
  pick,
  ruleOn,
  type Boot,
  type LoggedEvent,
  type Micros,
  type NodeId,
  type ProtocolNode,
  type RandomValue,
  type Received,
  type Settings,
} from "#sdk";
import type { Ack, MemberStatus, SwimMessage, Update } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { overrides } from "./overrides.ts";
import * as parameters from "./parameters.ts";

export interface MemberConfig {
  /** How long a direct ping is waited for: about a round trip. */
  readonly ackTimeout: Micros;
}

/** What survives a crash: how often this member has joined. */
export interface MemberDisk {
  readonly life?: number;
}

/** What is known of another member. */
export interface Entry extends MemberStatus {
  /** When its suspicion becomes a verdict, by the local clock; null when it is not suspected. */
  readonly until: Micros | null;
}

/** Something worth telling, and on how many more messages. */
interface Rumor {
  readonly update: Update;
  readonly left: number;
}

export interface Probe {
  readonly seq: number;
  readonly target: NodeId;
  /** It is a member that was confirmed as failed: has it come back? Silence says nothing new. */
  readonly knock: boolean;
  /** The members that were asked to ping in its place. */
  readonly asked: readonly NodeId[];
  /** Until when an acknowledgement counts: the period's end, also for a member that reads it later than it came. */
  readonly until: Micros;
  readonly answered: boolean;
}

/** What a member remembers. */
export interface MemberContext {
  readonly id: NodeId;
  readonly config: MemberConfig;
  readonly settings: Settings;
  readonly life: number;
  readonly incarnation: number;
  readonly members: Readonly<Record<NodeId, Entry>>;
  /** Whom it will ping in this round, in this order. */
  readonly round: readonly NodeId[];
  readonly probe: Probe | null;
  readonly seq: number;
  /** What it tells along, the freshest first. */
  readonly rumors: readonly Rumor[];
  /** The suspicion of itself that it has spoken of last, so that it does so once. */
  readonly accused: string;
}

type MemberNode = ProtocolNode<SwimMessage, typeof logEvents, MemberContext>;

/** A change of opinion about a member, if there was one. It is logged after the messages that spread it. */
type News = LoggedEvent<typeof logEvents> | null;

/** On one message, beside what concerns sender, receiver and target. */
const MAX_PIGGYBACKED = 4;

/** How many members there are, with oneself. */
export function sizeOf({ members }: Pick<MemberContext, "members">): number {
  return Object.keys(members).length + 1;
}

/** Returns the context before the member has joined. Every peer is assumed to be alive. */
export function initialContext({ id, peers, settings, config }: Boot): MemberContext {
  return {
    id,
    config: config as MemberConfig,
    settings,
    life: 0,
    incarnation: 0,
    members: Object.fromEntries(
      peers.map((peer) => [peer, { status: "alive", life: 1, incarnation: 0, until: null }]),
    ),
    round: [],
    probe: null,
    seq: 0,
    rumors: [],
    accused: "",
  };
}

/** Begins a new life at every boot. */
export function join(node: MemberNode): void {
  const life = node.context.life + 1;
  node.assign({ life });
  // At the first start everybody knows everybody.
  if (life === 1) return;
  spread(node, ownUpdate(node.context));
  node.log("came-back", { life });
}

// ── Timers and messages ───────────────────────────────────────────────────────────────────────────────────────

/** When the suspicion that ends first is over; null when nobody is suspected. */
function nextDue({ members }: MemberContext): Micros | null {
  let first: Micros | null = null;
  for (const { until } of Object.values(members))
    if (until !== null && (first === null || until < first)) first = until;
  return first;
}

/** One timer serves all suspicions. `due` is on the monotonic clock. */
function setSuspicionTimer(node: MemberNode, due: Micros): void {
  const delay = Math.max(1, due - node.monotonic);
  node.setTimer("suspicion", delay, { data: { type: "SuspicionTimeout" } });
}

/** Moves or cancels the suspicion timer if the earliest deadline has changed since `before`. */
function updateSuspicionTimer(node: MemberNode, before: MemberContext): void {
  if (node.context.members === before.members) return;
  const due = nextDue(node.context);
  if (due === nextDue(before)) return;
  if (due === null) node.cancelTimer("suspicion");
  else setSuspicionTimer(node, due);
}

function logNews(node: MemberNode, news: News): void {
  if (news) node.log(news.name, news.data);
}

type Unsent<M = SwimMessage> = M extends SwimMessage ? Omit<M, "updates"> : never;

/**
 * What rides on a message: always how its sender is, what the receiver is held for if that is bad, and what is known of the member that it
 * is about; then the rumours that have been told least. `about`: whom it concerns beside the two.
 */
function send(node: MemberNode, to: NodeId, message: Unsent, subject: NodeId | null = null): void {
  const member = node.context;
  const { id, members, rumors } = member;
  const updates = [ownUpdate(member)];
  if (members[to]!.status !== "alive") updates.push(updateOn(member, to));
  if (subject !== null && subject !== id && subject !== to) updates.push(updateOn(member, subject));
  const isIn = ({ update }: Rumor) => updates.some((entry) => entry.member === update.member);
  const least = rumors.filter((rumor) => !isIn(rumor)).toSorted((a, b) => b.left - a.left);
  updates.push(...least.slice(0, MAX_PIGGYBACKED).map(({ update }) => update));
  const remaining = rumors
    .map((rumor) => (isIn(rumor) ? { ...rumor, left: rumor.left - 1 } : rumor))
    .filter(({ left }) => left > 0);
  if (rumors.length > 0) node.assign({ rumors: remaining });
  node.send(to, { ...message, updates });
}

// ── News ──────────────────────────────────────────────────────────────────────────────────────────────────────

/** A rumour takes the place of an older one about the same member. */
function spread(node: MemberNode, update: Update): void {
  const others = node.context.rumors.filter((rumor) => rumor.update.member !== update.member);
  const left = parameters.retransmitLimit(sizeOf(node.context));
  node.assign({ rumors: [{ update, left }, ...others] });
}

function ownUpdate({ id, life, incarnation }: MemberContext): Update {
  return { member: id, status: "alive", life, incarnation };
}

function updateOn({ members }: MemberContext, other: NodeId): Update {
  const { status, life, incarnation } = members[other]!;
  return { member: other, status, life, incarnation };
}

/** Takes over how another member stands, and spreads it. */
function adoptUpdate(node: MemberNode, update: Update): void {
  const { members, settings } = node.context;
  const { member: other, status, life, incarnation } = update;
  const until =
    status === "suspect"
      ? node.monotonic + parameters.suspicionTimeout(settings, sizeOf(node.context))
      : null;
  node.assign({ members: { ...members, [other]: { status, life, incarnation, until } } });
  spread(node, update);
}

/** Whether an update holds its receiver, who is there, for suspect or failed. */
function isAccusation({ id, life, incarnation }: MemberContext, update: Update): boolean {
  if (update.member !== id || update.status === "alive" || update.life !== life) return false;
  return update.status === "confirm" || update.incarnation >= incarnation;
}

/** Whether a message brings a suspicion of its receiver that its incarnation number could refute. */
export function isSuspected(member: MemberContext, updates: readonly Update[]): boolean {
  return updates.some((update) => update.status === "suspect" && isAccusation(member, update));
}

/** Takes in what is said of the member itself. */
function applyOwnUpdate(node: MemberNode, update: Update, from: NodeId, refutes: boolean): News {
  const member = node.context;
  const { status, life, incarnation } = update;
  // After a loss of its disk it may be told of lives that it does not remember.
  if (life > member.life || (life === member.life && status === "confirm")) {
    node.assign({ life: life + 1, incarnation: 0 });
    spread(node, ownUpdate(node.context));
    return { name: "joins-again", data: { life: life + 1, from } };
  }
  if (status === "alive" && life === member.life && incarnation > member.incarnation)
    node.assign({ incarnation });
  if (!isAccusation(member, update)) return null;
  if (refutes) {
    node.assign({ incarnation: incarnation + 1 });
    spread(node, ownUpdate(node.context));
    return { name: "refutes", data: { from, incarnation: incarnation + 1 } };
  }
  const accused = `${life}.${incarnation}`;
  if (member.accused === accused) return null;
  node.assign({ accused });
  return { name: "cannot-refute", data: { from } };
}

/** Takes in what is said of another member. */
function applyUpdate(node: MemberNode, update: Update, from: NodeId): News {
  const { member: other, status, life, incarnation } = update;
  const known = node.context.members[other]!;
  if (!overrides(update, known)) return null;
  adoptUpdate(node, update);
  const data = { member: other, from, incarnation, life };
  if (status === "suspect") return { name: "hears-suspicion", data };
  if (status === "confirm") return { name: "hears-failure", data };
  if (known.status === "suspect") return { name: "hears-refutation", data };
  return known.status === "confirm" ? { name: "takes-back", data } : null;
}

/**
 * A message: takes in what rides on it, and answers it, passes it on or counts it. `refutes`: what it says of its receiver is answered by a
 * higher incarnation number.
 */
export function receive(node: MemberNode, message: Received<SwimMessage>, refutes: boolean): void {
  const before = node.context;
  const { from, seq, updates } = message;
  const allNews = updates.map((update) =>
    update.member === before.id
      ? applyOwnUpdate(node, update, from, refutes)
      : applyUpdate(node, update, from),
  );
  if (message.type === "Ping")
    send(node, from, { type: "Ack", seq, of: before.id, for: message.for }, message.for);
  else if (message.type === "PingReq")
    send(node, message.target, { type: "Ping", seq, for: from }, from);
  else if (message.for !== null)
    send(node, message.for, { type: "Ack", seq, of: message.of, for: null }, message.of);
  else if (isAwaited(before, message)) node.assign({ probe: { ...before.probe!, answered: true } });
  updateSuspicionTimer(node, before);
  for (const news of allNews) logNews(node, news);
}

// ── Probes ────────────────────────────────────────────────────────────────────────────────────────────────────

/** Whether an acknowledgement is the one that this period waits for. */
export function isAwaited({ probe }: MemberContext, ack: Received<Ack>): boolean {
  return (
    probe !== null &&
    ack.for === null &&
    ack.seq === probe.seq &&
    ack.of === probe.target &&
    ack.monotonic <= probe.until
  );
}

/** No answer within the round-trip time: k others are asked, those confirmed as failed only if too few are left. */
export function probeIndirectly(node: MemberNode): void {
  const { members, settings } = node.context;
  const probe = node.context.probe!;
  const { seq, target } = probe;
  const failed = (other: NodeId): number => (members[other]!.status === "confirm" ? 1 : 0);
  const others = Object.keys(members).filter((other) => other !== target);
  const helpers = shuffled(others, node.random)
    .toSorted((a, b) => failed(a) - failed(b))
    .slice(0, parameters.indirectProbeCount(settings));
  node.assign({ probe: { ...probe, asked: helpers } });
  for (const helper of helpers) send(node, helper, { type: "PingReq", seq, target }, target);
  const suspected = members[target]!.status === "suspect";
  node.log("asks-others", { member: target, asked: helpers, suspected });
}

/** Whether this period's member has to answer for its silence. */
export function isSilent({ probe, members }: MemberContext): boolean {
  if (probe === null || probe.knock || probe.answered) return false;
  return members[probe.target]!.status !== "confirm";
}

/** Nobody has heard from this period's member: suspect it, or, without suspicions, declare it failed. */
function checkSilence(node: MemberNode): News {
  const member = node.context;
  const { target, asked } = member.probe!;
  const known = member.members[target]!;
  const { life, incarnation } = known;
  const hasty = !ruleOn(member.settings, parameters.SUSPICION);
  const data = { member: target, life, incarnation, asked };
  const status = hasty ? "confirm" : "suspect";
  const verdict: Update = { member: target, status, life, incarnation };
  if (!overrides(verdict, known)) return { name: "still-silent", data };
  adoptUpdate(node, verdict);
  return hasty ? { name: "confirms", data: { ...data, hasty } } : { name: "suspects", data };
}

/** The period is over. The next one begins with a ping. */
export function nextPeriod(node: MemberNode): void {
  const before = node.context;
  const news = isSilent(before) ? checkSilence(node) : null;
  const target = nextTarget(node);
  if (target === null) node.assign({ probe: null });
  else startProbe(node, target);
  updateSuspicionTimer(node, before);
  logNews(node, news);
  const { probe } = node.context;
  if (probe?.knock) node.log("knocks", { member: probe.target });
}

function startProbe(node: MemberNode, target: NodeId): void {
  const { members, settings } = node.context;
  const seq = node.context.seq + 1;
  const knock = members[target]!.status === "confirm";
  const until = node.monotonic + parameters.protocolPeriod(settings);
  node.assign({ seq, probe: { seq, target, knock, asked: [], until, answered: false } });
  send(node, target, { type: "Ping", seq, for: null });
}

/**
 * Whom to ping next. Round robin (§4.3): everybody once in a round, in an order that is drawn anew for each. At random (§3.1): anybody.
 * The last place of a round is for one of those confirmed as failed: it may have come back, or have been cut off.
 */
function nextTarget(node: MemberNode): NodeId | null {
  const { members, round, settings } = node.context;
  const isMember = (other: NodeId): boolean => members[other]!.status !== "confirm";
  const present = Object.keys(members).filter(isMember);
  let rest = round.filter((other, i) => isMember(other) || i === round.length - 1);
  if (rest.length === 0) {
    const failed = Object.keys(members).filter((other) => !isMember(other));
    const knock = shuffled(failed, drawAgain(node.random, 1)).slice(0, 1);
    rest = [...shuffled(present, drawAgain(node.random, 2)), ...knock];
  }
  const [first = null, ...others] = rest;
  node.assign({ round: others });
  const isDrawn = parameters.probeOrder(settings) === "random" && first !== null && isMember(first);
  return isDrawn ? pick(drawAgain(node.random, 3), present) : first;
}

/** Fisher and Yates's shuffle. */
function shuffled<T>(items: readonly T[], random: RandomValue): T[] {
  const order = [...items];
  for (let i = order.length - 1; i > 0; i--) {
    const j = between(drawAgain(random, i), 0, i);
    [order[i], order[j]] = [order[j]!, order[i]!];
  }
  return order;
}

/** Those whose suspicion has lasted long enough are declared failed. */
export function timeOut(node: MemberNode): void {
  const expired = Object.entries(node.context.members).filter(
    ([, { until }]) => until !== null && until <= node.monotonic,
  );
  for (const [member, { life, incarnation }] of expired)
    adoptUpdate(node, { member, status: "confirm", life, incarnation });
  // The timer has just fired, so set it again even if the earliest deadline is the same.
  const due = nextDue(node.context);
  if (due !== null) setSuspicionTimer(node, due);
  for (const [member, { life, incarnation }] of expired)
    node.log("confirms", { member, life, incarnation, hasty: false });
}

/** Members do not ping in step. */
export function untilFirstPeriod({ settings }: MemberContext, random: RandomValue): Micros {
  return between(random, 1, parameters.protocolPeriod(settings));
}
