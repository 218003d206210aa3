/** Finds boxes that draw one component together: numbered copies, replicas of a store, and a user with their apps. */
import type { Box } from "./diagram.ts";
import type { Guesses, Link } from "./links.ts";
import { holdsData, isStore, tierOf } from "./roles.ts";
import { wordsIn } from "./vocabulary.ts";

/** Says that a box is part of the component that the box `head` stands for. */
export interface Merge {
  readonly head: string;
  readonly reason: string;
}

const REPLICA = /^(?:replica|standby|secondary|secondaries|slave|follower|backup)s?$/;
const PRIMARY = /^(?:primary|master|leader|writer)$/;
const REPLICATION = /replica|sync|\bwal\b|binlog|gossip|failover|mirror/i;
/** Matches a count, as in “x4,” “3×,” and “3 instances.” */
const COUNT =
  /(?:^|[\s(])(?:[x×]\s?(\d+)|(\d+)\s?[x×]|(\d+) (?:instances|replicas|nodes|pods|servers|copies|workers))(?=$|[\s),])/i;
const NUMBERING = /(?:[\s_#-]+\(?(?:\d+|[A-Z]|n)\)?|(?<=[a-zA-Z]{2})\d+)(?=$|:| \()/;

export function isReplica({ title }: Box): boolean {
  const words = wordsIn(title);
  return words.some((word) => REPLICA.test(word)) && !words.some((word) => PRIMARY.test(word));
}

/** Returns how many copies a box says that it stands for, or null if it doesn't say. */
export function countOf({ title, details }: Box): number | null {
  const match = COUNT.exec(`${title} ${details}`);
  return match && Number(match[1] ?? match[2] ?? match[3]);
}

/** Returns a title without its count, and also without its number if it's one of several copies. */
export function stemOf({ title }: Box, isCopy: boolean): string {
  const uncounted = title.replace(COUNT, "").replace(/^([^(]*)\)/, "$1");
  return (isCopy ? uncounted.replace(NUMBERING, "").replace(/:.*/, "") : uncounted).trim() || title;
}

/**
 * Returns the merges by the ID of the box that joins another. A box that states its kind never joins one.
 * @param regionOf - Returns the ID of a box's region. Only stores span regions.
 */
export function mergesOf(
  all: readonly Box[],
  guesses: Guesses,
  links: readonly Link[],
  regionOf: (box: Box) => string | undefined,
): Map<string, Merge> {
  const roleOf = (id: string) => guesses.get(id)!.role;
  const boxes = all.filter(({ id }) => roleOf(id) !== "none");
  const byId = new Map(boxes.map((box) => [box.id, box]));
  const stems = new Map(all.map((box) => [box.id, stemOf(box, true).toLowerCase()]));
  const merges = new Map<string, Merge>();
  const headOf = (id: string): string => (merges.has(id) ? headOf(merges.get(id)!.head) : id);
  const join = (member: Box, head: Box, reason: string): void => {
    const [from, to] = [headOf(member.id), headOf(head.id)];
    if (from !== to && guesses.get(from)!.certainty !== "given")
      merges.set(from, { head: to, reason });
  };
  const linked = (a: Box, b: Box) =>
    links.some(({ from, to }) => (from === a.id && to === b.id) || (from === b.id && to === a.id));
  /** Returns the neighbors that requests come from. */
  const callersOf = ({ id }: Box): string[] =>
    links.flatMap(({ from, to, directed }) => {
      const other = to === id ? from : from === id && !directed ? to : null;
      if (other === null || roleOf(other) === "none") return [];
      const isOuter = tierOf(roleOf(other)) < tierOf(roleOf(id));
      return isOuter || (directed && !holdsData(roleOf(other))) ? other : [];
    });
  const areCopies = (a: Box, b: Box): boolean => {
    const role = roleOf(a.id);
    if (role !== roleOf(b.id) || stems.get(a.id) !== stems.get(b.id)) return false;
    if (regionOf(a) !== regionOf(b) && !isStore(role)) return false;
    if (linked(a, b)) return holdsData(role);
    const [ours, theirs] = [callersOf(a), callersOf(b)];
    const shared = ours.filter((one) => theirs.some((other) => headOf(one) === headOf(other)));
    // “Service A” and “Service B” are usually different services, unless a balancer spreads requests over them.
    if (/^(?:micro)?service$|^queue$|^topic$|^consumer group$/.test(stems.get(a.id)!))
      return shared.some((id) => roleOf(id) === "balancer");
    if (role === "worker" && /[A-Z]$/.test(a.title) && shared.some((id) => roleOf(id) === "log"))
      return false;
    return shared.length > 0 || ours.length === 0 || theirs.length === 0;
  };

  const canReplicate = (head: Box, member: Box, label: string): boolean => {
    const [ours, theirs] = [roleOf(head.id), roleOf(member.id)];
    if (!holdsData(ours) || ours === theirs) return holdsData(ours);
    // A box that only says “replica” is taken for a database, but it can be a copy of anything.
    const isPrimary = wordsIn(head.title).some((word) => PRIMARY.test(word));
    return theirs === "sql" && (isStore(ours) || isPrimary || REPLICATION.test(label));
  };

  const inward = boxes.toSorted((a, b) => tierOf(roleOf(a.id)) - tierOf(roleOf(b.id)));
  for (const [i, box] of inward.entries()) {
    const first = inward.slice(0, i).find((other) => areCopies(other, box));
    if (first && !isReplica(box))
      join(box, first, "The two have the same name, apart from any number.");
  }
  for (const { from, to, label } of links) {
    const [a, b] = [byId.get(from), byId.get(to)];
    if (!a || !b) continue;
    const [head, member] = isReplica(a) && !isReplica(b) ? [b, a] : [a, b];
    if (roleOf(from) === "users" && roleOf(to) === "users") {
      const isApp = (box: Box) => guesses.get(box.id)!.trait === "client";
      const [person, app] = isApp(a) && !isApp(b) ? [b, a] : [a, b];
      if (regionOf(a) === regionOf(b) || regionOf(app) === undefined)
        join(app, person, "People and the apps on their devices are one source of requests.");
    } else if (isReplica(member) && canReplicate(head, member, label.title))
      join(member, head, "It’s a replica, and a line connects it to its primary.");
    else if (
      holdsData(roleOf(from)) &&
      roleOf(from) === roleOf(to) &&
      REPLICATION.test(label.title)
    )
      join(member, head, "The arrow between them is replication.");
  }
  for (const box of boxes.filter((one) => isReplica(one) && holdsData(roleOf(one.id)))) {
    if (!isReplica(byId.get(headOf(box.id))!)) continue;
    const primary = primaryOf(
      box,
      boxes.filter((other) => !isReplica(other) && roleOf(other.id) === roleOf(box.id)),
    );
    if (primary) join(box, primary, "It’s a replica, and that’s the most likely primary.");
  }
  return new Map([...merges].map(([id, { reason }]) => [id, { head: headOf(id), reason }]));
}

/** Returns the candidate that is called a primary or shares the most words with a replica. */
function primaryOf(replica: Box, candidates: readonly Box[]): Box | undefined {
  const words = wordsIn(replica.title);
  const score = ({ title, group }: Box): number =>
    wordsIn(title).reduce(
      (sum, word) => sum + (PRIMARY.test(word) ? 1.5 : words.includes(word) ? 1 : 0),
      group === replica.group ? 0.5 : 0,
    );
  return candidates.toSorted((a, b) => score(b) - score(a))[0];
}
