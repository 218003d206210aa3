/** The hover tooltip: it says what a click will do, and has a button that opens the inspector instead. */
import { distance, type Point } from "./geometry.ts";
import { sameTarget } from "./hits.ts";
import type { Target } from "./scene.ts";
import styles from "./canvas.module.css";

/**
 * The tooltip's placement: `gap` pixels from the point `at`, along the unit vector `direction`. Coordinates are in
 * pixels, relative to the canvas's root element.
 */
export interface Anchor {
  readonly at: Point;
  readonly gap: number;
  readonly direction: Point;
}

/**
 * How long the pointer must rest before the tooltip changes, in milliseconds. The delay lets the user reach the
 * tooltip's button without the tooltip moving away.
 */
const REST = 180;
/** Once the pointer has left the hovered item, moving this many pixels away from the tooltip hides it immediately. */
const MAX_DISTANCE = 60;
const MARGIN = 6;

export class Tooltip {
  readonly element = document.createElement("div");
  readonly #text = document.createElement("span");
  #target: Target | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /**
   * @param describe returns what a click on a target does, or null for no tooltip.
   * @param inspect opens the inspector, if there is one.
   */
  constructor(
    private readonly describe: (target: Target) => string | null,
    inspect: ((target: Target) => void) | undefined,
  ) {
    const { element } = this;
    const button = document.createElement("button");
    button.type = "button";
    // Leave the button out of the Tab order, because keyboard users have “Inspect” in the context menu.
    button.tabIndex = -1;
    button.textContent = "Inspect";
    button.addEventListener("click", () => {
      if (this.#target) inspect?.(this.#target);
      this.hide();
    });
    // The canvas must not treat input on the button as a gesture.
    for (const type of ["pointerdown", "pointermove"])
      button.addEventListener(type, (event) => {
        event.stopPropagation();
        clearTimeout(this.#timer);
      });
    element.className = styles["tooltip"] ?? "";
    element.dataset["tooltip"] = "";
    element.hidden = true;
    element.append(this.#text, ...(inspect ? [button] : []));
  }

  /**
   * Updates the tooltip after the pointer moves over `target`. `pointer` is in pixels, relative to the root element.
   */
  hover(pointer: Point, target: Target | null, anchor: Anchor | null): void {
    clearTimeout(this.#timer);
    const away = this.#distanceTo(pointer);
    const isSame = sameTarget(target, this.#target);
    if (away === 0 || (isSame && (target?.type === "node" || away < MAX_DISTANCE))) return;
    if (away > MAX_DISTANCE) this.hide();
    this.#timer = setTimeout(() => this.#show(target, anchor), REST);
  }

  /** Updates the text, because the target's state may have changed. */
  refresh(): void {
    const text = this.#target && this.describe(this.#target);
    if (text === null) this.#conceal();
    else if (this.#text.textContent !== text) this.#text.textContent = text;
  }

  hide(): void {
    clearTimeout(this.#timer);
    this.#conceal();
  }

  #conceal(): void {
    this.#target = null;
    if (!this.element.hidden) this.element.hidden = true;
  }

  #show(target: Target | null, anchor: Anchor | null): void {
    this.#target = anchor && target;
    this.refresh();
    const { element } = this;
    const root = element.parentElement;
    if (!this.#target || !anchor || !root) return;
    element.hidden = false;
    const { offsetWidth: width, offsetHeight: height } = element;
    const { at, gap, direction } = anchor;
    // Move the tooltip far enough along `direction` that even its nearest corner doesn't cover the target.
    const reach = gap + (Math.abs(direction.x) * width + Math.abs(direction.y) * height) / 2;
    const corner = (sign: number): Point => ({
      x: at.x + sign * direction.x * reach - width / 2,
      y: at.y + sign * direction.y * reach - height / 2,
    });
    const { x, y } = corner(corner(1).y < MARGIN ? -1 : 1);
    element.style.left = `${Math.max(MARGIN, Math.min(x, root.clientWidth - width - MARGIN))}px`;
    element.style.top = `${y}px`;
  }

  #distanceTo(pointer: Point): number {
    if (this.#target === null) return Infinity;
    const { offsetLeft, offsetTop, offsetWidth, offsetHeight } = this.element;
    return distance(pointer, {
      x: Math.max(offsetLeft, Math.min(pointer.x, offsetLeft + offsetWidth)),
      y: Math.max(offsetTop, Math.min(pointer.y, offsetTop + offsetHeight)),
    });
  }
}
