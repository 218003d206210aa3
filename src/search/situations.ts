/** Tracks which kinds of states random walks have reached, and saves new ones as starting points for later walks. */
import { fingerprint, mix } from "../sim/random.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { Corpus, isRisky } from "./corpus.ts";
import type { Rng } from "./rng.ts";
import type { Missed } from "./missing-rule.ts";
import type { Play } from "./play.ts";
import { Signatures } from "./signature.ts";

/**
 * A state isn't saved if reaching it took more interventions than this, because its script would be too long to
 * explain.
 */
const MAX_STEPS = 28;
/**
 * Controls how often the search checks whether a state is worth saving. A check succeeds if it saves a state that is
 * close to a violation. For each kind of event, the search makes about this many checks per success.
 */
const WORTH = 2;

export class Situations {
  readonly corpus = new Corpus();
  private readonly signatures = new Map<LessonScenario, Signatures>();

  /**
   * Counts, for each kind of event, how many of the resulting states were checked (`samples`) and how many were saved
   * and looked close to a violation (`kept`).
   */
  private readonly yields = new Map<string, { samples: number; kept: number }>();

  /**
   * @param given The number of interventions made before the search began.
   * @param most A state isn't saved if the search added more than this many interventions to reach it.
   */
  constructor(
    private readonly given: number,
    private readonly most = MAX_STEPS,
  ) {}

  /**
   * Saves the current simulation state if few similar states have been seen. Comparing states costs as much as several
   * steps, so it's usually skipped after events that rarely lead to anything new.
   * @param occasion A one-word label for what just happened, such as `persist`.
   */
  visit(play: Play, rng: Rng, occasion: string, missed: Missed): void {
    if (play.reproduced !== null || play.broken !== null) return;
    if (play.steps.length - this.given > this.most) return;
    const key = missed === "now" ? `${occasion}, rule missed` : occasion;
    let known = this.yields.get(key);
    if (!known) this.yields.set(key, (known = { samples: 0, kept: 0 }));
    const worth = missed === "now" ? 5 * WORTH : WORTH;
    if (!rng.chance((worth * (known.kept + 1)) / (known.samples + 1))) return;
    known.samples++;
    if (this.keep(play, rng, missed)) known.kept++;
  }

  /**
   * Returns the object that hashes this scenario's states. It's reused because it caches the node states that it has
   * seen.
   */
  signaturesOf(scenario: LessonScenario): Signatures {
    let signatures = this.signatures.get(scenario);
    if (!signatures) this.signatures.set(scenario, (signatures = new Signatures(scenario)));
    return signatures;
  }

  private keep(play: Play, rng: Rng, missed: Missed): boolean {
    const summary = this.signaturesOf(play.scenario).of(play.world);
    const signature = mix(summary.signature ^ fingerprint(`${summary.riskLevel} ${missed}`));
    const { riskLevel } = summary;
    const risky = isRisky({ riskLevel, missed });
    // Close to a violation, small timing differences matter, so save several similar states instead of only the first.
    if (this.corpus.meet(signature) > (missed === "now" ? 12 : risky ? 3 : 0)) return false;
    const focus = play.events.findLast((event) => event.node !== null)?.node ?? null;
    const { start, steps, world } = play;
    const setting = Object.values(world.settings.parameters).join();
    const found = { start, steps: steps.slice(), signature, setting, riskLevel, missed, focus };
    return this.corpus.keep(found, () => world.copy(), rng) && risky;
  }
}
