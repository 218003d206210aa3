import { expect } from "vitest";
import { SECOND } from "#sdk";
import { testLesson } from "../testing/lesson.ts";
import { chainIn, servers } from "../../protocols/chain-replication/invariants.ts";
import { scenario } from "./scenario.ts";

testLesson(scenario, {
  lasts: 15 * SECOND,
  quietFrom: 15 * SECOND,
  settings: (seed) => ({
    reads: seed % 2 === 0 ? "tail" : "apportioned",
    replicas: seed % 10 < 2 ? "5" : "3",
    load: seed % 25 === 0 ? "on" : "off",
  }),
  recovered({ world }, seed) {
    const replicas = servers.all(world).map((node) => servers.getContext(node)!.replica);
    expect(chainIn(world), `seed ${seed}`).toHaveLength(replicas.length);
    for (const replica of replicas)
      expect(replica, `seed ${seed}`).toEqual({ ...replicas[0], sent: [] });
  },
});
