/** A member's state and the pure functions that move it. */
import type { Boot, Effect, EffectParams, NodeId } from "../../kernel/behavior.ts";
import { between, drawAgain, pick, type Luck } from "../../kernel/chance.ts";
import { ruleOn, type Settings } from "../../kernel/settings.ts";
import type { Micros } from "../../kernel/time.ts";
import type { StepInput, Received } from "../machine.ts";
import type { AboutOf } from "../notes.ts";
import type { Ack, Standing, SwimMessage, Update } from "./messages.ts";
import type { notes } from "./en/notes.ts";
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
export interface Entry extends Standing {
  /** When its suspicion becomes a verdict, by the local clock; null when it is not suspected. */
  readonly until: Micros | null;
}

/** Something worth telling, and on how many more messages. */
interface Rumour {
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

/** What the last step wants done. */
interface Wishes {
  readonly sends: EffectParams["send"][];
  readonly notes: EffectParams["note"][];
  /** When the suspicion that ends first has to be looked at, from now; null: as before. */
  readonly wake: Micros | null;
  /** Nobody is suspected any more: nothing has to be looked at. */
  readonly calm: boolean;
  /** The life to write down; null when it has not changed. */
  readonly life: number | null;
}

/** What a member remembers. Within a step its own copy is changed in place, and nobody else sees it before the end. */
interface Member {
  readonly id: NodeId;
  readonly config: MemberConfig;
  readonly settings: Settings;
  life: number;
  incarnation: number;
  members: Readonly<Record<NodeId, Entry>>;
  /** Whom it will ping in this round, in this order. */
  round: readonly NodeId[];
  probe: Probe | null;
  seq: number;
  /** What it tells along, the freshest first. */
  rumours: readonly Rumour[];
  /** The suspicion of itself that it has spoken of last, so that it does so once. */
  accused: string;
  wishes: Wishes;
}

export type MemberContext = Readonly<Member>;

const nothing = (): Wishes => ({ sends: [], notes: [], wake: null, calm: false, life: null });

/** On one message, beside what concerns sender, receiver and target. */
const ALONG = 4;

/** How many members there are, with oneself. */
export function sizeOf({ members }: Pick<MemberContext, "members">): number {
  return Object.keys(members).length + 1;
}

/** A member that starts: for the first time, or again, then in another life. */
export function wake({ id, peers, disk, settings, config }: Boot): MemberContext {
  const life = ((disk as MemberDisk).life ?? 0) + 1;
  const member: Member = {
    id,
    config: config as MemberConfig,
    settings,
    life,
    incarnation: 0,
    members: Object.fromEntries(
      peers.map((peer) => [peer, { status: "alive", life: 1, incarnation: 0, until: null }]),
    ),
    round: [],
    probe: null,
    seq: 0,
    rumours: [],
    accused: "",
    wishes: { ...nothing(), life },
  };
  // At the first start everybody knows everybody.
  if (life > 1) {
    spread(member, ownUpdate(member));
    note(member, "came-back", { life });
  }
  return member;
}

// ── Steps ─────────────────────────────────────────────────────────────────────────────────────────────────────

/** A member after one event. */
function step(before: MemberContext, now: Micros, change: (member: Member) => void): MemberContext {
  const after: Member = { ...before, wishes: nothing() };
  change(after);
  const [was, due] = [nextDue(before), nextDue(after)];
  after.wishes = {
    ...after.wishes,
    wake: due === null || due === was ? null : Math.max(1, due - now),
    calm: due === null && was !== null,
    life: after.life === before.life ? null : after.life,
  };
  return after;
}

/** When the suspicion that ends first is over; null when nobody is suspected. */
function nextDue({ members }: MemberContext): Micros | null {
  let first: Micros | null = null;
  for (const { until } of Object.values(members))
    if (until !== null && (first === null || until < first)) first = until;
  return first;
}

/** What the last step wants done, in order. */
export function effectsOf({ life, sends, wake: delay, calm, notes: told }: Wishes): Effect[] {
  const id = "suspicion";
  const event = { type: "SuspicionTimeout" };
  const effects: Effect[] = [{ type: "sendEach", params: sends }];
  if (life !== null) effects.unshift({ type: "persist", params: { life } });
  if (delay !== null) effects.push({ type: "setTimer", params: { id, label: id, delay, event } });
  if (calm) effects.push({ type: "cancelTimer", params: { id } });
  return [...effects, ...told.map((params) => ({ type: "note", params }) as const)];
}

function note<K extends keyof typeof notes>(
  { wishes }: Member,
  name: K,
  about: AboutOf<(typeof notes)[K]>,
): void {
  wishes.notes.push({ note: name, about });
}

type Unsent<M = SwimMessage> = M extends SwimMessage ? Omit<M, "updates"> : never;

/**
 * What rides on a message: always how its sender is, what the receiver is held for if that is bad, and what is known of the member that it
 * is about; then the rumours that have been told least. `about`: whom it concerns beside the two.
 */
function send(member: Member, to: NodeId, message: Unsent, about: NodeId | null = null): void {
  const { id, members, rumours, wishes } = member;
  const updates = [ownUpdate(member)];
  if (members[to]!.status !== "alive") updates.push(updateOn(member, to));
  if (about !== null && about !== id && about !== to) updates.push(updateOn(member, about));
  const isIn = ({ update }: Rumour) => updates.some((each) => each.member === update.member);
  const least = rumours.filter((rumour) => !isIn(rumour)).toSorted((a, b) => b.left - a.left);
  updates.push(...least.slice(0, ALONG).map(({ update }) => update));
  member.rumours = rumours
    .map((rumour) => (isIn(rumour) ? { ...rumour, left: rumour.left - 1 } : rumour))
    .filter(({ left }) => left > 0);
  const whole = { ...message, updates };
  wishes.sends.push({ to, message: whole });
}

// ── News ──────────────────────────────────────────────────────────────────────────────────────────────────────

/** A rumour takes the place of an older one about the same member. */
function spread(member: Member, update: Update): void {
  const others = member.rumours.filter((rumour) => rumour.update.member !== update.member);
  member.rumours = [{ update, left: parameters.retransmitLimit(sizeOf(member)) }, ...others];
}

function ownUpdate({ id, life, incarnation }: MemberContext): Update {
  return { member: id, status: "alive", life, incarnation };
}

function updateOn({ members }: MemberContext, other: NodeId): Update {
  const { status, life, incarnation } = members[other]!;
  return { member: other, status, life, incarnation };
}

/** Takes over how another member stands, and spreads it. */
function regard(member: Member, update: Update, now: Micros): void {
  const { member: other, status, life, incarnation } = update;
  const until =
    status === "suspect"
      ? now + parameters.suspicionTimeout(member.settings, sizeOf(member))
      : null;
  member.members = { ...member.members, [other]: { status, life, incarnation, until } };
  spread(member, update);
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
function takeInOwn(member: Member, update: Update, from: NodeId, refutes: boolean): void {
  const { status, life, incarnation } = update;
  // After a loss of its disk it may be told of lives that it does not remember.
  if (life > member.life || (life === member.life && status === "confirm")) {
    member.life = life + 1;
    member.incarnation = 0;
    spread(member, ownUpdate(member));
    note(member, "joins-again", { life: member.life, from });
  } else if (status === "alive") {
    if (life === member.life) member.incarnation = Math.max(member.incarnation, incarnation);
  } else if (isAccusation(member, update) && refutes) {
    member.incarnation = incarnation + 1;
    spread(member, ownUpdate(member));
    note(member, "refutes", { from, incarnation: member.incarnation });
  } else if (isAccusation(member, update) && member.accused !== `${life}.${incarnation}`) {
    member.accused = `${life}.${incarnation}`;
    note(member, "cannot-refute", { from });
  }
}

/** Takes in what is said of another member. */
function takeIn(member: Member, update: Update, from: NodeId, now: Micros): void {
  const { member: other, status, life, incarnation } = update;
  const known = member.members[other]!;
  if (!overrides(update, known)) return;
  regard(member, update, now);
  const told = { member: other, from, incarnation, life };
  if (status === "suspect") note(member, "hears-suspicion", told);
  else if (status === "confirm") note(member, "hears-failure", told);
  else if (known.status === "suspect") note(member, "hears-refutation", told);
  else if (known.status === "confirm") note(member, "takes-back", told);
}

/**
 * A message: takes in what rides on it, and answers it, passes it on or counts it. `refutes`: what it says of its receiver is answered by a
 * higher incarnation number.
 */
export function receive(
  before: MemberContext,
  message: Received<SwimMessage>,
  refutes: boolean,
): MemberContext {
  const { from, seq, updates, monotonic } = message;
  return step(before, monotonic, (member) => {
    for (const update of updates)
      if (update.member === member.id) takeInOwn(member, update, from, refutes);
      else takeIn(member, update, from, monotonic);
    if (message.type === "Ping")
      send(member, from, { type: "Ack", seq, of: member.id, for: message.for }, message.for);
    else if (message.type === "PingReq")
      send(member, message.target, { type: "Ping", seq, for: from }, from);
    else if (message.for !== null)
      send(member, message.for, { type: "Ack", seq, of: message.of, for: null }, message.of);
    else if (isAwaited(member, message)) member.probe = { ...member.probe!, answered: true };
  });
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
export function askOthers(before: MemberContext, { luck, monotonic }: StepInput): MemberContext {
  return step(before, monotonic, (member) => {
    const { members, settings } = member;
    const probe = member.probe!;
    const { seq, target } = probe;
    const failed = (other: NodeId): number => (members[other]!.status === "confirm" ? 1 : 0);
    const others = Object.keys(members).filter((other) => other !== target);
    const asked = shuffled(others, luck)
      .toSorted((a, b) => failed(a) - failed(b))
      .slice(0, parameters.helpersAsked(settings));
    member.probe = { ...probe, asked };
    for (const helper of asked) send(member, helper, { type: "PingReq", seq, target }, target);
    const suspected = members[target]!.status === "suspect";
    note(member, "asks-others", { member: target, asked, suspected });
  });
}

/** Whether this period's member has to answer for its silence. */
export function isSilent({ probe, members }: MemberContext): boolean {
  if (probe === null || probe.knock || probe.answered) return false;
  return members[probe.target]!.status !== "confirm";
}

/** Nobody has heard from this period's member: suspect it, or, without suspicions, declare it failed. */
function judgeSilence(member: Member, now: Micros): void {
  const { target, asked } = member.probe!;
  const known = member.members[target]!;
  const { life, incarnation } = known;
  const hasty = !ruleOn(member.settings, parameters.SUSPICION);
  const about = { member: target, life, incarnation, asked };
  const status = hasty ? "confirm" : "suspect";
  const verdict: Update = { member: target, status, life, incarnation };
  if (!overrides(verdict, known)) return note(member, "still-silent", about);
  regard(member, verdict, now);
  if (hasty) note(member, "confirms", { ...about, hasty });
  else note(member, "suspects", about);
}

/** The period is over. The next one begins with a ping. */
export function nextPeriod(
  before: MemberContext,
  { luck, monotonic: now }: StepInput,
): MemberContext {
  return step(before, now, (member) => {
    if (isSilent(member)) judgeSilence(member, now);
    const target = nextTarget(member, luck);
    member.probe = null;
    if (target === null) return;
    const seq = ++member.seq;
    const knock = member.members[target]!.status === "confirm";
    const until = now + parameters.protocolPeriod(member.settings);
    member.probe = { seq, target, knock, asked: [], until, answered: false };
    send(member, target, { type: "Ping", seq, for: null });
    if (knock) note(member, "knocks", { member: target });
  });
}

/**
 * Whom to ping next. Round robin (§4.3): everybody once in a round, in an order that is drawn anew for each. At random (§3.1): anybody.
 * The last place of a round is for one of those confirmed as failed: it may have come back, or have been cut off.
 */
function nextTarget(member: Member, luck: Luck): NodeId | null {
  const { members, round, settings } = member;
  const isMember = (other: NodeId): boolean => members[other]!.status !== "confirm";
  const present = Object.keys(members).filter(isMember);
  let rest = round.filter((other, i) => isMember(other) || i === round.length - 1);
  if (rest.length === 0) {
    const failed = Object.keys(members).filter((other) => !isMember(other));
    const knock = shuffled(failed, drawAgain(luck, 1)).slice(0, 1);
    rest = [...shuffled(present, drawAgain(luck, 2)), ...knock];
  }
  const [first = null, ...others] = rest;
  member.round = others;
  const isDrawn = parameters.probeOrder(settings) === "random" && first !== null && isMember(first);
  return isDrawn ? pick(drawAgain(luck, 3), present) : first;
}

/** Fisher and Yates's shuffle. */
function shuffled<T>(items: readonly T[], luck: Luck): T[] {
  const order = [...items];
  for (let i = order.length - 1; i > 0; i--) {
    const j = between(drawAgain(luck, i), 0, i);
    [order[i], order[j]] = [order[j]!, order[i]!];
  }
  return order;
}

/** Those whose suspicion has lasted long enough are declared failed. */
export function timeOut(before: MemberContext, { monotonic: now }: StepInput): MemberContext {
  const after = step(before, now, (member) => {
    for (const [other, { until, life, incarnation }] of Object.entries(before.members)) {
      if (until === null || until > now) continue;
      regard(member, { member: other, status: "confirm", life, incarnation }, now);
      note(member, "confirms", { member: other, life, incarnation, hasty: false });
    }
  });
  // It has rung: the suspicion that ends next needs it again.
  const due = nextDue(after);
  const delay = due === null ? null : Math.max(1, due - now);
  return { ...after, wishes: { ...after.wishes, wake: delay, calm: false } };
}

/** Members do not ping in step. */
export function untilFirstPeriod({ settings }: MemberContext, luck: Luck): Micros {
  return between(luck, 1, parameters.protocolPeriod(settings));
}
