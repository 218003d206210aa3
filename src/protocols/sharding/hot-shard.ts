/** Checks that the balancer relieves the hot shards that it finds, and says when it can’t look for them. */
import {
  defineChecks,
  groupFault,
  HOLDS,
  isDisturbance,
  notChecked,
  notGuaranteed,
  SECOND,
  violated,
  wipeFault,
  type CheckResult,
  type EventId,
  type Micros,
  type NodeId,
  type World,
} from "#sdk";
import { HOT } from "./balancer.ts";
import { POLL_TIMEOUT, RESEND } from "./directory.ts";
import { DIRECTORY } from "./messages.ts";
import { directoryIn, moveFault, shards } from "./selectors.ts";
import { invariantInfo, results, type logEvents } from "./text.ts";

/** After a repair, the directory repeats its order, and the move then takes six messages. */
const MOVE_WITHIN: Micros = RESEND + 3 * SECOND;
const REVIEW_INTERVAL: Micros = SECOND / 2;

interface Relief {
  /** The consecutive polls that found a hot shard and no helpful move. */
  readonly polls: readonly EventId[];
  /** The violation that results from three such polls. It's permanent. */
  readonly neglect: CheckResult | null;
  /** The hot shard that the current move is supposed to relieve. */
  readonly waiting: {
    readonly shard: NodeId;
    readonly since: Micros;
    readonly event: EventId;
  } | null;
  /** The time of the last fault or repair. */
  readonly stableSince: Micros;
  readonly nextReview: Micros;
  readonly result: CheckResult;
}

/** Describes why the directory can’t see every shard’s load. */
function pollFault(world: World): string | null {
  if (world.settings.parameters["balancer"] !== "on") return "the balancer is off";
  for (const shard of shards.names(world)) {
    const fault = groupFault(world, [DIRECTORY, shard], { maxDelay: POLL_TIMEOUT / 2 - 1 });
    if (fault !== null) return fault;
  }
  return wipeFault(world, [DIRECTORY, ...shards.names(world)]);
}

function review({ neglect, waiting, stableSince }: Relief, world: World): CheckResult {
  if (neglect) return neglect;
  const { move } = directoryIn(world);
  const fault = move ? moveFault(world, move) : null;
  if (move && waiting && world.time - waiting.since > MOVE_WITHIN) {
    const { shard, since, event } = waiting;
    const target = move.range.owner;
    const evidence = {
      ...results.moveStuck(shard, target, since),
      nodes: [shard, target],
      events: [event],
    };
    const isRecovering = world.time - stableSince <= MOVE_WITHIN;
    const reason = fault ?? (isRecovering ? "the system is still recovering" : null);
    return reason === null ? violated(evidence).result : notGuaranteed(evidence, reason);
  }
  const obstacle = fault ?? pollFault(world);
  return obstacle === null ? HOLDS : notChecked(obstacle);
}

export const hotShardRelieved = defineChecks<typeof logEvents>().defineMonitor<Relief>({
  ...invariantInfo.hotShardRelieved,
  start: () => ({
    polls: [],
    neglect: null,
    waiting: null,
    stableSince: 0,
    nextReview: 0,
    result: HOLDS,
  }),
  on: {
    log: {
      ordered: (state) => ({ ...state, polls: [] }),
      balanced: (state) => ({ ...state, polls: [], waiting: null }),
      moved: (state) => ({ ...state, waiting: null, nextReview: 0 }),
      hot(state, { shard, load, peak, mean, relief }, { id, time }) {
        if (relief) return { ...state, polls: [], waiting: { shard, since: time, event: id } };
        // One key can’t be split, so the most popular key’s load doesn’t count.
        const polls = load - peak <= HOT * mean ? [] : [...state.polls, id];
        if (polls.length < 3 || state.neglect) return { ...state, polls: polls.slice(-2) };
        const { result } = violated({
          ...results.staysHot(shard, load / mean),
          nodes: [shard],
          events: polls,
        });
        return { ...state, neglect: result, nextReview: 0 };
      },
    },
  },
  step(before, { events }, world) {
    const isDisturbed = events.some(isDisturbance);
    if (!isDisturbed && world.time < before.nextReview) return before;
    // A stalled connection recovers without an intervention, so it counts as a disturbance for as long as it lasts.
    const stableSince = isDisturbed || world.connections.size > 0 ? world.time : before.stableSince;
    const state = { ...before, stableSince, nextReview: world.time + REVIEW_INTERVAL };
    return { ...state, result: review(state, world) };
  },
  check: ({ result }) => result,
});
