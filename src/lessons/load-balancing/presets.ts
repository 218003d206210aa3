/** The lab's presets, which inject faults and traffic spikes. */
import { afterMs, ifFound, later, definePresets, type NodeId, type World } from "#sdk";
import { queueAt, serversIn } from "../../protocols/load-balancing/selectors.ts";
import { presetTexts } from "./text.ts";

/** Returns the running server with the most requests. The first one wins a tie. */
function busiest(world: World): NodeId | null {
  const up = serversIn(world).filter(({ status }) => status === "up");
  const most = Math.max(...up.map(queueAt));
  return up.find((node) => queueAt(node) === most)?.spec.id ?? null;
}

/** The number of requests in a traffic spike. */
const RUSH = 20;

export const faultPresets = definePresets(presetTexts, {
  "slow-server": ({ settings }) => [
    `set speed ${settings.parameters["speed"] === "25%" ? "100%" : "25%"}`,
  ],
  kill: ifFound(busiest, (server, world) => [
    `crash ${server}`,
    `at ${later(world, 6)} restart ${server}`,
  ]),
  nap: ifFound(busiest, (server, world) => [
    `pause ${server}`,
    `at ${later(world, 3)} resume ${server}`,
  ]),
  blip: (world) => ["cut lb-s1", afterMs(world, 400, "heal lb-s1")],
  rush: () => Array.from({ length: RUSH }, () => "client c1 request"),
});
