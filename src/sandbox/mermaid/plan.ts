/** Lists the components and wires of an import, and adds what a diagram needs in order to run. */
import { wiringProblem } from "../design/wires.ts";
import type { ArrowReading, Pair } from "./arrows.ts";
import type { Box, Diagram } from "./diagram.ts";
import type { Link } from "./links.ts";
import { stemOf } from "./merge.ts";
import type { Parts } from "./parts.ts";
import type { Corrections, Question } from "./review.ts";
import { isBroker, isProxy, isService, tierOf, type Role } from "./roles.ts";

export interface PlannedComponent {
  /** The ID of its first box. An added component has an ID with a space, which no box can have. */
  readonly id: string;
  readonly kind: Exclude<Role, "none">;
  readonly title: string;
  /** The boxes that it stands for, starting with the first. An added component has none. */
  readonly boxes: readonly Box[];
  /** Whether its box states its kind, as in an exported diagram. It's then imported exactly as written. */
  readonly stated: boolean;
}

export interface PlannedWire extends Pair {
  readonly links: readonly Link[];
}

export interface Plan {
  readonly components: readonly PlannedComponent[];
  readonly wires: readonly PlannedWire[];
  readonly additions: readonly Question[];
}

const ADD_OR_NOT = [
  { value: "add", label: "Add" },
  { value: "skip", label: "Don’t add" },
];

export function planOf(
  diagram: Diagram,
  parts: Parts,
  arrows: readonly ArrowReading[],
  corrections: Corrections,
): Plan {
  const components = componentsOf(diagram, parts, arrows);
  const wires: PlannedWire[] = [];
  const additions: Question[] = [];
  const find = (id: string) => components.find((component) => component.id === id)!;
  const connect = (from: string, to: string, links: readonly Link[] = []): void => {
    const i = wires.findIndex((wire) => wire.from === from && wire.to === to);
    if (i < 0) wires.push({ from, to, links });
    else wires[i] = { from, to, links: [...wires[i]!.links, ...links] };
  };
  const add = (id: string, kind: PlannedComponent["kind"], title: string): string => {
    if (!components.some((component) => component.id === id))
      components.push({ id, kind, title, boxes: [], stated: false });
    return id;
  };
  const offer = (id: string, subject: string, reason: string): boolean => {
    const key = `addition ${id}`;
    const answer = corrections.get(key) === "skip" ? "skip" : "add";
    additions.push({
      key,
      topic: "addition",
      subject,
      answer,
      choices: ADD_OR_NOT,
      reason,
      unsure: false,
    });
    return answer === "add";
  };
  const calleesOf = (id: string) =>
    wires.filter(({ from, to }) => from === id && find(to).kind !== "registry").map(({ to }) => to);
  const callersOf = (id: string) => wires.filter(({ to }) => to === id).map(({ from }) => from);

  for (const { meaning, pairs, link } of arrows)
    for (const { from, to } of pairs)
      if (meaning === "worker") {
        const worker = add(`added worker ${from} ${to}`, "worker", `${find(to).title} writer`);
        connect(from, worker, [link]);
        connect(worker, to);
      } else connect(from, to, [link]);

  const guessed = components.filter(({ stated, boxes }) => !stated && boxes.length > 0);
  /** Returns whether a component is only drawn as the destination of data, as a report or a backup is. */
  const onlyReads = (id: string) =>
    arrows.every(({ from }) => from !== id) &&
    arrows.some(({ to, link }) => to === id && link.directed);
  const users = components.filter(({ kind }) => kind === "users");
  const uncalled = guessed.filter(
    ({ id, kind }) =>
      callersOf(id).length === 0 && kind !== "registry" && wiringProblem("users", kind) === null,
  );
  const entrances = uncalled
    .filter(
      ({ id, kind }) =>
        !isBroker(kind) && calleesOf(id).length > 0 && (users.length === 0 || !onlyReads(id)),
    )
    .map(({ id }) => id);
  const anyEntrance = [
    ...users.flatMap(({ id }) => calleesOf(id)),
    ...uncalled.toSorted((a, b) => tierOf(a.kind) - tierOf(b.kind)).map(({ id }) => id),
  ].slice(0, 1);
  const fronts = entrances.length > 0 ? entrances : anyEntrance;
  const titles = fronts.map((id) => find(id).title).join(", ");
  const idle = users.filter(({ id, stated }) => !stated && calleesOf(id).length === 0);
  for (const { id, title } of fronts.length > 0 ? idle : [])
    if (
      offer(
        id,
        `${title} → ${titles}`,
        "These users aren’t connected to anything, so all of their requests would fail.",
      )
    )
      for (const front of fronts) connect(id, front);
  const need =
    users.length === 0
      ? "The diagram has no users, and without them there would be no requests."
      : "Nothing in the diagram sends requests here.";
  if (
    fronts.length > 0 &&
    (users.length === 0 || (idle.length === 0 && entrances.length > 0)) &&
    offer("added users", `Users → ${titles}`, need)
  )
    for (const front of fronts)
      connect(add("added users", "users", users.length === 0 ? "Users" : "Other users"), front);

  for (const { id, kind, title } of guessed) {
    if (calleesOf(id).length > 0 || (callersOf(id).length === 0 && kind !== "users")) continue;
    if (
      isBroker(kind) &&
      offer(id, `A worker behind ${title}`, "Without a consumer, its messages would pile up.")
    )
      connect(id, add(`added worker ${id}`, "worker", `${title} worker`));
    if (
      (isProxy(kind) || (kind === "users" && fronts.length === 0)) &&
      offer(
        id,
        `A service behind ${title}`,
        "With nothing behind it, all of its requests would fail.",
      )
    )
      connect(
        id,
        add(`added service ${id}`, "service", kind === "users" ? "Service" : `${title} origin`),
      );
  }
  return { components, wires, additions };
}

function componentsOf(
  { boxes }: Diagram,
  { guesses, merges }: Parts,
  arrows: readonly ArrowReading[],
): PlannedComponent[] {
  const pairs = arrows
    .filter(({ meaning }) => meaning !== "worker")
    .flatMap((arrow) => arrow.pairs);
  return boxes.flatMap((box) => {
    const { id } = box;
    const { role, certainty } = guesses.get(id)!;
    if (role === "none" || merges.has(id)) return [];
    const members = boxes.filter((other) => merges.get(other.id)?.head === id);
    const sources = pairs.filter(({ to }) => to === id).map(({ from }) => guesses.get(from)!.role);
    const isFedByBrokers = sources.length > 0 && sources.every(isBroker);
    const kind =
      isService(role) && certainty !== "given" ? (isFedByBrokers ? "worker" : "service") : role;
    const stated = box.settings.has("kind");
    const isCopy = members.some((other) => stemOf(other, true) === stemOf(box, true));
    return {
      id,
      kind,
      title: stated ? box.title : stemOf(box, isCopy),
      boxes: [box, ...members],
      stated,
    };
  });
}
