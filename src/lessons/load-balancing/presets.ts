/** What goes wrong behind a balancer, one key each. */
import { afterMs, ifFound, later, definePresets, type NodeId, type World } from "#sdk";
import { queueAt, serversIn } from "../../protocols/load-balancing/selectors.ts";
import { presetTexts } from "./text.ts";

/** The server that is up and has most to do; the first of several. */
function busiest(world: World): NodeId | null {
  const up = serversIn(world).filter(({ status }) => status === "up");
  const most = Math.max(...up.map(queueAt));
  return up.find((node) => queueAt(node) === most)?.spec.id ?? null;
}

/** So many come at once. */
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
