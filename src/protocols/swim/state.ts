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
  /** How long to wait for a direct ack, which is about one round trip. */
  readonly ackTimeout: Micros;
}

/** The durable state: the number of times that this member has joined. */
export interface MemberDisk {
  readonly life?: number;
}

/** One entry in the membership list. */
export interface Entry extends MemberStatus {
  /** When the suspicion expires on the local clock, or null if the member isn't suspected. */
  readonly until: Micros | null;
}

/** An update to piggyback, and the number of messages that should still carry it. */
interface Rumor {
  readonly update: Update;
  readonly left: number;
}

export interface Probe {
  readonly seq: number;
  readonly target: NodeId;
  /** Whether the target was already confirmed as failed. If so, the probe only checks whether it has come back. */
  readonly knock: boolean;
  /** The helpers that were asked to ping the target. */
  readonly asked: readonly NodeId[];
  /** The end of the period. An ack that is processed later doesn't count, even if it arrived in time. */
  readonly until: Micros;
  readonly answered: boolean;
}

/** A member's context. */
export interface MemberContext {
  readonly id: NodeId;
  readonly config: MemberConfig;
  readonly settings: Settings;
  readonly life: number;
  readonly incarnation: number;
  readonly members: Readonly<Record<NodeId, Entry>>;
  /** The remaining probe targets in this round, in order. */
  readonly round: readonly NodeId[];
  readonly probe: Probe | null;
  readonly seq: number;
  /** The updates to piggyback, newest first. */
  readonly rumors: readonly Rumor[];
  /** The last suspicion of this member that it couldn't refute, so that each one is logged only once. */
  readonly accused: string;
}

type MemberNode = ProtocolNode<SwimMessage, typeof logEvents, MemberContext>;

/** A change of opinion about a member, if there was one. It is logged after the messages that spread it. */
type News = LoggedEvent<typeof logEvents> | null;

/** The most updates on one message, in addition to those about its sender, receiver, and target. */
const MAX_PIGGYBACKED = 4;

/** Returns the size of the group, including this member. */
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
  // At the first boot, the other members already know about this one.
  if (life === 1) return;
  spread(node, ownUpdate(node.context));
  node.log("came-back", { life });
}

// ── Timers and messages ───────────────────────────────────────────────────────────────────────────────────────

/** Returns when the earliest suspicion expires, or null if there are no suspects. */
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
 * Sends a message with piggybacked updates: the sender's status, the receiver's status unless it's `alive`, the status
 * of `subject` (a third member that the message is about), and then the rumors that have been sent least often.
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

/** Queues an update for piggybacking. It replaces any older rumor about the same member. */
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

/** Stores an update about another member and spreads it. */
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

/** Returns whether an update marks this member as suspected or failed and is still current. */
function isAccusation({ id, life, incarnation }: MemberContext, update: Update): boolean {
  if (update.member !== id || update.status === "alive" || update.life !== life) return false;
  return update.status === "confirm" || update.incarnation >= incarnation;
}

/** Returns whether the updates include a suspicion that this member could refute. */
export function isSuspected(member: MemberContext, updates: readonly Update[]): boolean {
  return updates.some((update) => update.status === "suspect" && isAccusation(member, update));
}

/** Applies an update about this member. */
function applyOwnUpdate(node: MemberNode, update: Update, from: NodeId, refutes: boolean): News {
  const member = node.context;
  const { status, life, incarnation } = update;
  // After losing its disk, a member can hear about earlier lives that it doesn't remember.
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

/** Applies an update about another member. */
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
 * Applies a message's updates, and then answers it, forwards it, or records the ack. If `refutes` is set, the member
 * answers a suspicion by raising its incarnation number.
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

/** Returns whether an ack answers the current probe in time. */
export function isAwaited({ probe }: MemberContext, ack: Received<Ack>): boolean {
  return (
    probe !== null &&
    ack.for === null &&
    ack.seq === probe.seq &&
    ack.of === probe.target &&
    ack.monotonic <= probe.until
  );
}

/** Asks k helpers to ping the target. Failed members are chosen only if there are too few others. */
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

/** Returns whether the current probe is unanswered and its target hasn't been confirmed as failed. */
export function isSilent({ probe, members }: MemberContext): boolean {
  if (probe === null || probe.knock || probe.answered) return false;
  return members[probe.target]!.status !== "confirm";
}

/** Suspects the target of a failed probe, or declares it failed if the suspicion rule is off. */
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

/** Ends the current period and starts the next probe. */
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
 * Chooses the next target. Round robin (§4.3) visits every member once and reshuffles after each round, and random
 * order (§3.1) picks any member. The last slot in a round goes to a failed member, which might have restarted or been
 * cut off.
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

/** Returns a copy in random order (Fisher–Yates shuffle). */
function shuffled<T>(items: readonly T[], random: RandomValue): T[] {
  const order = [...items];
  for (let i = order.length - 1; i > 0; i--) {
    const j = between(drawAgain(random, i), 0, i);
    [order[i], order[j]] = [order[j]!, order[i]!];
  }
  return order;
}

/** Declares every member whose suspicion has expired as failed. */
export function expireSuspicions(node: MemberNode): void {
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

/** Returns a random delay before the first period, so that members don't all ping at the same time. */
export function untilFirstPeriod({ settings }: MemberContext, random: RandomValue): Micros {
  return between(random, 1, parameters.protocolPeriod(settings));
}
