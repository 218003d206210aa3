import { expect } from "vitest";
import { SECOND } from "#sdk";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";
import { servers } from "../../protocols/multi-paxos/state.ts";

const QUORUMS = ["majority", "2", "majority", "1", "all"];

testLesson(scenario, {
  lasts: 12 * SECOND,
  quietFrom: 14 * SECOND,
  settings: (seed) => ({ servers: seed % 3 === 0 ? "5" : "3", quorum: QUORUMS[seed % 5]! }),
  recovered({ world }, seed) {
    const all = servers.all(world);
    const leaders = all.filter(({ stateName }) => stateName.startsWith("leader"));
    expect(leaders.length, `seed ${seed}`).toBe(1);
    const { log, proposals } = servers.getContext(leaders[0]!)!;
    expect(proposals, `seed ${seed}`).toEqual([]);
    for (const node of all)
      expect(servers.getContext(node)!.log.machine, `seed ${seed}`).toEqual(log.machine);
  },
});
