/**
 * Counts the members that have the newest update. To stay cheap in a large cluster, each step looks only at the node
 * that acted. A full recount happens only after an intervention, a fault, or a new update.
 */
import type { NodeState, StepView, TraceEvent, World } from "#sdk";
import { isNewer, isSame, RUMOR, type EpidemicMessage, type News } from "./messages.ts";
import { isInfective, newsOf, newsOnDisk } from "./selectors.ts";

export interface Census {
  /** The newest update ever made, or null before the first. */
  readonly newest: News | null;
  /** The number of running members, which are neither crashed nor paused. */
  readonly up: number;
  /** The number of running members that have the newest update. */
  readonly known: number;
  /** The number of running or paused members that have it. */
  readonly holders: number;
  /** The number of holders that are spreading it. */
  readonly infective: number;
  /** The number of in-flight messages that carry it. */
  readonly traveling: number;
  /** How many times it was sent. Divided by the number of members, this is the paper's traffic. */
  readonly sent: number;
}

const CHANGES: ReadonlySet<TraceEvent["type"]> = new Set([
  "intervention",
  "crash",
  "restart",
  "pause",
  "resume",
  "error",
]);

/** Returns whether a step may have changed which members are running. */
export function changesMembers(events: readonly TraceEvent[]): boolean {
  return events.some(({ type }) => CHANGES.has(type));
}

/** Returns the paused and crashed members that lack the newest update. */
export function stoppedWithout({ up, newest }: Census, { nodes }: World): readonly NodeState[] {
  if (up === nodes.length) return [];
  return nodes.filter(
    (node) => node.status !== "up" && !isSame(newsOf(node.state) ?? newsOnDisk(node), newest),
  );
}

/** Returns the update that a message can deliver, or null. */
function carried(message: { readonly type: string }): News | null {
  const typed = message as EpidemicMessage;
  return typed.type === RUMOR || typed.type === "Update" || typed.type === "Compare"
    ? typed.news
    : null;
}

function count(world: World, newest: News | null, sent: number): Census {
  let up = 0;
  let known = 0;
  let holders = 0;
  let infective = 0;
  for (const { status, state } of world.nodes) {
    if (status === "up") up++;
    if (status === "crashed" || newest === null || !isSame(newsOf(state), newest)) continue;
    holders++;
    if (status === "up") known++;
    if (isInfective(state)) infective++;
  }
  let traveling = 0;
  if (newest !== null)
    for (const { message } of world.packets.values())
      if (isSame(carried(message), newest)) traveling++;
  return { newest, up, known, holders, infective, traveling, sent };
}

const EMPTY: Omit<Census, "up"> = {
  newest: null,
  known: 0,
  holders: 0,
  infective: 0,
  traveling: 0,
  sent: 0,
};

/** Monitors and metrics that start in the same world share one census. */
let opened: { readonly world: World; readonly census: Census } | null = null;

export function startCensus(world: World): Census {
  if (opened?.world !== world) opened = { world, census: { ...EMPTY, up: world.nodes.length } };
  return opened.census;
}

/** Caches the last result, because every monitor and metric asks about the same step. */
let last: { readonly before: Census; readonly step: StepView; readonly after: Census } | null =
  null;

/** Returns the census after a step. If nothing changed, it returns the same object. */
export function takeCensus(before: Census, step: StepView, world: World): Census {
  if (last?.before === before && last.step === step) return last.after;
  const after = counted(before, step, world);
  last = { before, step, after };
  return after;
}

function counted(before: Census, { node, before: was, events }: StepView, world: World): Census {
  let { newest, sent } = before;
  const heard = node === null ? null : newsOf(node.state);
  const begins = isNewer(heard, newest);
  if (begins) {
    newest = heard;
    sent = 0;
  }
  const changes = changesMembers(events);
  if (newest === null && !changes) return before;
  let travels = 0;
  for (const event of events) {
    if (
      event.type !== "send" &&
      event.type !== "deliver" &&
      event.type !== "drop" &&
      event.type !== "duplicate"
    )
      continue;
    const { message } = event.data;
    if (!isSame(carried(message), newest)) continue;
    if (event.type === "send") {
      travels++;
      if (message.type !== "Compare") sent++;
    } else travels += event.type === "duplicate" ? 1 : -1;
  }
  if (begins || changes) return count(world, newest, sent);
  let { known, holders, infective } = before;
  if (node !== null && node.state !== was) {
    const knew = isSame(newsOf(was), newest);
    const knows = isSame(heard, newest);
    const change = Number(knows) - Number(knew);
    holders += change;
    if (node.status === "up") known += change;
    infective += Number(knows && isInfective(node.state)) - Number(knew && isInfective(was));
  }
  if (
    known === before.known &&
    holders === before.holders &&
    infective === before.infective &&
    travels === 0 &&
    sent === before.sent
  )
    return before;
  return {
    newest,
    up: before.up,
    known,
    holders,
    infective,
    traveling: before.traveling + travels,
    sent,
  };
}
