/** Points out what's wrong with a component: it's the bottleneck, it lost writes, or it has a loose end. */
import { labelOf, type Design } from "../../../sandbox/design/design.ts";
import { isBroker } from "../../../sandbox/design/kinds.ts";
import { warningsOf } from "../../../sandbox/design/warnings.ts";
import type { Status } from "../../../worker/messages/frame.ts";
import { centerOf, distance, exitPoint, grow, union, type Box } from "../geometry.ts";
import { LINE_HEIGHT } from "../kit/anatomy.ts";
import type { Pen } from "../kit/pen.ts";
import type { Scene } from "../scene.ts";
import { nearestFree, REGION_PADDING } from "./packing.ts";
import { outlineOf, type Picture } from "./picture.ts";

export interface Note {
  readonly component: string;
  readonly severity: "bad" | "warning" | "plain";
  readonly title: string;
  /** The second line, which is left out if there's no room for it. */
  readonly detail?: string;
  /** The whole sentence, for the tooltip and for screen readers. */
  readonly description: string;
  /** Whether the component gets an outline. */
  readonly isOutlined?: true;
}

/** How far a note can be from its component, in px. */
const REACH = 70;

/** Returns the notes, most important first. */
export function notesOf(design: Design, status: Status, nodes: Scene["nodes"]): Note[] {
  const warnings = new Map(warningsOf(design).map(({ component, text }) => [component, text]));
  const notes = design.components.flatMap((one) => {
    const { name: component, kind } = one;
    const label = labelOf(one);
    const own: Note[] = [];
    const lost = status.lostWrites[component] ?? 0;
    if (lost > 0) {
      const noun = `${isBroker(kind) ? "message" : "write"}${lost === 1 ? "" : "s"}`;
      const count = lost.toLocaleString("en-US");
      own.push({
        component,
        severity: "bad",
        title: `${count} ${noun} lost`,
        detail: `after ${lost === 1 ? "it was" : "they were"} confirmed`,
        description: `${label} lost ${count} confirmed ${noun}.`,
      });
    }
    if (status.bottleneck === component) {
      const description = `${label} is the bottleneck.`;
      own.push({
        component,
        severity: "warning",
        title: "Bottleneck",
        description,
        isOutlined: true,
      });
    }
    // These helpers have no body, so a note is the only sign that one has failed.
    for (const [helper, title] of HELPERS)
      if ((nodes.get(`${component}.${helper}`)?.status ?? "up") !== "up") {
        const description = `The ${helper} of ${label} isn’t running.`;
        own.push({ component, severity: "warning", title, description });
      }
    const warning = warnings.get(component);
    if (warning !== undefined) {
      const [clause = ""] = warning.split(",");
      const title = clause.charAt(0).toUpperCase() + clause.slice(1);
      own.push({ component, severity: "plain", title, description: `${label} ${warning}` });
    }
    return own;
  });
  const order = ["bad", "warning", "plain"];
  return notes.sort((a, b) => order.indexOf(a.severity) - order.indexOf(b.severity));
}

const HELPERS = [
  ["operator", "Failover is down"],
  ["scaler", "Autoscaling is down"],
] as const;

/** Draws each note in the free space nearest to its component. Returns the notes that didn't fit anywhere. */
export function drawNotes(pen: Pen, notes: readonly Note[], picture: Picture): Note[] {
  const { figures, regions, layout, arrangement } = picture;
  const { scale } = layout;
  const taken: Box[] = [
    ...figures.map(({ extent }) => extent),
    ...regions.map(({ box }) => ({ ...box, height: (REGION_PADDING.label + 6) * scale })),
  ];
  return notes.filter((note) => {
    const own = figures.filter(({ component }) => component.name === note.component);
    const figure = own.at(-1);
    if (!figure) return false;
    const color = note.severity === "bad" ? pen.palette.broken : pen.palette.warning;
    if (note.isOutlined)
      for (const one of own)
        pen.rect(grow(outlineOf(one), 7 * scale), 16 * scale, { stroke: color, dash: [7, 5] });
    const body = outlineOf(figure);
    for (const lines of note.detail ? [[note.title, note.detail], [note.title]] : [[note.title]]) {
      const width = Math.max(...lines.map((line) => pen.measure(line))) + 22;
      const height = lines.length * LINE_HEIGHT + 8;
      const size = { width: (width + 6) * scale, height: (height + 6) * scale };
      const box = spotBeside(figure.extent, body, size, taken, arrangement.area);
      if (!box) continue;
      taken.push(box);
      const center = centerOf(box);
      const [from, to] = [
        exitPoint(grow(box, -3), center, centerOf(body)),
        exitPoint(grow(union([body, figure.extent]), -4), centerOf(body), center),
      ];
      pen.path(`M${from.x} ${from.y} L${to.x} ${to.y}`, { stroke: color, width: 1.5 });
      pen.at(center, scale, () => {
        const isPlain = note.severity === "plain";
        pen.rect({ x: -width / 2, y: -height / 2, width, height }, 9, {
          fill: pen.tint(color, isPlain ? 0.06 : 0.14),
          stroke: color,
          width: isPlain ? 1.2 : 2,
        });
        lines.forEach((line, i) =>
          pen.text(line, 0, (i - (lines.length - 1) / 2) * LINE_HEIGHT, {
            color: i === 0 && note.severity === "bad" ? color : pen.palette.ink,
            weight: i === 0 && !isPlain ? 700 : 500,
          }),
        );
      });
      pen.plates.push(box);
      pen.sign(box, note.description);
      return false;
    }
    return true;
  });
}

/** Returns a free box below a block, or else above it or beside it. Returns null if there is none nearby. */
function spotBeside(
  extent: Box,
  body: Box,
  { width, height }: Pick<Box, "width" | "height">,
  taken: readonly Box[],
  area: Box,
): Box | null {
  const middle = centerOf(body);
  const [x, y] = [middle.x - width / 2, middle.y - height / 2];
  const spots = [
    { x, y: extent.y + extent.height + 4 },
    { x, y: extent.y - height - 1 },
    { x: extent.x + extent.width + 4, y },
    { x: extent.x - width - 4, y },
  ].flatMap((corner, i) => {
    const box = nearestFree({ ...corner, width, height }, taken, area);
    return box && distance(box, corner) <= REACH
      ? { box, cost: distance(box, corner) + 6 * i }
      : [];
  });
  return spots.sort((a, b) => a.cost - b.cost)[0]?.box ?? null;
}

/** Marks a component whose note didn't fit. The mark covers a body's edge, so it belongs in the top layer. */
export function drawNoteMark(pen: Pen, note: Note, { figures, layout }: Picture): void {
  const box = figures.find(({ component }) => component.name === note.component)?.ends[0]?.box;
  if (!box) return;
  const { broken, warning, surface, paper } = pen.palette;
  pen.at({ x: box.x - 3, y: box.y + box.height - 4 }, layout.scale, () => {
    pen.disc(0, 0, 9, { fill: note.severity === "bad" ? broken : warning, stroke: paper });
    pen.path("M0 -4.5 L0 0.5 M0 4.2 L0 4.3", { stroke: surface, width: 2.4 });
  });
}
