/** Reduces a run to what a design's picture shows, and translates the picture's gestures back to the whole run. */
import {
  componentNamed,
  componentOfNode,
  nodesOf,
  settingsOf,
  sizeOf,
  type Design,
} from "../../../sandbox/design/design.ts";
import { isService } from "../../../sandbox/design/kinds.ts";
import type { NodeFrame, Status } from "../../../worker/messages/frame.ts";
import type { Scene } from "../scene.ts";
import { linkBetween } from "./parts.ts";
import type { Picture } from "./picture.ts";

/** Returns the frames of the nodes to draw. That leaves out removed nodes, helpers, and instances that aren't started. */
export function shownNodes(
  design: Design,
  nodes: Scene["nodes"],
  status: Status,
  turned: boolean,
): Map<string, NodeFrame> {
  const shown = new Map<string, NodeFrame>();
  for (const component of design.components) {
    const ids = nodesOf(component);
    const { kind, name } = component;
    for (const [i, id] of ids.entries()) {
      const frame = nodes.get(id);
      if (!frame || (frame.stateName === "stopped" && i >= sizeOf(component))) continue;
      const { view } = frame;
      const hitRate = ids.length === 1 ? status.recent.components[name]?.hitRate : null;
      const waiting = view.queue?.length ?? 0;
      let changes: Partial<NodeFrame["view"]> | null = null;
      if (frame.status === "crashed") {
        const size = isService(kind) && Math.min(32, settingsOf(component, "service").threads);
        changes = { caption: "crashed", ...(size && { threads: [{ size, busy: [] }] }) };
      } else if (turned && waiting > 0 && view.severity === undefined)
        changes = { caption: `${waiting} waiting`, severity: view.overloaded ? "bad" : "plain" };
      else if ((kind === "cache" || kind === "cdn") && typeof hitRate === "number")
        changes = { caption: `${Math.round(hitRate * 100)}% hits` };
      shown.set(id, changes ? withView(frame, changes) : frame);
    }
  }
  return shown;
}

const copies = new WeakMap<NodeFrame, NodeFrame>();

/** Returns the same copy for the same frame and caption, because the canvas redraws whatever changes identity. */
function withView(frame: NodeFrame, changes: Partial<NodeFrame["view"]>): NodeFrame {
  if (!copies.has(frame) || copies.get(frame)!.view.caption !== changes.caption)
    copies.set(frame, { ...frame, view: { ...frame.view, ...changes } });
  return copies.get(frame)!;
}

/**
 * Completes a script line that a gesture produced. An action on a link to a rack applies to all of its pairs, and each
 * hidden node joins its component's side of a partition.
 *
 * @param all - The IDs of all of the run's nodes.
 */
export function completeLine(line: string, picture: Picture, all: readonly string[]): string {
  const [verb = "", ...words] = line.split(" ");
  if (words.includes("|")) {
    const sides = words
      .join(" ")
      .split(" | ")
      .map((side) => side.split(" "));
    for (const id of all.filter((other) => !words.includes(other))) {
      const component = componentNamed(picture.design, componentOfNode(id));
      const members = component ? nodesOf(component) : [];
      // The operator runs beside the first replica, and the other hidden nodes go with the first instance.
      const beside = members[id.endsWith(".operator") ? 1 : 0];
      sides.find((side) => beside !== undefined && side.includes(beside))?.push(id);
    }
    return `${verb} ${sides.map((side) => side.join(" ")).join(" | ")}`;
  }
  const [, from, joint, to] = /^\w+ ([\w.]+)([->])([\w.]+)$/.exec(line) ?? [];
  const pairs = from && to ? linkBetween(picture, from, to)?.pairs : undefined;
  if (!pairs) return line;
  const isForward = pairs.some(({ a }) => a === from);
  return pairs.map(({ a, b }) => `${verb} ${(isForward ? [a, b] : [b, a]).join(joint)}`).join("; ");
}
