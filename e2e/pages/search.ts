/** Page object for the counterexample search panel. */
import { expect, type Locator } from "@playwright/test";
import type { Lab } from "./lab.ts";

export class SearchPanel {
  constructor(private readonly lab: Lab) {}

  get panel(): Locator {
    return this.lab.page.getByRole("region", { name: "Find a counterexample" });
  }

  get found(): Locator {
    return this.panel.getByRole("region", { name: "Counterexample", exact: true });
  }

  get explored(): Locator {
    return this.panel.getByRole("region", { name: "Search statistics" });
  }

  get progress(): Locator {
    return this.panel.getByRole("region", { name: "Progress" });
  }

  get searchButton(): Locator {
    return this.panel.getByRole("button", { name: "Search", exact: true });
  }

  get stop(): Locator {
    return this.panel.getByRole("button", { name: "Stop", exact: true });
  }

  /** Opens the Counterexamples panel under “More tools.” */
  async open(): Promise<void> {
    await this.lab.openPanel("Counterexamples");
    await expect(this.searchButton).toBeVisible();
  }

  /** Fills in a numeric field, expanding its section of the form if needed. */
  async set(part: "Allowed faults" | "Strategy", name: string, value: string): Promise<void> {
    const field = this.panel.getByRole("textbox", { name, exact: true });
    if (!(await field.isVisible())) await this.panel.locator("summary", { hasText: part }).click();
    await field.fill(value);
  }

  /** Returns the value of a counter in the progress display. */
  async count(name: string): Promise<number> {
    const shown = await this.progress
      .locator("dl > div", { hasText: new RegExp(`^${name}`) })
      .locator("dd")
      .textContent();
    return Number((shown ?? "").replaceAll(",", ""));
  }

  /** Returns the number of runs that the finished search explored. */
  async runsExplored(): Promise<number> {
    const text = (await this.explored.textContent()) ?? "";
    return Number((/Explored ([\d,]+) runs?/.exec(text)?.[1] ?? "0").replaceAll(",", ""));
  }
}
