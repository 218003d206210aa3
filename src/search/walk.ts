/**
 * Plays one random walk, which is a run in which the search injects random faults and requests, often right after
 * notable events. The walk may end by repairing all faults and letting the system recover.
 */
import type { NodeId } from "../sim/behavior.ts";
import { rejectionReason } from "../sim/rejection.ts";
import { SECOND, type Micros } from "../sim/time.ts";
import type { TraceEvent } from "../sim/trace.ts";
import type { World } from "../sim/world.ts";
import type { FaultBudget } from "./fault-budget.ts";
import { remainingBudget } from "./budget.ts";
import type { Rng } from "./rng.ts";
import type { Missed, MissingRules } from "./missing-rule.ts";
import { MOVES, Moves, type Action, type Move } from "./moves.ts";
import { PROBABILITIES } from "./probabilities.ts";
import type { Play } from "./play.ts";
import type { Step } from "../sim/message-ref.ts";
import type { Situations } from "./situations.ts";
import type { SwarmWeights } from "./swarm-weights.ts";

/** No walk continues more than this long past the search's start time, in simulated µs. */
const MAX_WALK_DURATION = 60 * SECOND;

/** The settings and state shared by all random walks in one search. */
export interface Search {
  /** The search's start time, in simulated µs. */
  readonly from: Micros;
  /** The number of interventions made before the search began. */
  readonly given: number;
  readonly hunting: boolean;
  readonly allowance: FaultBudget;
  /**
   * The parameters that the search must not change. If null, it may change any parameter, even one that determines
   * which invariants the system guarantees.
   */
  readonly fixed: Readonly<Record<string, unknown>> | null;
  readonly situations: Situations;
  readonly missingRules: MissingRules;
}

/** An intervention scheduled for later in the run. It's either chosen in advance or picked at random when it's due. */
interface Due {
  readonly at: Micros;
  /**
   * The intervention to apply. If null, a random one is picked when it's due, preferably targeting the node `focus`.
   */
  readonly what: Step["what"] | null;
  readonly focus: NodeId | null;
  /** The kind of random action to take, such as `crash`. If omitted, the kind is chosen at random too. */
  readonly kind?: Move;
}

export class Walk {
  constructor(
    private readonly search: Search,
    private readonly play: Play,
    private readonly weights: SwarmWeights,
    private readonly rng: Rng,
    /** Whether a disabled rule would have changed a node's behavior earlier in this run. */
    private missed: Exclude<Missed, "now">,
  ) {}

