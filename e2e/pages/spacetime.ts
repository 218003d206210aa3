/** Page object for the space-time diagram. */
import { expect, type Locator, type Page } from "@playwright/test";
import type { Lab } from "./lab.ts";

const SECOND = 1_000_000;

/** The diagram's visible time range and the number of items drawn in it, from its data attributes. */
export interface Viewport {
  /** The start of the visible range, in simulated µs. */
  readonly from: number;
  readonly span: number;
  readonly bands: number;
  readonly messages: number;
  readonly lost: number;
  readonly held: number;
}

export class SpacetimeView {
  readonly page: Page;

  constructor(private readonly lab: Lab) {
    this.page = lab.page;
  }

  get diagram(): Locator {
    return this.page.getByRole("group", { name: "Space-time diagram" });
  }

  get canvas(): Locator {
    return this.page.locator("canvas[data-spacetime]");
  }

  /** The diagram's description of the selected event. */
  get eventDescription(): Locator {
    return this.page.getByRole("status").filter({ hasText: /happened before|Select an event/ });
  }

  get playhead(): Locator {
    return this.page.getByRole("slider", { name: "Playhead" });
  }

  /** The event that has keyboard focus. */
  get event(): Locator {
    return this.diagram.locator("button[data-event]");
  }

  /** Returns a node's timeline, given the name that the page shows for it. */
  line(node: string): Locator {
    return this.diagram.getByRole("button", { name: `Timeline for ${node}`, exact: true });
  }

  tool(name: string): Locator {
    return this.page.getByRole("button", { name, exact: true });
  }

  async open(): Promise<void> {
    await this.lab.openView("Space-time diagram");
    await expect(this.canvas).toBeVisible();
  }

  async viewport(): Promise<Viewport> {
    const data: Readonly<Record<string, string | undefined>> = await this.canvas.evaluate(
      (canvas: HTMLElement) => Object.fromEntries(Object.entries(canvas.dataset)),
    );
    const names = ["from", "span", "bands", "messages", "lost", "held"] as const;
    return Object.fromEntries(
      names.map((name) => [name, Number(data[name])]),
    ) as unknown as Viewport;
  }

  /** Returns the page coordinates of a simulated time on a node's timeline. */
  async pointAt(seconds: number, node: string): Promise<{ x: number; y: number }> {
    const x = await this.canvas.evaluate((canvas: HTMLElement, time) => {
      const [from, span, left, right] = ["from", "span", "left", "right"].map((name) =>
        Number(canvas.dataset[name]),
      ) as [number, number, number, number];
      return canvas.getBoundingClientRect().left + left + ((time - from) / span) * (right - left);
    }, seconds * SECOND);
    const line = (await this.line(node).boundingBox())!;
    return { x, y: line.y + line.height / 2 };
  }

  /** Returns the page coordinates of the playhead's handle on the time axis, when the playhead is at `seconds`. */
  async playheadHandleAt(seconds: number): Promise<{ x: number; y: number }> {
    const box = (await this.canvas.boundingBox())!;
    const { x } = await this.pointAt(seconds, "A");
    return { x, y: box.y + box.height - 14 };
  }

  /** Moves keyboard focus to the selected event, or else to the last event before the playhead. */
  async enter(): Promise<void> {
    await this.diagram.locator("[data-walk]:visible").focus();
    await expect(this.event).toBeFocused();
  }
}
