/** The root's invariants. None of them depends on message delays, clocks, or disks. */
import {
  firstEventId,
  defineChecks,
  nodeSelectors,
  violated,
  checkedUnless,
  nodeFault,
} from "#sdk";
import { invariantInfo, verdicts, type logEvents } from "./text.ts";
import type { SearchMessage } from "./messages.ts";
import { ROOT, type Root } from "./root.ts";
import { tuning } from "./settings.ts";
import { bestScores, secondReplica, shardsUpTo } from "./shards.ts";

const { defineInvariant } = defineChecks<typeof logEvents, SearchMessage>();
const roots = nodeSelectors<Root>(ROOT);

/** Compares each reply with a full search of the shards that responded. */
export const honestResult = defineInvariant<null>({
  ...invariantInfo.honestResult,
  start: () => null,
  on: {
    send: {
      ClientReply(_, { value }, { id }, world) {
        const { word, shards, searched, missing } = roots.getContext(world.node(ROOT))!;
        const answered = shardsUpTo(shards).filter((shard) => !missing.includes(shard));
        const expected = bestScores(answered, word);
        const evidence = { nodes: [ROOT], events: [id] };
        if (searched !== answered.length)
          return violated({ ...verdicts.miscounted(searched, answered.length), ...evidence });
        return value === expected
          ? null
          : violated({ ...verdicts.wrongHits(expected), ...evidence });
      },
    },
  },
});

/** Remembers the shards whose second replica was queried during this search. */
export const bothReplicasQueried = defineInvariant<readonly number[]>({
  ...invariantInfo.bothReplicasAsked,
  start: () => [],
  on: {
    send: {
      Query: (queried, { shard }, { peer }, { settings }) =>
        peer === secondReplica(shard, tuning(settings).servers) ? [...queried, shard] : queried,
    },
    log: {
      scattered: () => [],
      replied(queried, { searched, shards }, { id }, world) {
        const shard = roots
          .getContext(world.node(ROOT))!
          .missing.find((value) => !queried.includes(value));
        if (searched === shards || shard === undefined) return queried;
        const replica = secondReplica(shard, tuning(world.settings).servers);
        return violated({ ...verdicts.notAsked(shard, replica), nodes: [ROOT], events: [id] });
      },
    },
  },
});

/** This invariant is violated when the root is waiting and no timer, message, or slow leaf can end the wait. */
const searchEnds = defineInvariant<null>({
  ...invariantInfo.everySearchEnds,
  start: () => null,
  step(_, step, world) {
    const { status, stateName, timers } = world.node(ROOT);
    if (status !== "up" || stateName === "idle" || timers.length > 0) return null;
    const search = roots.getContext(world.node(ROOT));
    if (
      !search ||
      world.arriving().length > 0 ||
      world.nodes.some((node) => node.stateName === "slow")
    )
      return null;
    return violated({
      ...verdicts.hangs(search.missing[0]!),
      nodes: [ROOT],
      events: [firstEventId(step)],
    });
  },
});

export const everySearchEnds = checkedUnless(searchEnds, (world) =>
  world.node(ROOT).status === "up" && !world.holdTimers ? null : nodeFault(world, ROOT),
);