  /**
   * Plays the random walk to its end. Some walks take an action, such as a crash, as soon as they start.
   * @param focus The node that this opening action should target.
   * @param first The kind of opening action, or null to choose it at random.
   */
  run(focus: NodeId | null, first: Move | null): void {
    const { play, weights, rng, search } = this;
    const begun = play.time;
    const limit = search.from + MAX_WALK_DURATION;
    const quietUntil = begun + weights.quietPeriod;
    const agenda: Due[] = [];
    let moves = 0;
    let repaired = false;
    let last = quietUntil + (weights.outline?.at(-1)?.after ?? 0);
    const plan = (due: Due): void => {
      const index = agenda.findIndex((other) => other.at > due.at);
      agenda.splice(index < 0 ? agenda.length : index, 0, due);
    };
    const planNext = (after: Micros): void => {
      if (weights.pace !== null)
        plan({ at: after + rng.between(1, 2 * weights.pace), what: null, focus: null });
    };
    if (weights.immediate)
      plan({ at: begun, what: null, focus, ...(first ? { kind: first } : {}) });
    else planNext(quietUntil);
    // Clock drift is harmless by itself, so schedule it early enough for other faults to follow.
    const clocks = rng.weighted(["drift", "skew"] as const, (move) => weights.often[move]);
    for (const { after, move } of weights.outline ?? [])
      plan({ at: begun + after, what: null, focus: null, kind: move });
    if (clocks && weights.outline === null)
      plan({ at: quietUntil + rng.between(0, 3) * SECOND, what: null, focus: null, kind: clocks });

    for (const kind of search.hunting ? (["turn", "tamper"] as const) : []) {
      if (rng.chance(PROBABILITIES.fuzzMove))
        plan({ at: quietUntil + rng.between(0, weights.timeout), what: null, focus: null, kind });
    }

    // Remember which node the last fault hit, so that the next fault can hit it again.
    let lastTarget: NodeId | null = null;
    const applyAction = (at: Micros, action: Action): void => {
      play.act(at, action.what);
      lastTarget = "node" in action.what ? action.what.node : lastTarget;
      last = Math.max(last, at);
      for (const intervention of action.simultaneous ?? [])
        if (play.reproduced === null) play.act(at, intervention);
      search.situations.visit(play, rng, action.what.type, this.missed);
      if (action.after) plan({ at: at + action.after.delay, what: action.after.what, focus: null });
    };
    const makeMove = (at: Micros, focus: NodeId | null, wanted?: Move): void => {
      const left = remainingBudget(search.allowance, play.steps.slice(search.given));
      const target = focus ?? (rng.chance(PROBABILITIES.reusesTarget) ? lastTarget : null);
      const options = new Moves(play.scenario, play.world, left, rng, {
        focus: target,
        fixed: search.fixed,
        operations: weights.operations,
        holdings: () => search.situations.signaturesOf(play.scenario).holdings(play.world),
      });
      const kind = wanted ?? rng.weighted(MOVES, (move) => weights.often[move]);
      const action = kind && options.make(kind);
      if (action) {
        moves++;
        applyAction(at, action);
      }
    };

    while (play.reproduced === null) {
      const watch = repaired ? weights.afterRepair! : weights.timeout;
      const end = Math.min(limit, last + watch);
      const due = agenda[0];
      if (play.next(due === undefined ? end : Math.min(due.at, end))) {
        const trigger = this.findTrigger();
        if (trigger && play.time >= quietUntil && moves < weights.moves)
          plan({
            at: play.time + rng.between(...weights.reaction),
            what: null,
            focus: trigger.node,
          });
        continue;
      }
      if (due === undefined || due.at > end) {
        if (weights.afterRepair === null || repaired || end >= limit) break;
        repaired = true;
        for (const what of repairs(play.world)) {
          if (play.reproduced === null) applyAction(end, { what });
        }
        // Some invariants apply only once requests stop, so try a parameter change, which may turn the requests off.
        if (play.reproduced === null && rng.chance(PROBABILITIES.changesParameterAtEnd))
          makeMove(end, null, "turn");
        // Cancel the remaining scheduled actions so that the system can recover undisturbed.
        agenda.length = 0;
        moves = weights.moves;
        continue;
      }
      agenda.shift();
      if (due.what !== null) {
        if (rejectionReason(play.world, due.what, play.scenario) === null)
          applyAction(due.at, { what: due.what });
        continue;
      }
      if (moves >= weights.moves) continue;
      if (due.focus === null && !due.kind) planNext(Math.max(quietUntil, due.at));
      makeMove(due.at, due.focus, due.kind);
      while (play.reproduced === null && moves < weights.moves && rng.chance(weights.burst))
        makeMove(due.at, due.focus);
    }
  }

  /**
   * Picks an event from the last simulation step for the search to react to, for example with a crash. Returns null if
   * it picks none. It may also save the current state as a starting point for later walks.
   */
  private findTrigger(): TraceEvent | null {
    const { play, weights, rng } = this;
    let trigger: TraceEvent | null = null;
    let occasion: string | null = null;
    for (const event of play.events) {
      occasion = occasionOf(event) ?? occasion;
      const alert = weights.triggers[event.type];
      if (alert !== undefined && alert > 0 && trigger === null && rng.chance(alert))
        trigger = event;
    }
    if (occasion === null) return trigger;
    const misses = this.search.missingRules.isMissed(play, occasion, rng);
    if (misses) this.missed = "earlier";
    this.search.situations.visit(play, rng, occasion, misses ? "now" : this.missed);
    return misses && rng.chance(weights.onMissingRule) ? play.events[0]! : trigger;
  }
}

/** Returns a one-word label for an event that may lead to a new kind of state, or null for a routine event. */
function occasionOf({ type, data }: TraceEvent): string | null {
  if (type === "stateName") return data.to;
  if (type === "log") return data.name;
  if (type === "persist") return type;
  return type === "return" ? data.outcome : null;
}

/** Returns the interventions that restart crashed nodes, resume paused ones, and heal all links. */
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
