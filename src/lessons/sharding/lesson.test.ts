import { expect } from "vitest";
import { nodeSelectors, SECOND } from "#sdk";
import { parseActions } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { testLesson } from "../testing/lesson.ts";
import type { Directory } from "../../protocols/sharding/directory.ts";
import { DIRECTORY, SHARD } from "../../protocols/sharding/messages.ts";
import { scenario } from "./scenario.ts";
import type { Shard } from "../../protocols/sharding/shard.ts";

const TRAFFIC = ["hot-range", "even", "newest", "scan", "hot-key", "salted", "none"];
const shards = nodeSelectors<Shard>(SHARD);

/** Moves a range away and back during writes, and then stops the balancer so that the map settles. */
const interventions = parseActions(
  `at 1s client c1 move 300 s3
   at 1.1s client c2 write 420 a
   at 4s client c2 move 300 s2
   at 4.2s client c1 write 420 b
   at 10s set balancer off
   at 10s set traffic none`,
  scriptSchemaOf(scenario),
  0,
);

testLesson(scenario, {
  lasts: 10 * SECOND,
  settings: (seed) => ({
    traffic: TRAFFIC[seed % 7]!,
    placement: seed % 3 === 0 ? "hash" : "range",
    balancer: seed % 5 === 0 ? "off" : "on",
    shards: seed % 200 === 4 ? "100" : seed % 16 === 0 ? "10" : "4",
  }),
  interventions: () => interventions,
  recovered({ world }, seed) {
    const { map } = nodeSelectors<Directory>("directory").getContext(world.node(DIRECTORY))!;
    const served = shards.all(world).flatMap((shard) => shards.getContext(shard)!.ranges);
    expect(
      served.toSorted((a, b) => a.low - b.low),
      `seed ${seed}`,
    ).toEqual(map);
  },
});
