import type { Timeline } from "./events.ts";
import type { Lab } from "./lab.ts";
import type { Protocol, Thinning } from "./messages.ts";

/** One experiment on one real system. */
export interface Script {
  /** Its file is `src/lessons/<lesson>/recordings/<name>.jsonl`. */
  readonly name: string;
  readonly lesson: string;
  /** Debian's packages. The version of the first is the product's release. */
  readonly packages: readonly [string, ...string[]];
  /** The fields of `docs/recordings.md` that are known before the run. */
  readonly header: {
    readonly title: string;
    readonly product: string;
    readonly settings: Readonly<Record<string, string | number | boolean>>;
    readonly what: string;
    /** Written before the script first ran, and not changed after. */
    readonly guess: string;
    readonly nodes: readonly string[];
    readonly clients?: Readonly<Record<string, string>>;
    readonly roles?: Readonly<Record<string, "leader" | "follower" | "candidate" | "plain">>;
    readonly model?: string;
    readonly initial?: number;
  };
  /** Where its roles come from and how its clients ask, for the header's `capture`. */
  readonly observed: string;
  readonly protocol: Protocol;
  readonly thinning?: Thinning;
  /** Starts the cluster, calls `lab.begin()`, and does the faults. The recording ends when it returns. */
  run(lab: Lab): Promise<void>;
  /** What happened in this run: in sentences for the header, and as figures to compare runs by. */
  tell(run: Timeline): { seen: string; figures: Record<string, string | number> };
}
