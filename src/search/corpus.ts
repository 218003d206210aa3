import type { NodeId } from "../sim/behavior.ts";
import type { World } from "../sim/world.ts";
import type { Rng } from "./rng.ts";
import type { Missed } from "./missing-rule.ts";
import type { Start } from "./play.ts";
import type { Step } from "../sim/message-ref.ts";
import type { RiskLevel } from "./signature.ts";

/** A saved world that later walks can start from, and the steps that led to it. */
export interface CorpusEntry {
  readonly start: Start;
  readonly steps: readonly Step[];
  /** A snapshot. Copy it before playing. */
  readonly world: World;
  readonly signature: number;
  /** The parameter values, joined into one key. */
  readonly setting: string;
  readonly riskLevel: RiskLevel;
  readonly missed: Missed;
  /** The node of the most recent event. */
  readonly focus: NodeId | null;
  /** How many walks have started from it. */
  picks: number;
}

/** The entries with the same risk level and `missed` value (at least one), and their total number of picks. */
interface Kind {
  readonly list: CorpusEntry[];
  picks: number;
}

/** Returns whether an invariant looks likely to be violated soon in this world. */
export function isRisky({ riskLevel, missed }: Pick<CorpusEntry, "riskLevel" | "missed">): boolean {
  return riskLevel !== "calm" || missed === "now";
}

/** The maximum number of entries of each kind. */
const MAX_ENTRIES = 120;
/** An entry with fewer picks than this is rarely evicted. */
const MIN_PICKS = 4;
/** The weight for picking each kind of entry is the product of its values in these two tables. */
const BY_RISK_LEVEL: Readonly<Record<RiskLevel, number>> = {
  calm: 1,
  tense: 3,
  rivals: 2,
  precarious: 4,
  alarming: 4,
};
const BY_MISSED: Readonly<Record<Missed, number>> = { never: 1, earlier: 1, now: 12 };

/**
 * Counts the abstract signatures that walks have reached, and saves worlds for recent ones. Starting from a rare or
 * risky world lets a walk reach states that walks from time zero would miss, as in coverage-guided fuzzing.
 */
export class Corpus {
  /** Entries grouped by risk level and by whether a rule was missed. */
  private readonly kinds = new Map<string, Kind>();
  private readonly met = new Map<number, number>();

  /** The number of distinct signatures seen. */
  get situations(): number {
    return this.met.size;
  }

  /** Counts a visit to a signature and returns the number of earlier visits. */
  meet(signature: number): number {
    const before = this.met.get(signature) ?? 0;
    this.met.set(signature, before + 1);
    return before;
  }

  /**
   * Adds an entry, evicting a heavily used one if its kind is full. Returns whether the entry was added.
   * @param world Returns a copy of the world. It's called only if the entry is added.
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

  /** Samples a few entries of a random kind and returns the least used, or null if the corpus is empty. */
  pick(rng: Rng): CorpusEntry | null {
    const kind = rng.weighted([...this.kinds.values()], weightOf);
    if (!kind) return null;
    const all = kind.list;
    // A kind can be common under some settings and rare under others, so give each setting an equal chance.
    const setting = rng.pick([...new Set(all.map((entry) => entry.setting))]);
    const list = all.filter((entry) => entry.setting === setting);
    const best = list[rng.best(list.length, 4, (i) => -this.usage(list[i]!))]!;
    best.picks++;
    kind.picks++;
    return best;
  }

  /**
   * Returns an entry whose settings deserve another run because they led to an alarming state or a missed rule. Returns
   * null if there is none.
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

/** Returns the weight for picking a kind. It decreases as the kind's entries are picked repeatedly. */
function weightOf({ list, picks }: Kind): number {
  const { riskLevel, missed } = list[0]!;
  return (
    (BY_RISK_LEVEL[riskLevel] * BY_MISSED[missed]) / (1 + picks / list.length / (4 * MIN_PICKS))
  );
}
