/** The situations that walks have come to, and how often: a new one is kept as a place to start from. */
import { fingerprint, mix } from "../sim/random.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { Corpus, isTense } from "./corpus.ts";
import type { Rng } from "./rng.ts";
import type { Missed } from "./missing-rule.ts";
import type { Play } from "./play.ts";
import { Signatures } from "./signature.ts";

/** A world that took more interventions is not started from: its scripts would be too long to tell. */
const MAX_STEPS = 28;
/** An occasion always leads to a look while one look in so many finds something tense and new. */
const WORTH = 2;

export class Situations {
  readonly corpus = new Corpus();
  private readonly signatures = new Map<LessonScenario, Signatures>();

  /** For each occasion: how often it has led to a look, and how often that to a tense situation that was kept. */
  private readonly yields = new Map<string, { looks: number; kept: number }>();

  /** @param given how many interventions had been made before the search began. @param most how many more a kept world may have taken. */
  constructor(
    private readonly given: number,
    private readonly most = MAX_STEPS,
  ) {}

  /**
   * Keeps the present situation of a walk, if few have been there. A look costs several steps, so an occasion that seldom shows anything new
   * is mostly passed over.
   *
   * @param occasion what has just happened, in a word.
   */
  meet(play: Play, rng: Rng, occasion: string, missed: Missed): void {
    if (play.reproduced !== null || play.broken !== null) return;
    if (play.steps.length - this.given > this.most) return;
    const key = missed === "now" ? `${occasion}, rule missed` : occasion;
    let known = this.yields.get(key);
    if (!known) this.yields.set(key, (known = { looks: 0, kept: 0 }));
    const worth = missed === "now" ? 5 * WORTH : WORTH;
    if (!rng.chance((worth * (known.kept + 1)) / (known.looks + 1))) return;
    known.looks++;
    if (this.keep(play, rng, missed)) known.kept++;
  }

  /** The onlooker of a scenario, who remembers the states that it has seen. */
  signaturesOf(scenario: LessonScenario): Signatures {
    let signatures = this.signatures.get(scenario);
    if (!signatures) this.signatures.set(scenario, (signatures = new Signatures(scenario)));
    return signatures;
  }

  private keep(play: Play, rng: Rng, missed: Missed): boolean {
    const glance = this.signaturesOf(play.scenario).of(play.world);
    const signature = mix(glance.signature ^ fingerprint(`${glance.riskLevel} ${missed}`));
    const { riskLevel } = glance;
    const tense = isTense({ riskLevel, missed });
    // Tense situations are worth several worlds each: moments matter in them.
    if (this.corpus.meet(signature) > (missed === "now" ? 12 : tense ? 3 : 0)) return false;
    const focus = play.events.findLast((event) => event.node !== null)?.node ?? null;
    const { start, steps, world } = play;
    const setting = Object.values(world.settings.parameters).join();
    const found = { start, steps: steps.slice(), signature, setting, riskLevel, missed, focus };
    return this.corpus.keep(found, () => world.copy(), rng) && tense;
  }
}
