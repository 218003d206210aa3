/** Implements Build mode's gestures: selecting, moving, wiring, and deleting, by pointer and by keyboard. */
import { componentNamed, labelOf } from "../../../sandbox/design/design.ts";
import { applyEdit } from "../../../sandbox/design/edit.ts";
import type { ExtensionHost } from "../extension.ts";
import { centerOf, distance, distanceToBox, grow, type Box, type Point } from "../geometry.ts";
import { ARROWS } from "../handles.ts";
import { sameTarget } from "../hits.ts";
import type { Tools } from "../interactions.ts";
import type { Pen } from "../kit/pen.ts";
import { drawArrowhead } from "../links.ts";
import type { Target } from "../scene.ts";
import { toPlace } from "./arranger.ts";
import { nearestFree } from "./packing.ts";
import {
  canCall,
  drawHalo,
  drawPorts,
  partOf,
  portAt,
  portsOf,
  targetAt,
  type Part,
} from "./parts.ts";
import { outlineOf, type Picture, type Shift } from "./picture.ts";

/** What the editor asks the page to do. Each promise resolves to whether the edit was accepted. */
export interface DesignHandlers {
  select(part: Part | null): void;
  edit(lines: readonly string[]): Promise<boolean>;
  remove(part: Part): Promise<boolean>;
}

/** What the editor needs from the design's drawing. */
export interface EditorHost {
  readonly canvas: ExtensionHost;
  readonly picture: Picture;
  readonly selected: Part | null;
}

/** How far an arrow key moves a component, in px. */
const STEP = 20;
/** Arrow key presses that are less than this many wall ms apart make one edit, so that one Undo takes them back. */
const KEY_PAUSE = 500;

