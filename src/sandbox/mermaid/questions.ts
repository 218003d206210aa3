/** Words the guesses about boxes, groups, and arrows as questions for the review. */
import { KINDS } from "../design/kinds.ts";
import type { ArrowReading, Meaning } from "./arrows.ts";
import type { Box, Diagram } from "./diagram.ts";
import { shorten } from "./labels.ts";
import { PART_OF, type Parts } from "./parts.ts";
import type { Plan } from "./plan.ts";
import { CORRECTED, type Corrections, type Question } from "./review.ts";
import { isBroker, isService, isStore, type Role } from "./roles.ts";

const ROLES = [
  ...Object.entries(KINDS)
    .filter(([kind]) => kind !== "region")
    .map(([value, { label }]) => ({ value, label })),
  { value: "none", label: "Not a component" },
];

const GROUPS = [
  { value: "region", label: "Region" },
  { value: "group", label: "Only a grouping" },
];

export function questionsOf(
  diagram: Diagram,
  parts: Parts,
  arrows: readonly ArrowReading[],
  plan: Plan,
  corrections: Corrections,
): Question[] {
  const titles = titlesOf(diagram);
  const titleOf = (id: string) => titles.get(id)!;
  const components = plan.components.filter(({ boxes }) => boxes.length > 0);

  const boxes = diagram.boxes.map((box): Question => {
    const { id } = box;
    const { role, reason, certainty } = parts.guesses.get(id)!;
    const merge = parts.merges.get(id);
    const kind = components.find((component) => component.id === id)?.kind ?? role;
    const hosts = components.filter(
      (other) => other.id !== id && (other.id === merge?.head || areAlike(kind, other.kind)),
    );
    const conflict = shapeConflict(box, kind);
    const refined =
      kind === "worker"
        ? "It gets all of its work from a queue or a log."
        : "It doesn’t get all of its work from a queue or a log, so it runs as a service.";
    const why = kind === role ? reason : certainty === "unsure" ? refined : `${reason} ${refined}`;
    return {
      key: `box ${id}`,
      topic: "box",
      subject: titleOf(id),
      answer: merge ? PART_OF + merge.head : kind,
      choices: [
        ...ROLES,
        ...hosts.map((host) => ({
          value: PART_OF + host.id,
          label: `Part of ${titleOf(host.id)}`,
        })),
      ],
      reason: merge?.reason ?? (conflict ? `${why} That counts more than its shape.` : why),
      unsure: !merge && (conflict || (certainty === "unsure" && kind !== "worker")),
    };
  });

  const groups = diagram.groups.map((group): Question => {
    const key = `group ${group.id}`;
    const isRegion = parts.regions.includes(group);
    const reason = isRegion
      ? "It’s labeled like a region, so messages to other regions take longer."
      : "Its label doesn’t name a place, so it has no effect on the run.";
    return {
      key,
      topic: "group",
      subject: titleOf(group.id),
      answer: isRegion ? "region" : "group",
      choices: GROUPS,
      reason: corrections.has(key) ? CORRECTED : reason,
      unsure: false,
    };
  });

  const lines = arrows.map(({ link, from, to, meaning, possible, reason, unsure }): Question => {
    const nameOf = (id: string) =>
      shorten(components.find((one) => one.id === id)?.title ?? titleOf(id), 40);
    const wire = (start: string, end: string) =>
      `${nameOf(start)} ${isBroker(parts.guesses.get(start)!.role) ? "delivers to" : isBroker(parts.guesses.get(end)!.role) ? "publishes to" : "calls"} ${nameOf(end)}`;
    const labels: Record<Meaning, string> = {
      forward: wire(from, to),
      backward: wire(to, from),
      relay: `Callers of ${nameOf(from)} call ${nameOf(to)}`,
      worker: `An added worker calls ${nameOf(to)}`,
      none: from === to ? `Inside ${nameOf(from)}` : "Not a call",
    };
    const path = [link.from, ...link.through, link.to]
      .map(titleOf)
      .join(link.directed ? " → " : " — ");
    return {
      key: `arrow ${link.key}`,
      topic: "arrow",
      subject: link.label.title === "" ? path : `${path} (${shorten(link.label.title, 40)})`,
      answer: meaning,
      choices: possible.map((value) => ({ value, label: labels[value] })),
      reason,
      unsure,
    };
  });
  return [...boxes, ...groups, ...lines, ...plan.additions];
}

/** Returns what the review calls each box and group. Those with the same title also show their IDs. */
function titlesOf({ boxes, groups }: Diagram): Map<string, string> {
  const all = [...boxes, ...groups];
  return new Map(
    all.map(({ id, title }) => {
      const isShared = all.some((other) => other.id !== id && other.title === title);
      return [id, shorten(title, 60) + (isShared ? ` (${shorten(id, 24)})` : "")];
    }),
  );
}

function areAlike(a: Role, b: Role): boolean {
  return a === b || [isStore, isService, isBroker].some((family) => family(a) && family(b));
}

/** Returns whether a box that states its kind has the shape of another, as it may after a manual edit. */
function shapeConflict({ shape, settings }: Box, kind: Role): boolean {
  if (settings.get("kind") !== kind) return false;
  return shape === "cylinder" ? !isStore(kind) : shape === "pipe" && !isBroker(kind);
}
