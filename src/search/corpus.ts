import type { NodeId } from "../sim/behavior.ts";
import type { World } from "../sim/world.ts";
import type { Rng } from "./rng.ts";
import type { Missed } from "./missing-rule.ts";
import type { Start } from "./play.ts";
import type { Step } from "../sim/message-ref.ts";
import type { RiskLevel } from "./signature.ts";

/** A world worth starting from, and how it was reached. */
export interface CorpusEntry {
  readonly start: Start;
  readonly steps: readonly Step[];
  /** Never played on itself. */
  readonly world: World;
  readonly signature: number;
  /** What the knobs are turned to. */
  readonly setting: string;
  readonly riskLevel: RiskLevel;
  readonly missed: Missed;
  /** Who did something telling last. */
  readonly focus: NodeId | null;
  /** How many walks have started from it. */
  picks: number;
}

/** The worlds of one kind, at least one, and how many walks have started from them. */
interface Kind {
  readonly list: CorpusEntry[];
  picks: number;
}

/** Whether something may break soon in it. */
export function isTense({ riskLevel, missed }: Pick<CorpusEntry, "riskLevel" | "missed">): boolean {
  return riskLevel !== "calm" || missed === "now";
}

/** How many worlds are kept of each kind. */
const MAX_ENTRIES = 120;
/** One that fewer walks have started from than these has not had its chance. */
const CHANCES = 4;
/** How often walks start from each kind of world, in proportion: the product of these two. */
const BY_RISK_LEVEL: Readonly<Record<RiskLevel, number>> = {
  calm: 1,
  tense: 3,
  rivals: 2,
  precarious: 4,
  alarming: 4,
};
const BY_MISSED: Readonly<Record<Missed, number>> = { never: 1, earlier: 1, now: 12 };

/**
 * The situations that walks have come to, as abstract signatures, and a world for each of those met last. Walks that start
 * where few others have been, or where something is tense, reach what no walk from the start would (coverage guidance, as
 * fuzzers have it).
 */
export class Corpus {
  /** By their tension, and whether a rule was missed. */
  private readonly kinds = new Map<string, Kind>();
  private readonly met = new Map<number, number>();

  /** How many different situations have been met. */
  get situations(): number {
    return this.met.size;
  }

  /** Counts a situation; how often it has been met before. */
  meet(signature: number): number {
    const before = this.met.get(signature) ?? 0;
    this.met.set(signature, before + 1);
    return before;
  }

  /** Whether there was room for it. @param world copies the world, which is only asked for when there is room for it. */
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
    const place = rng.best(MAX_ENTRIES, 9, (i) => this.worn(list[i]!));
    if (list[place]!.picks < CHANCES && !rng.chance(0.1)) return false;
    kind.picks -= list[place]!.picks;
    list[place] = corpusEntry();
    return true;
  }

  /** The least worn of a few; null while there is none. */
  pick(rng: Rng): CorpusEntry | null {
    const kind = rng.weighted([...this.kinds.values()], weightOf);
    if (!kind) return null;
    const all = kind.list;
    // Under some settings a kind is common, under others rare: each setting has its share.
    const setting = rng.pick([...new Set(all.map((entry) => entry.setting))]);
    const list = all.filter((entry) => entry.setting === setting);
    const best = list[rng.best(list.length, 4, (i) => -this.worn(list[i]!))]!;
    best.picks++;
    kind.picks++;
    return best;
  }

  /** One whose settings are worth another run: something was alarming under them, or a rule was missed. Null while there is none. */
  promising(rng: Rng): CorpusEntry | null {
    const some = rng.weighted([...this.kinds.values()], (kind) => {
      const { missed, riskLevel } = kind.list[0]!;
      return missed === "now" || riskLevel === "alarming" ? weightOf(kind) : 0;
    });
    return some && rng.pick(some.list);
  }

  private worn({ picks, signature }: CorpusEntry): number {
    return picks * 4 + Math.min(40, this.met.get(signature) ?? 0);
  }
}

/** A kind whose few worlds have been tried again and again counts for less. */
function weightOf({ list, picks }: Kind): number {
  const { riskLevel, missed } = list[0]!;
  return (BY_RISK_LEVEL[riskLevel] * BY_MISSED[missed]) / (1 + picks / list.length / (4 * CHANCES));
}
