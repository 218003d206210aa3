import type { Timeline } from "./events.ts";
import type { Lab } from "./lab.ts";
import type { Protocol, Thinning } from "./messages.ts";

/** One experiment on one real system. */
export interface Script {
  /** The recording is saved as `src/lessons/<lesson>/recordings/<name>.jsonl`. */
  readonly name: string;
  readonly lesson: string;
  /** The required Debian packages. Without `conda`, the first one's version is recorded as the product's release. */
  readonly packages: readonly string[];
  /** A product that Debian lacks. Its programs must be on the `PATH`. */
  readonly conda?: {
    /** The conda-forge packages that provide it. */
    readonly packages: readonly string[];
    /** A command that prints the product's version, and fails if it isn't installed. */
    readonly version: readonly [string, ...string[]];
  };
  /** The header fields that are known before the run. See `docs/recordings.md`. */
  readonly header: {
    readonly title: string;
    readonly product: string;
    readonly settings: Readonly<Record<string, string | number | boolean>>;
    readonly what: string;
    /** The predicted outcome. It's written before the script's first run, and only its wording can change later. */
    readonly guess: string;
    readonly nodes: readonly string[];
    readonly machines?: readonly string[];
    readonly clients?: Readonly<Record<string, string>>;
    readonly roles?: Readonly<Record<string, "leader" | "follower" | "candidate" | "plain">>;
    readonly model?: string;
    readonly initial?: number;
  };
  /**
   * A description of how the recorder observes node roles and how the clients behave. It goes in the `capture` field of
   * the recording's header.
   */
  readonly observed: string;
  readonly protocol: Protocol;
  readonly thinning?: Thinning;
  /** Starts the cluster, calls `lab.begin()`, and injects the faults. The recording ends when this returns. */
  run(lab: Lab): Promise<void>;
  /** Summarizes a run, both as text for the header and as numbers for comparing runs. */
  summarize(run: Timeline): { seen: string; figures: Record<string, string | number> };
}