export class Editor implements Tools {
  /** The move in progress. It lasts until the design has the new place. */
  shift: Shift | null = null;
  /** The move whose edit is on its way to the worker. */
  private sent: Shift | null = null;
  private grabbed: { readonly name: string; readonly at: Point } | null = null;
  /** The wire being drawn. `to` is the pointer, if it's on the canvas. */
  private wiring: {
    readonly name: string;
    readonly from: Point;
    readonly targets: readonly string[];
    to: Point | null;
    isDragged: boolean;
  } | null = null;
  private pointed: Part | null = null;
  private keysDue: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly host: EditorHost,
    private readonly handlers: DesignHandlers,
  ) {}

  /** Abandons the gesture in progress. Returns whether there was one. */
  cancel(): boolean {
    const wasBusy = this.wiring !== null || this.shift !== null;
    clearTimeout(this.keysDue);
    this.keysDue = undefined;
    this.wiring = this.grabbed = this.shift = null;
    if (wasBusy) {
      this.host.canvas.hint("");
      this.host.canvas.refresh();
    }
    return wasBusy;
  }

  clickTarget(at: Point, touch: boolean): Target | null {
    const port = portAt(this.host.picture, at, touch);
    return port ? { type: "node", id: port.name } : targetAt(this.host.picture, at, touch);
  }

  hover(target: Target | null, at: Point | null): void {
    const part = partOf(this.host.picture, target);
    if (this.wiring) this.wiring.to = at;
    else if (JSON.stringify(part) === JSON.stringify(this.pointed)) return;
    this.pointed = part;
    this.host.canvas.redraw();
  }

  draws(): boolean {
    return false;
  }

  click(at: Point, touch: boolean): void {
    const { picture } = this.host;
    const port = this.wiring ? undefined : portAt(picture, at, touch);
    if (port) this.startWire(port.name, port);
    else this.activate(targetAt(picture, at, touch));
  }

  activate(target: Target | null): void {
    const part = partOf(this.host.picture, target);
    if (this.wiring) return this.finishWire(part);
    this.commitKeys();
    this.handlers.select(part);
  }

  menu(at: Point, touch: boolean, client: Point): boolean {
    const target = targetAt(this.host.picture, at, touch);
    if (target) this.host.canvas.handlers.menu(target, client);
    return target !== null;
  }

  startDrag(at: Point, touch: boolean): boolean {
    const { picture } = this.host;
    if (this.wiring) return false;
    this.commitKeys();
    const port = portAt(picture, at, touch);
    const target = targetAt(picture, at, touch);
    const part = target?.type === "node" ? partOf(picture, target) : null;
    if (port) this.wiring = { ...this.wireFrom(port.name, port), isDragged: true };
    else if (part?.type === "component" && !this.shift) this.grabbed = { name: part.name, at };
    return this.wiring !== null || this.grabbed !== null;
  }

  drag(at: Point): void {
    const { grabbed, wiring } = this;
    if (grabbed) this.moveBy(grabbed.name, { x: at.x - grabbed.at.x, y: at.y - grabbed.at.y });
    else if (wiring) this.hover(targetAt(this.host.picture, at, true), at);
  }

  release(at: Point | null): void {
    const { picture, canvas } = this.host;
    if (at === null) {
      if (this.grabbed || this.wiring?.isDragged) this.cancel();
    } else if (this.grabbed) void this.drop();
    else if (this.wiring) this.finishWire(partOf(picture, this.bodyAt(at)));
    this.pointed = null;
    canvas.redraw();
  }

  private bodyAt(at: Point): Target | null {
    return targetAt({ ...this.host.picture, links: [], regions: [] }, at, true);
  }

  key(target: Target, event: KeyboardEvent): boolean {
    const { picture, selected, canvas } = this.host;
    const part = partOf(picture, target);
    const heading = ARROWS[event.key];
    if (!part) return false;
    if (this.wiring && heading) this.offerNext(part, heading.x + heading.y);
    else if (event.key === "Delete" || event.key === "Backspace") {
      // After a click, the focus isn't visible, so the page deletes the selected part instead.
      if (!sameTarget(canvas.scene?.pointed ?? null, target)) return false;
      // The focus moves to another button, which a held key would delete too.
      if (!event.repeat) void this.handlers.remove(part);
    } else if (part.type !== "component") return false;
    else if (event.key.toLowerCase() === "w") this.startWire(part.name);
    else if (heading && selected?.type === "component" && selected.name === part.name) {
      const { x, y } = this.shift?.name === part.name ? this.shift : { x: 0, y: 0 };
      this.moveBy(part.name, { x: x + heading.x * STEP, y: y + heading.y * STEP });
      clearTimeout(this.keysDue);
      this.keysDue = setTimeout(() => this.commitKeys(), KEY_PAUSE);
    } else return false;
    canvas.redraw();
    return true;
  }

  // Wiring

  /** Starts a wire whose target the user picks next, with a click, a tap, or the arrow keys and Enter. */
  startWire(name: string, port?: Point): void {
    const { picture, canvas } = this.host;
    const component = componentNamed(picture.design, name);
    const from = port ?? portsOf(picture).find((one) => one.name === name);
    if (!component) return;
    const label = labelOf(component);
    if (!from || !canCall(component.kind))
      return canvas.hint(`${label} doesn’t call anything. Start the wire at the caller.`);
    const wiring = this.wireFrom(name, from);
    if (wiring.targets.length === 0)
      return canvas.hint(`There’s nothing else that ${label} can call. Add a component first.`);
    this.commitKeys();
    this.wiring = wiring;
    if (!port) this.focus(wiring.targets[0]!);
    canvas.hint(
      port
        ? `Pick what ${label} calls.`
        : `Pick what ${label} calls. Arrow keys choose, Enter connects, and Escape cancels.`,
    );
    canvas.redraw();
  }

  private wireFrom(name: string, from: Point) {
    const { design, figures } = this.host.picture;
    const isValid = (to: string): boolean => {
      try {
        applyEdit(design, `wire ${name} ${to}`);
        return true;
      } catch {
        return false;
      }
    };
    const names = figures.toSorted((a, b) => distance(a.at, from) - distance(b.at, from));
    const targets = [...new Set(names.map(({ component }) => component.name))].filter(isValid);
    return { name, from, targets, to: null, isDragged: false };
  }

  private offerNext(here: Part, by: number): void {
    const { targets } = this.wiring!;
    const index = here.type === "component" ? targets.indexOf(here.name) : -1;
    this.focus(targets.at((index + by) % targets.length)!);
  }

  private focus(name: string): void {
    const { picture, canvas } = this.host;
    const id = picture.figures.find(({ component }) => component.name === name)?.ends[0]?.ids[0];
    canvas.root.querySelector<HTMLElement>(`[data-node="${id}"]`)?.focus({ preventScroll: true });
    this.pointed = { type: "component", name };
    this.wiring!.to = null;
  }

  /** Ends the wire at a part. An invalid target is still sent to the page, which explains why it's invalid. */
  private finishWire(part: Part | null): void {
    const { name, isDragged } = this.wiring!;
    const { canvas } = this.host;
    this.cancel();
    if (part?.type !== "component" || part.name === name)
      return canvas.hint(isDragged ? "To make a wire, drop it on a component." : "");
    const text = `Wired ${this.labelOf(name)} to ${this.labelOf(part.name)}.`;
    void this.handlers
      .edit([`wire ${name} ${part.name}`])
      .then((done) => done && canvas.hint(text));
  }

  // Moving

  private moveBy(name: string, { x, y }: Point): void {
    const { blocks, area } = this.host.picture.arrangement;
    const within = (value: number, axis: "x" | "y", size: "width" | "height"): number => {
      const own = blocks.filter(({ component, region }) => [component.name, region].includes(name));
      const starts = own.map(({ at, extent }) => at[axis] + extent[axis]);
      const ends = own.map(({ extent }, i) => starts[i]! + extent[size]);
      const most = area[axis] + area[size] - Math.max(...ends);
      return Math.max(area[axis] - Math.min(...starts), Math.min(most, value));
    };
    const { design, arrangement } = this.host.picture;
    // A component that's in several regions stays in all of them.
    const isSpread = (componentNamed(design, name)?.regions.length ?? 0) > 1;
    this.shift = {
      name,
      x: isSpread && arrangement.turned ? 0 : within(x, "x", "width"),
      y: isSpread && !arrangement.turned ? 0 : within(y, "y", "height"),
    };
    this.host.canvas.refresh();
  }

  private commitKeys(): void {
    if (this.keysDue === undefined) return;
    clearTimeout(this.keysDue);
    this.keysDue = undefined;
    void this.drop();
  }

  /** Returns the region that the component being moved would end up in. It's undefined if that can't change. */
  private regionBelow(): string | null | undefined {
    const { figures, regions } = this.host.picture;
    const figure = figures.find(({ component }) => component.name === this.shift?.name);
    if (!figure || figure.component.regions.length > 1) return undefined;
    const center = centerOf(outlineOf(figure));
    // A region reaches a little past its outline, so that dropping a component on the edge enlarges the region.
    const reaches = ({ box }: (typeof regions)[number], margin: number): boolean =>
      distanceToBox(center, box) <= margin;
    const found = regions.find((one) => reaches(one, 0)) ?? regions.find((one) => reaches(one, 28));
    return found?.component.name ?? null;
  }

  private async drop(): Promise<void> {
    const { shift } = this;
    const { picture, canvas } = this.host;
    this.grabbed = null;
    if (!shift) return;
    const { arrangement, figures, regions } = picture;
    const { name } = shift;
    const placeLine = (one: string, at: Point): string => {
      const { x, y } = toPlace(arrangement, at);
      return `place ${one} ${x} ${y}`;
    };
    const region = this.regionBelow();
    const own = figures.find(({ component }) => component.name === name);
    const lines: string[] = [];
    let text = `Moved ${this.labelOf(name)}.`;
    if (own) {
      const taken: Box[] = [
        ...figures.filter(({ component }) => component.name !== name).map(({ extent }) => extent),
        ...regions
          .filter(({ component }) => region === null && component.name !== own.region)
          .map(({ box }) => box),
      ].map((box) => grow(box, 1));
      const free = nearestFree(own.extent, taken, arrangement.area) ?? own.extent;
      const { at, extent } = own;
      lines.push(placeLine(name, { x: at.x + free.x - extent.x, y: at.y + free.y - extent.y }));
      if (region !== undefined && region !== own.region) {
        lines.push(`set ${name}.region ${region ?? "none"}`);
        const where = `${region === null ? "out of" : "into"} ${this.labelOf(region ?? own.region!)}`;
        text = `Moved ${this.labelOf(name)} ${where}.`;
      }
    } else {
      const members = figures.filter((figure) => figure.region === name);
      const box = regions.find(({ component }) => component.name === name)?.box;
      if (box && members.length === 0) lines.push(placeLine(name, centerOf(box)));
      for (const { component, at } of members) lines.push(placeLine(component.name, at));
    }
    this.sent = shift;
    if (lines.length > 0 && (await this.handlers.edit(lines))) return canvas.hint(text);
    this.sent = null;
    this.cancel();
  }

  /** Ends a move as soon as the design has changed, so that no frame shows the component moved twice. */
  designChanged(): void {
    const { shift, sent } = this;
    this.sent = null;
    if (!sent || shift?.name !== sent.name) return;
    // The user may have pressed another arrow key in the meantime.
    this.shift = shift === sent ? null : { ...shift, x: shift.x - sent.x, y: shift.y - sent.y };
  }

  private labelOf(name: string): string {
    const component = componentNamed(this.host.picture.design, name);
    return component ? labelOf(component) : name;
  }

  /** Draws the selection, the handles, and the gesture in progress. */
  draw(pen: Pen, occupied: readonly Box[]): void {
    const { picture, selected } = this.host;
    const { wiring, pointed } = this;
    const halo = (name: string, look: "selected" | "offered"): void =>
      drawHalo(pen, picture, { type: "component", name }, look, occupied);
    const nameOf = (part: Part | null) => (part?.type === "component" ? [part.name] : []);
    if (!wiring) {
      if (pointed) drawHalo(pen, picture, pointed, "pointed", occupied);
      if (selected) drawHalo(pen, picture, selected, "selected", occupied);
      const region = this.regionBelow();
      if (region) halo(region, "offered");
      return drawPorts(pen, picture, [...nameOf(selected), ...nameOf(pointed)]);
    }
    const [chosen] = nameOf(pointed).filter((name) => wiring.targets.includes(name));
    for (const name of wiring.targets) halo(name, name === chosen ? "selected" : "offered");
    const target = picture.figures.find(({ component }) => component.name === chosen);
    const box = target && outlineOf(target);
    const { from } = wiring;
    const to = wiring.to ?? (box && { x: box.x - 5, y: centerOf(box).y });
    if (to && distance(from, to) > 1) {
      pen.ctx.beginPath();
      pen.ctx.moveTo(from.x, from.y);
      pen.ctx.lineTo(to.x, to.y);
      pen.paint({ stroke: pen.palette.act, width: 2.5, dash: chosen ? undefined : [6, 5] });
      const length = distance(from, to);
      const heading = { x: (to.x - from.x) / length, y: (to.y - from.y) / length };
      drawArrowhead(pen.ctx, to, heading, 12, pen.palette.act, true);
    }
    drawPorts(pen, picture, [wiring.name]);
  }
}
