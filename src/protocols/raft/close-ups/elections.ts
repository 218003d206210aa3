/** A close-up of the election timers. */
import { figureMetric, SECOND, type Bar } from "#sdk";
import { raftOf, serversOf } from "../selectors.ts";

/** Shows how long each server will wait before it starts an election. */
export const timers = figureMetric("timers", (world) => {
  const servers = serversOf(world);
  const left = servers.map(({ timers }) => {
    const timer = timers.find(({ label }) => label === "electionTimeout");
    return timer ? Math.max(0, timer.time - world.time) / SECOND : null;
  });
  const longest = Math.max(1, ...servers.map((node) => raftOf(node)?.config.electionHigh ?? 0));
  const bars = servers.map(({ spec: { id: label }, status, stateName }, i): Bar => {
    const value = left[i] ?? null;
    if (value === null)
      return { label, value: 0, text: status === "up" ? "leader" : "down", state: "idle" };
    return {
      label,
      value,
      text: `${value.toFixed(1)} s`,
      tone: stateName === "follower" ? "follower" : "candidate",
    };
  });
  return {
    type: "bars",
    title: "Time left on each election timer",
    direction: "rows",
    max: longest / SECOND,
    bars,
  };
});
