/** The faults and setups that the lab offers as buttons. */
import { ifFound, later, definePresets, type NodeId, type World } from "#sdk";
import { presetTexts } from "./text.ts";

/** Returns a running node. The choice changes as the run advances. */
export function pickLiveNode({ nodes, steps }: World): NodeId | null {
  for (let i = 0; i < nodes.length; i++) {
    const { spec, status } = nodes[(37 * steps + i) % nodes.length]!;
    if (status === "up") return spec.id;
  }
  return null;
}

function idsOf({ nodes }: World): NodeId[] {
  return nodes.map(({ spec }) => spec.id);
}

export const faultPresets = definePresets(presetTexts, {
  news: ifFound(pickLiveNode, (node) => [`fire ${node} news`]),
  "bad-lines": (world) => ["loss all 50%", `at ${later(world, 6)} loss all 0%`],
  river: (world) => {
    const ids = idsOf(world);
    const half = Math.ceil(ids.length / 2);
    const sides = [ids.slice(0, half), ids.slice(half)].map((side) => side.join(" "));
    return [`partition ${sides.join(" | ")}`, `at ${later(world, 8)} heal`];
  },
  away: (world) => {
    const { nodes } = world;
    const up = nodes.filter(({ status }) => status === "up");
    const picks = [1, 2, 3, 4, 5].flatMap((i) => {
      const node = up[Math.floor((i * up.length) / 6)];
      return node ? [node.spec.id] : [];
    });
    // In a small group, several picks are the same member.
    const some = [...new Set(picks)];
    return [
      ...some.map((node) => `crash ${node}`),
      ...some.map((node) => `at ${later(world, 7)} restart ${node}`),
    ];
  },
  faint: ifFound(pickLiveNode, (node, world) => [
    `fire ${node} news`,
    `crash ${node}`,
    `at ${later(world, 2)} restart ${node}`,
  ]),
  thousand: ["seed 1", "set members 1000", "set k never"],
});
