import type { StoreApi } from "zustand/vanilla";
import { Companion } from "./comparison-run.ts";
import { unpack } from "./link.ts";
import type { WorkerLike } from "./port.ts";
import type { Run } from "./run.ts";
import type { Beside, Compared, ComparisonSlice } from "./slices/comparison.ts";
import type { PanelsSlice } from "./slices/panels.ts";
import type { SessionSlice } from "./slices/session.ts";

/** A recording with its simulation beside it. */
export const BESIDE_TWIN: Compared = {
  beside: { changes: { twin: true } },
  left: "Real system",
  right: "Simulation",
};

/** What a comparison needs of the laboratory. */
interface Side {
  readonly page: StoreApi<ComparisonSlice & PanelsSlice & SessionSlice>;
  readonly live: StoreApi<Run>;
  readonly makeWorker: () => WorkerLike;
  /** Wall ms. */
  readonly now: () => number;
  readonly branchScript: (id: number) => Promise<string>;
  readonly toast: (text: string, tone: "wrong") => void;
}

/** Shows a second run beside the lab's own. */
export interface ComparisonActions {
  /** The second run, or null if nothing is being compared. */
  readonly companion: Companion | null;
  /** Starts a comparison, or ends it if `compared` is null. */
  compare(compared: Compared | null): void;
}

export function createComparisonActions(side: Side): ComparisonActions {
  let comparison: Comparison | null = null;
  side.page.subscribe(({ compared }, before) => {
    if (compared === before.compared) return;
    comparison?.close();
    comparison = compared && new Comparison(side, compared.beside);
  });
  return {
    get companion() {
      return comparison?.companion ?? null;
    },
    compare(compared) {
      // Two canvases need the room that the tool column and the drawer take.
      const collapsed = { drawerOpen: false, moreTools: false, panel: null };
      side.page.setState({ compared, ...(compared && collapsed) });
    },
  };
}

/**
 * Keeps a second run beside the laboratory's, under the same clock. The second run's script follows from the first one's:
 * whatever a hand does, undoes or returns to there happens here too, under the other setting.
 */
class Comparison {
  readonly companion: Companion;
  readonly #quit: () => void;
  #steps = "";
  #over = false;

  constructor(
    private readonly side: Side,
    private readonly beside: Beside,
  ) {
    this.companion = new Companion(side.makeWorker(), side.now, (why) => this.#fail(why));
    const { lesson, opened, manifest } = side.page.getState();
    const recording = manifest?.recording;
    const quitPage = side.page.subscribe((page) => {
      // Another lesson or run is open: there is nothing to compare with any more.
      const isOther = page.lesson !== lesson || page.manifest?.recording !== recording;
      if (page.opened !== opened && isOther) this.#end();
    });
    const quitLive = side.live.subscribe((run) => {
      if (this.#stepsOf(run) !== this.#steps) void this.#refresh();
      else void this.companion.follow(run.time);
    });
    this.#quit = () => {
      quitPage();
      quitLive();
    };
    void this.#refresh();
  }

  close(): void {
    this.#over = true;
    this.#quit();
    this.companion.close();
  }

  #fail(why: string): void {
    if (this.#over) return;
    this.side.toast(`Couldn’t show the second run: ${why}`, "wrong");
    this.#end();
  }

  #end(): void {
    if (!this.#over) this.side.page.setState({ compared: null });
  }

  /** The lane whose script the second run plays. */
  #branch(run: Run): number | undefined {
    const { beside } = this;
    return "branch" in beside
      ? run.branches.find((branch) => branch.id === beside.branch)?.id
      : run.branches.find((branch) => branch.current)?.id;
  }

  /** All that the second run's script depends on. */
  #stepsOf(run: Run): string {
    const branch = run.branches.find((candidate) => candidate.id === this.#branch(run));
    const { opened, seed } = this.side.page.getState();
    return JSON.stringify([
      opened,
      seed,
      branch?.id,
      branch?.interventions.map(({ at, text }) => [at, text]),
    ]);
  }

  async #refresh(): Promise<void> {
    const run = this.side.live.getState();
    const branch = this.#branch(run);
    if (branch === undefined) return this.#end();
    this.#steps = this.#stepsOf(run);
    try {
      const { beside } = this;
      const script = await ("packed" in beside
        ? unpack(beside.packed)
        : this.side.branchScript(branch));
      if (this.#over) return;
      const changes = "changes" in beside ? beside.changes : {};
      const why = await this.companion.open(script, changes, this.side.live.getState().time);
      if (why !== null) this.#fail(why);
    } catch (error) {
      this.#fail(error instanceof Error ? error.message : String(error));
    }
  }
}
