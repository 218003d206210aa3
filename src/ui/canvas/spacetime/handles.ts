/**
 * Provides the diagram's accessible HTML elements: a button next to each node's timeline, a slider for the playhead,
 * and a button for the current event. The arrow keys move that button from event to event.
 */
import type { TraceRow } from "../../../worker/messages/frame.ts";
import type { Target } from "../scene.ts";
import type { Layout } from "./layout.ts";
import styles from "./spacetime.module.css";
import type { Step } from "./walk.ts";
import { nameOf } from "./walk.ts";

/** The callbacks for keyboard and screen reader input. */
export interface HandleCallbacks {
  /** Returns the event at which keyboard navigation starts. */
  entry(): TraceRow | null;
  step(from: number, step: Step): TraceRow | null;
  focus(row: TraceRow): void;
  leave(): void;
  select(target: Target): void;
  point(target: Target | null): void;
  why(event: number): void;
  /** Moves the playhead by an offset in simulated µs, or to the start or end of the run. */
  move(by: number | "first" | "last"): void;
  pan(fraction: number): void;
  zoom(factor: number): void;
  fit(): void;
}

const STEPS: Readonly<Record<string, Step>> = {
  ArrowLeft: "back",
  ArrowRight: "on",
  ArrowUp: "up",
  ArrowDown: "down",
  Home: "first",
  End: "last",
};
const MOVES: Readonly<Record<string, number | "first" | "last">> = {
  ArrowLeft: -100_000,
  ArrowDown: -100_000,
  ArrowRight: 100_000,
  ArrowUp: 100_000,
  PageDown: -1_000_000,
  PageUp: 1_000_000,
  Home: "first",
  End: "last",
};

export class Handles {
  readonly names = document.createElement("div");
  #rename = (text: string): string => text;
  readonly playhead = document.createElement("div");
  readonly events = document.createElement("div");
  /**
   * Two buttons take turns representing the current event. Screen readers announce a focus change, but they wouldn't
   * announce a new name on the same button.
   */
  readonly #pair = [document.createElement("button"), document.createElement("button")] as const;
  #activeIndex = 0;
  #row: TraceRow | null = null;
  #valueText = "";

