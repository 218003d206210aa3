/** One random walk through a run: it makes its moves at telling moments, and in the end may repair everything and watch. */
import type { NodeId } from "../sim/behavior.ts";
import { rejectionReason } from "../sim/rejection.ts";
import { SECOND, type Micros } from "../sim/time.ts";
import type { TraceEvent } from "../sim/trace.ts";
import type { World } from "../sim/world.ts";
import type { FaultBudget } from "./fault-budget.ts";
import { leftOf } from "./budget.ts";
import type { Rng } from "./rng.ts";
import type { Missed, MissingRules } from "./missing-rule.ts";
import { MOVES, Moves, type Action, type Move } from "./moves.ts";
import { PROBABILITIES } from "./probabilities.ts";
import type { Play } from "./play.ts";
import type { Step } from "../sim/message-ref.ts";
import type { Situations } from "./situations.ts";
import type { SwarmWeights } from "./swarm-weights.ts";

/** No walk goes on beyond so much simulated time after where the search starts. */
const MAX_WALK_DURATION = 60 * SECOND;

/** What all walks of a search share. */
export interface Search {
  /** When it starts, in simulated µs. */
  readonly from: Micros;
  /** How many interventions had been made before that. */
  readonly given: number;
  readonly hunting: boolean;
  readonly allowance: FaultBudget;
  /** Knobs that no walk turns; null: any may be turned, whatever that does to what is promised. */
  readonly fixed: Readonly<Record<string, unknown>> | null;
  readonly situations: Situations;
  readonly missingRules: MissingRules;
}

/** An action that waits for its time. */
interface Due {
  readonly at: Micros;
  /** Null: a move to be chosen then, about this node. */
  readonly what: Step["what"] | null;
  readonly focus: NodeId | null;
  /** The kind of move, where it is not to be chosen. */
  readonly kind?: Move;
}

export class Walk {
  constructor(
    private readonly search: Search,
    private readonly play: Play,
    private readonly weights: SwarmWeights,
    private readonly rng: Rng,
    /** Whether a rule that is off has been missed on the way here. */
    private missed: Exclude<Missed, "now">,
  ) {}

