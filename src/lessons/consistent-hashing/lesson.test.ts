import { expect } from "vitest";
import { between, drawAgain, pick, SECOND, streamOf } from "#sdk";
import type { TimedIntervention } from "../../sim/intervention.ts";
import { PLACEMENTS, tableOf } from "../../protocols/consistent-hashing/placement.ts";
import {
  changeIn,
  keysIn,
  nodesIn,
  storeOf,
  unsettledIn,
} from "../../protocols/consistent-hashing/selectors.ts";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

const FAULT_DURATION = 6 * SECOND;
const IDS = scenario.nodes.filter(({ kind }) => kind === "node").map(({ id }) => id);

testLesson(scenario, {
  lasts: FAULT_DURATION,
  quietFrom: FAULT_DURATION,
  settings: (seed) => ({ placement: PLACEMENTS[seed % PLACEMENTS.length]! }),
  // Add random joins and leaves, and one change of placement.
  interventions(seed) {
    const random = streamOf(seed, "comings") >>> 0;
    return Array.from({ length: 5 }, (_, i): TimedIntervention => {
      const at = between(drawAgain(random, 4 * i), 0, FAULT_DURATION - SECOND);
      const value = pick(drawAgain(random, 4 * i + 1), IDS);
      const f = pick(drawAgain(random, 4 * i + 2), ["join", "leave"]);
      const placement = pick(drawAgain(random, 4 * i + 3), PLACEMENTS);
      return i === 4
        ? { at, what: { type: "set", parameter: "placement", value: placement } }
        : { at, what: { type: "client", client: "c1", operation: { f, value } } };
    });
  },
  recovered({ world }, seed) {
    expect(unsettledIn(world), `seed ${seed}: all have settled`).toEqual([]);
    const table = tableOf(changeIn(world).now, keysIn(world));
    for (const node of nodesIn(world)) {
      const { id } = node.spec;
      const own = Object.keys(table).filter((key) => table[key] === id);
      expect(Object.keys(storeOf(node)).toSorted(), `seed ${seed}: ${id}`).toEqual(own.toSorted());
    }
    for (const client of ["c1", "c2"])
      expect(world.node(client).stateName, `seed ${seed}: ${client}`).toBe("idle");
  },
});
