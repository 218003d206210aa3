import { expect } from "vitest";
import { nodeSelectors, SECOND } from "#sdk";
import { testLesson } from "../testing/lesson.ts";
import { isWhole } from "../../protocols/peer-to-peer/bitfield.ts";
import { scenario } from "./scenario.ts";
import { PEER, type SwarmNode } from "../../protocols/peer-to-peer/state.ts";

const { all, contextOrDisk } = nodeSelectors<SwarmNode>(PEER);

testLesson(scenario, {
  lasts: 15 * SECOND,
  settings: (seed) => ({
    peers: seed % 5 === 0 ? "10" : "4",
    uplink: seed % 3 === 0 ? "10" : "1",
    riders: seed % 4 === 0 ? "some" : "none",
    sharing: seed % 21 === 0 ? "off" : "on",
  }),
  recovered({ world }, seed) {
    const lacking = all(world).filter((node) => !isWhole(contextOrDisk(node).have ?? "0"));
    expect(
      lacking.map(({ spec }) => spec.id),
      `seed ${seed}`,
    ).toEqual([]);
  },
});