  /**
   * Plays it to its end. @param focus the node that its first move is about. @param first the kind of that move, where it starts at
   * once; null: as its weights have it.
   */
  run(focus: NodeId | null, first: Move | null): void {
    const { play, weights, rng, search } = this;
    const begun = play.time;
    const limit = search.from + MAX_WALK_DURATION;
    const calm = begun + weights.calm;
    const agenda: Due[] = [];
    let moves = 0;
    let mended = false;
    let last = calm + (weights.outline?.at(-1)?.after ?? 0);
    const plan = (due: Due): void => {
      const place = agenda.findIndex((other) => other.at > due.at);
      agenda.splice(place < 0 ? agenda.length : place, 0, due);
    };
    const planNext = (after: Micros): void => {
      if (weights.pace !== null)
        plan({ at: after + rng.between(1, 2 * weights.pace), what: null, focus: null });
    };
    if (weights.atOnce) plan({ at: begun, what: null, focus, ...(first ? { kind: first } : {}) });
    else planNext(calm);
    // Clocks that go wrong do no harm by themselves: first they do, then the rest happens.
    const clocks = rng.weighted(["drift", "skew"] as const, (move) => weights.often[move]);
    for (const { after, move } of weights.outline ?? [])
      plan({ at: begun + after, what: null, focus: null, kind: move });
    if (clocks && weights.outline === null)
      plan({ at: calm + rng.between(0, 3) * SECOND, what: null, focus: null, kind: clocks });

    for (const kind of search.hunting ? (["turn", "tamper"] as const) : []) {
      if (rng.chance(PROBABILITIES.hunts))
        plan({ at: calm + rng.between(0, weights.timeout), what: null, focus: null, kind });
    }

    // Misfortunes rarely come singly: who was struck is often struck again.
    let lastStruck: NodeId | null = null;
    const carryOut = (at: Micros, action: Action): void => {
      play.act(at, action.what);
      lastStruck = "node" in action.what ? action.what.node : lastStruck;
      last = Math.max(last, at);
      for (const too of action.too ?? []) if (play.reproduced === null) play.act(at, too);
      search.situations.meet(play, rng, action.what.type, this.missed);
      if (action.after) plan({ at: at + action.after.delay, what: action.after.what, focus: null });
    };
    const strike = (at: Micros, focus: NodeId | null, wanted?: Move): void => {
      const left = leftOf(search.allowance, play.steps.slice(search.given));
      const struck = focus ?? (rng.chance(PROBABILITIES.strikesAgain) ? lastStruck : null);
      const options = new Moves(play.scenario, play.world, left, rng, {
        focus: struck,
        fixed: search.fixed,
        operations: weights.operations,
        holdings: () => search.situations.signaturesOf(play.scenario).holdings(play.world),
      });
      const kind = wanted ?? rng.weighted(MOVES, (move) => weights.often[move]);
      const action = kind && options.make(kind);
      if (action) {
        moves++;
        carryOut(at, action);
      }
    };

    while (play.reproduced === null) {
      const watch = mended ? weights.afterRepair! : weights.timeout;
      const end = Math.min(limit, last + watch);
      const due = agenda[0];
      if (play.next(due === undefined ? end : Math.min(due.at, end))) {
        const told = this.telling();
        if (told && play.time >= calm && moves < weights.moves)
          plan({ at: play.time + rng.between(...weights.reaction), what: null, focus: told.node });
        continue;
      }
      if (due === undefined || due.at > end) {
        if (weights.afterRepair === null || mended || end >= limit) break;
        mended = true;
        for (const what of repairs(play.world)) {
          if (play.reproduced === null) carryOut(end, { what });
        }
        // Some promises are about what comes when nobody asks for anything any more.
        if (play.reproduced === null && rng.chance(PROBABILITIES.turnsAtTheEnd))
          strike(end, null, "turn");
        // What was planned beyond the end is not waited for, so that nothing disturbs the peace.
        agenda.length = 0;
        moves = weights.moves;
        continue;
      }
      agenda.shift();
      if (due.what !== null) {
        if (rejectionReason(play.world, due.what, play.scenario) === null)
          carryOut(due.at, { what: due.what });
        continue;
      }
      if (moves >= weights.moves) continue;
      if (due.focus === null && !due.kind) planNext(Math.max(calm, due.at));
      strike(due.at, due.focus, due.kind);
      while (play.reproduced === null && moves < weights.moves && rng.chance(weights.burst))
        strike(due.at, due.focus);
    }
  }

  /** The event of the last step that calls for a move, if one does. New situations are kept on the way. */
  private telling(): TraceEvent | null {
    const { play, weights, rng } = this;
    let told: TraceEvent | null = null;
    let occasion: string | null = null;
    for (const event of play.events) {
      occasion = occasionOf(event) ?? occasion;
      const alert = weights.alert[event.type];
      if (alert !== undefined && alert > 0 && told === null && rng.chance(alert)) told = event;
    }
    if (occasion === null) return told;
    const misses = this.search.missingRules.isMissed(play, occasion, rng);
    if (misses) this.missed = "earlier";
    this.search.situations.meet(play, rng, occasion, misses ? "now" : this.missed);
    return misses && rng.chance(weights.onMissingRule) ? play.events[0]! : told;
  }
}

/** What an event has changed that may make a new situation, in a word; null for what is always going on. */
function occasionOf({ type, data }: TraceEvent): string | null {
  if (type === "stateName") return data.to;
  if (type === "log") return data.name;
  if (type === "persist") return type;
  return type === "return" ? data.outcome : null;
}

/** What makes everything good again. */
function repairs(world: World): readonly Step["what"][] {
  const { network } = world;
  const cut = [...network.directions()].some(([from, to]) => network.link(from, to)!.cut);
  return [
    ...world.nodes.flatMap((node): Step["what"][] => {
      const id = node.spec.id;
      if (node.status === "crashed") return [{ type: "restart", node: id, wiped: false }];
      return node.status === "paused" ? [{ type: "resume", node: id }] : [];
    }),
    ...(cut ? [{ type: "heal", link: null } as const] : []),
  ];
}
