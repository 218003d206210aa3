import type { NodeId } from "../sim/behavior.ts";
import type { World } from "../sim/world.ts";
import type { Rng } from "./rng.ts";
import type { Missed } from "./missing-rule.ts";
import type { Start } from "./play.ts";
import type { Step } from "../sim/message-ref.ts";
import type { RiskLevel } from "./signature.ts";

/** A saved simulation state that later random walks can start from, and the interventions that led to it. */
export interface CorpusEntry {
  readonly start: Start;
  readonly steps: readonly Step[];
  /** The saved simulation state. Copy it before running it, because running modifies it. */
  readonly world: World;
  readonly signature: number;
  /** The parameter values, joined into one key. */
  readonly setting: string;
  readonly riskLevel: RiskLevel;
  readonly missed: Missed;
  /** The node on which the last event happened before the state was saved. */
  readonly focus: NodeId | null;
  /** How many random walks have started from this entry. */
  picks: number;
}

/**
 * A non-empty group of saved states with the same `riskLevel` and `missed` values. `picks` counts the random walks that
 * have started from those states.
 */
interface Kind {
  readonly list: CorpusEntry[];
  picks: number;
}

/** Returns whether a saved state looks close to violating an invariant. */
export function isRisky({ riskLevel, missed }: Pick<CorpusEntry, "riskLevel" | "missed">): boolean {
  return riskLevel !== "calm" || missed === "now";
}

/** The maximum number of saved states in each group (see `Kind`). */
const MAX_ENTRIES = 120;
/** A saved state is rarely evicted until at least this many random walks have started from it. */
const MIN_PICKS = 4;
/** How strongly the search prefers to start from a saved state, depending on how close it is to a violation. */
const BY_RISK_LEVEL: Readonly<Record<RiskLevel, number>> = {
  calm: 1,
  tense: 3,
  rivals: 2,
  precarious: 4,
  alarming: 4,
};
const BY_MISSED: Readonly<Record<Missed, number>> = { never: 1, earlier: 1, now: 12 };

/**
 * A pool of saved simulation states for random walks to start from, as in coverage-guided fuzzing. Starting from a rare
 * or risky state lets a walk reach states that it would miss from time zero. The pool also counts the visits to each
 * signature, which is a coarse hash that similar states share.
 */
export class Corpus {
  /** The saved states, grouped by their `riskLevel` and `missed` values. */
  private readonly kinds = new Map<string, Kind>();
  private readonly met = new Map<number, number>();

  /** The number of distinct state signatures (coarse hashes) that random walks have reached. */
  get situations(): number {
    return this.met.size;
  }

  /** Counts a visit to a state with this signature (coarse hash), and returns the number of earlier visits. */
  meet(signature: number): number {
    const before = this.met.get(signature) ?? 0;
    this.met.set(signature, before + 1);
    return before;
  }

  /**
   * Saves a state and returns whether it was accepted. If its group is full, it may replace a heavily used state.
   * @param world Returns a copy of the simulation state. It's called only if the state is accepted.
   */
  keep(found: Omit<CorpusEntry, "picks" | "world">, world: () => World, rng: Rng): boolean {
    const name = `${found.riskLevel} ${found.missed}`;
    const kind = this.kinds.get(name) ?? { list: [], picks: 0 };
    this.kinds.set(name, kind);
    const { list } = kind;
    const corpusEntry = (): CorpusEntry => ({ ...found, world: world(), picks: 0 });
    if (list.length < MAX_ENTRIES) {
      list.push(corpusEntry());
      return true;
    }
    const index = rng.best(MAX_ENTRIES, 9, (i) => this.usage(list[i]!));
    if (list[index]!.picks < MIN_PICKS && !rng.chance(0.1)) return false;
    kind.picks -= list[index]!.picks;
    list[index] = corpusEntry();
    return true;
  }

  /**
   * Chooses a saved state to start from, preferring those that have been used least. Returns null if there are none.
   */
  pick(rng: Rng): CorpusEntry | null {
    const kind = rng.weighted([...this.kinds.values()], weightOf);
    if (!kind) return null;
    const all = kind.list;
    // Choose the parameter values first, so that values with few saved states get the same chance as those with many.
    const setting = rng.pick([...new Set(all.map((entry) => entry.setting))]);
    const list = all.filter((entry) => entry.setting === setting);
    const best = list[rng.best(list.length, 4, (i) => -this.usage(list[i]!))]!;
    best.picks++;
    kind.picks++;
    return best;
  }

  /**
   * Picks a saved state whose settings look likely to cause a violation, or returns null if there is none. A state
   * qualifies if its risk level is `alarming`, or if its last step would have gone differently with every rule on.
   */
  promising(rng: Rng): CorpusEntry | null {
    const some = rng.weighted([...this.kinds.values()], (kind) => {
      const { missed, riskLevel } = kind.list[0]!;
      return missed === "now" || riskLevel === "alarming" ? weightOf(kind) : 0;
    });
    return some && rng.pick(some.list);
  }

  private usage({ picks, signature }: CorpusEntry): number {
    return picks * 4 + Math.min(40, this.met.get(signature) ?? 0);
  }
}

/**
 * Returns how strongly to favor a group of saved states. The weight falls as more random walks start from the group.
 */
function weightOf({ list, picks }: Kind): number {
  const { riskLevel, missed } = list[0]!;
  return (
    (BY_RISK_LEVEL[riskLevel] * BY_MISSED[missed]) / (1 + picks / list.length / (4 * MIN_PICKS))
  );
}
