/** Scripts that make something go wrong with a job. */
import { ifFound, MILLISECOND, definePresets, soon, type NodeId, type World } from "#sdk";
import { pollsOf, WORKER } from "../../protocols/message-queue/selectors.ts";
import { presetTexts } from "./text.ts";

export const SENDS = "client p1 send job";
export const SENDS_POISON = "client p1 send poison";

/** A poll that expires within this time might be replaced before a job arrives. */
const SOON = 400 * MILLISECOND;

/** Returns the worker that would get a job sent now, or null if that's uncertain. */
export function nextWorker(world: World): NodeId | null {
  const [first] = pollsOf(world);
  return first !== undefined && first.until > world.time + SOON ? first.worker : null;
}

/**
 * The time after sending at which a job is sure to be in progress. It reaches the worker in 300 to 400 ms and takes
 * 500 to 800 ms.
 */
const MID_JOB_MS = 550;

/** Crashes the next worker in the middle of its job, and restarts it after the visibility timeout. */
export const crashMidJob = ifFound(nextWorker, (worker, world) => [
  SENDS,
  soon(world, MID_JOB_MS, `crash ${worker}`),
  soon(world, 4_500, `restart ${worker}`),
]);

/** Loses the ack for the next worker's job. */
export const ackLost = ifFound(nextWorker, (worker, world) => [
  SENDS,
  soon(world, MID_JOB_MS, `cut ${worker}>broker`),
  soon(world, 1_600, `heal ${worker}>broker`),
]);

/** Returns the first worker that's busy, or null. */
function busyWorker({ nodes }: World): NodeId | null {
  return (
    nodes.find(({ status, stateName }) => status === "up" && stateName === "working")?.spec.id ??
    null
  );
}

// If no worker is busy, the first two presets send a job first.
export const faultPresets = definePresets(presetTexts, {
  "crash-worker"(world) {
    const busy = busyWorker(world);
    if (busy === null) return crashMidJob(world);
    return [`crash ${busy}`, soon(world, 4_000, `restart ${busy}`)];
  },
  "lose-ack"(world) {
    const busy = busyWorker(world);
    if (busy === null) return ackLost(world);
    return [`cut ${busy}>broker`, soon(world, 1_100, `heal ${busy}>broker`)];
  },
  "long-pause"(world) {
    const up = world.nodes.find(({ spec, status }) => spec.kind === WORKER && status === "up");
    const worker = busyWorker(world) ?? up?.spec.id;
    return worker ? [`pause ${worker}`, soon(world, 5_000, `resume ${worker}`)] : [];
  },
  poison: () => [SENDS_POISON],
  rush: ({ settings }) => [
    settings.parameters["workload"] === "rush" ? "set workload on" : "set workload rush",
  ],
});