  constructor(private readonly callbacks: HandleCallbacks) {
    this.names.className = styles["names"] ?? "";
    this.playhead.className = styles["playhead"] ?? "";
    this.playhead.tabIndex = 0;
    this.playhead.setAttribute("role", "slider");
    this.playhead.setAttribute("aria-label", "Playhead");
    for (const bound of ["min", "now", "max"])
      this.playhead.setAttribute(`aria-value${bound}`, "0");
    this.playhead.addEventListener("keydown", (event) => this.#slide(event));
    this.events.className = styles["events"] ?? "";
    for (const button of this.#pair) {
      button.type = "button";
      button.className = styles["event"] ?? "";
      button.tabIndex = -1;
      button.hidden = true;
      button.dataset["walk"] = "";
      button.setAttribute("aria-describedby", "spacetime-keys");
      button.addEventListener("keydown", (event) => this.#key(event));
      button.addEventListener("click", () => {
        if (this.#row) callbacks.select({ type: "event", id: this.#row.id });
      });
      button.addEventListener("focus", () => this.#enter());
      button.addEventListener("blur", () => callbacks.leave());
      this.events.append(button);
    }
    const help = document.createElement("p");
    help.hidden = true;
    help.id = "spacetime-keys";
    help.textContent =
      "Use the left and right arrow keys to move along a timeline, and up and down to switch nodes. Enter selects an event, and W shows its cause. Plus and minus zoom, 0 zooms to fit, and Shift with left or right pans.";
    this.events.append(help);
    this.#current.tabIndex = 0;
    this.#current.hidden = false;
    this.#current.setAttribute("aria-label", "Events, navigate with the arrow keys");
  }

  /** The event that has the keyboard focus, or null if the focus is elsewhere. */
  get focused(): TraceRow | null {
    return document.activeElement === this.#current ? this.#row : null;
  }

  get #current(): HTMLButtonElement {
    return this.#pair[this.#activeIndex % 2 === 0 ? 0 : 1];
  }

  /** Creates a button with each node's name, next to its timeline. */
  nodes(ids: readonly string[], rename: (text: string) => string): void {
    this.#rename = rename;
    this.names.replaceChildren(
      ...ids.map((id) => {
        const button = document.createElement("button");
        button.type = "button";
        button.textContent = rename(id);
        button.setAttribute("aria-label", `Timeline for ${rename(id)}`);
        button.dataset["track"] = id;
        const target: Target = { type: "node", id };
        button.addEventListener("click", () => this.callbacks.select(target));
        button.addEventListener("pointerenter", () => this.callbacks.point(target));
        button.addEventListener("pointerleave", () => this.callbacks.point(null));
        button.addEventListener("focus", () => {
          if (button.matches(":focus-visible")) this.callbacks.point(target);
        });
        button.addEventListener("blur", () => this.callbacks.point(null));
        return button;
      }),
    );
  }

  setLayout(layout: Layout): void {
    const high = Math.min(28, layout.pitch);
    [...this.names.children].forEach((child, i) => {
      if (!(child instanceof HTMLElement)) return;
      child.style.top = `${(layout.tracks[i] ?? 0) - high / 2}px`;
      child.style.height = `${high}px`;
      child.style.width = `${layout.left - 10}px`;
    });
  }

  highlight(selected: Target | null, pointed: Target | null): void {
    for (const child of this.names.children) {
      if (!(child instanceof HTMLElement)) continue;
      const id = child.dataset["track"];
      const is = (target: Target | null): boolean => target?.type === "node" && target.id === id;
      child.setAttribute("aria-pressed", String(is(selected)));
      child.toggleAttribute("data-pointed", is(pointed));
    }
  }

  /** Updates the playhead slider. `x` is null if the playhead is out of view. */
  time(x: number | null, layout: Layout, time: number, end: number): void {
    const { playhead } = this;
    playhead.style.transform = `translate(${((x ?? layout.left) - 12).toFixed(1)}px, ${layout.bottom - 8}px)`;
    const valueText = `${(time / 1_000_000).toFixed(1)} seconds`;
    if (valueText === this.#valueText) return;
    this.#valueText = valueText;
    playhead.setAttribute("aria-valuemax", String(Math.round(Math.max(end, time) / 1_000)));
    playhead.setAttribute("aria-valuenow", String(Math.round(time / 1_000)));
    playhead.setAttribute("aria-valuetext", valueText);
  }

  /** Moves the event button to where its event is drawn. */
  moveEventButton(at: { readonly x: number; readonly y: number } | null): void {
    if (!at) return;
    this.#current.style.transform = `translate(${(at.x - 12).toFixed(1)}px, ${(at.y - 12).toFixed(1)}px)`;
  }

  /** Sets which event gets the focus when the user tabs into the diagram. Doesn't move the focus. */
  setTabStop(row: TraceRow | null): void {
    if (!row || this.focused) return;
    this.#name(row);
  }

  #enter(): void {
    const row = this.#row ?? this.callbacks.entry();
    if (!row) return;
    this.#name(row);
    this.callbacks.focus(row);
  }

  #name(row: TraceRow): void {
    this.#row = row;
    this.#current.setAttribute("aria-label", this.#rename(nameOf(row)));
    this.#current.dataset["event"] = String(row.id);
  }

  #go(row: TraceRow | null): void {
    if (!row) return;
    const before = this.#current;
    this.#activeIndex++;
    const now = this.#current;
    this.#name(row);
    now.hidden = false;
    now.tabIndex = 0;
    now.focus({ preventScroll: true });
    before.tabIndex = -1;
    before.hidden = true;
    before.removeAttribute("data-event");
  }

  #key(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey || !this.#row) return;
    const step = STEPS[event.key];
    if (step) this.#go(this.callbacks.step(this.#row.id, step));
    else if (event.key === "w") this.callbacks.why(this.#row.id);
    else return;
    // Keep the page's own shortcuts for these keys from running while the diagram has the focus.
    event.preventDefault();
    event.stopPropagation();
  }

  /** Handles the keys that work wherever the focus is in the diagram. */
  readonly keys = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const { key } = event;
    if (key === "ArrowLeft" && event.shiftKey) this.callbacks.pan(-0.2);
    else if (key === "ArrowRight" && event.shiftKey) this.callbacks.pan(0.2);
    else if (key === "+" || key === "=") this.callbacks.zoom(1 / 1.5);
    else if (key === "-") this.callbacks.zoom(1.5);
    else if (key === "0") this.callbacks.fit();
    else return;
    event.preventDefault();
    event.stopPropagation();
  };

  #slide(event: KeyboardEvent): void {
    const by = MOVES[event.key];
    if (by === undefined || event.ctrlKey || event.metaKey || event.altKey || event.shiftKey)
      return;
    event.preventDefault();
    event.stopPropagation();
    this.callbacks.move(by);
  }
}
