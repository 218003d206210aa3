/** Turns arrows into links between boxes that are components, by resolving groups, junctions, and boxes that are left out. */
import type { Guess } from "./classify.ts";
import { DIAGRAM_LIMITS, DiagramError, groupsAround, type Arrow, type Diagram } from "./diagram.ts";
import { holdsData, isProxy, onlyAnswers, tierOf, type Role } from "./roles.ts";

export interface Link extends Arrow {
  /** Identifies the link in corrections. It doesn't change when other boxes are corrected. */
  readonly key: string;
  /** The IDs of the left-out boxes that it passes through. */
  readonly through: readonly string[];
}

export type Guesses = ReadonlyMap<string, Guess>;

/**
 * Returns the links of a diagram, in the order of its arrows. A link ends at a left-out box only if it leads nowhere.
 * @throws DiagramError if the arrows stand for too many links.
 */
export function linksOf(diagram: Diagram, guesses: Guesses): Link[] {
  const roleOf = (id: string) => guesses.get(id)!.role;
  const passes = (id: string) => roleOf(id) === "none" && guesses.get(id)!.trait !== "tool";
  const direct = diagram.arrows.flatMap((arrow, index) =>
    endsOf(diagram, guesses, arrow.from, "from").flatMap((from) =>
      endsOf(diagram, guesses, arrow.to, "to").map((to): Link => ({
        ...arrow,
        from,
        to,
        key: `${index} ${from} ${to}`,
        through: [],
      })),
    ),
  );
  checkCount(direct);
  const depths = depthsOf(direct, roleOf);
  const links = direct.map((link) =>
    !link.directed && (passes(link.from) || passes(link.to)) && pointsBack(link, depths, roleOf)
      ? { ...link, from: link.to, to: link.from }
      : link,
  );
  const used = new Set<Link>();
  const follow = (link: Link, path: readonly Link[], seen: Set<string>): Link[] => {
    if (!passes(link.to)) {
      if (link.to === link.from) return [];
      for (const step of path) used.add(step);
      return [link];
    }
    return links
      .filter(({ from }) => from === link.to)
      .flatMap((next) => {
        if (seen.has(next.to)) return [];
        seen.add(next.to);
        const longer: Link = {
          ...link,
          to: next.to,
          key: `${link.key} ${next.to}`,
          directed: link.directed || next.directed,
          label: next.label.title === "" ? link.label : next.label,
          through: [...link.through, link.to],
        };
        return follow(longer, [...path, next], seen);
      });
  };
  const bridged = links.map((link) => (passes(link.from) ? [] : follow(link, [link], new Set())));
  return checkCount(links.flatMap((link, i) => (used.has(link) ? bridged[i]! : link)));
}

/**
 * Returns each ID's distance from the users, or from the outermost boxes if there are no users. An ID that requests
 * can't reach is missing.
 */
export function depthsOf(
  links: readonly Pick<Arrow, "from" | "to" | "directed">[],
  roleOf: (id: string) => Role,
): ReadonlyMap<string, number> {
  const ids = [...new Set(links.flatMap(({ from, to }) => [from, to]))];
  const isCalled = (id: string) => links.some(({ to, directed }) => directed && to === id);
  const users = ids.filter((id) => roleOf(id) === "users");
  const outermost = ids
    .toSorted((a, b) => tierOf(roleOf(a)) - tierOf(roleOf(b)) || +isCalled(a) - +isCalled(b))
    .slice(0, 1);
  const depths = new Map((users.length > 0 ? users : outermost).map((id) => [id, 0]));
  for (const [id, depth] of depths)
    for (const { from, to, directed } of onlyAnswers(roleOf(id)) ? [] : links) {
      const next = from === id ? to : to === id && !directed ? from : undefined;
      if (next !== undefined && !depths.has(next)) depths.set(next, depth + 1);
    }
  return depths;
}

/** Returns whether a line without a direction should run from `to` to `from`, which is then away from the users. */
export function pointsBack(
  { from, to }: Pick<Arrow, "from" | "to">,
  depths: ReadonlyMap<string, number>,
  roleOf: (id: string) => Role,
): boolean {
  if (onlyAnswers(roleOf(from)) !== onlyAnswers(roleOf(to))) return onlyAnswers(roleOf(from));
  const [start, end] = [depths.get(from), depths.get(to)];
  return start === undefined || end === undefined || start === end
    ? tierOf(roleOf(from)) > tierOf(roleOf(to))
    : start > end;
}

/** Returns the boxes that one end of an arrow stands for. An arrow enters a group at its front and leaves at its back. */
function endsOf(diagram: Diagram, guesses: Guesses, id: string, end: "from" | "to"): string[] {
  if (guesses.has(id)) return [id];
  const inside = diagram.boxes
    .filter((box) => groupsAround(diagram, box).some((group) => group.id === id))
    .map((box) => box.id);
  const roleOf = (box: string) => guesses.get(box)!.role;
  const narrow = (boxes: string[], keep: (box: string) => boolean) =>
    boxes.some(keep) ? boxes.filter(keep) : boxes;
  const inner = diagram.arrows.filter(
    ({ from, to }) => inside.includes(from) && inside.includes(to),
  );
  const useful = narrow(inside, (box) => guesses.get(box)!.trait !== "tool");
  const callers = narrow(useful, (box) => !holdsData(roleOf(box)));
  if (end === "from")
    return narrow(callers, (box) => !isProxy(roleOf(box)) && roleOf(box) !== "none");
  const uncalled = narrow(callers, (box) => !inner.some(({ to }) => to === box));
  return narrow(uncalled, (box) => roleOf(box) !== "worker");
}

function checkCount(links: Link[]): Link[] {
  if (links.length <= DIAGRAM_LIMITS.arrows) return links;
  throw new DiagramError(
    `The arrows connect more than ${DIAGRAM_LIMITS.arrows} pairs of boxes, which is the limit.`,
    links[DIAGRAM_LIMITS.arrows]!.line,
  );
}
