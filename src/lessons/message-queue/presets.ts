/** What goes wrong with a job that is handed over now, as lines of script. */
import { ifFound, MILLISECOND, definePresets, soon, type NodeId, type World } from "#sdk";
import { pollsOf, WORKER } from "../../protocols/message-queue/selectors.ts";
import { presetTexts } from "./text.ts";

export const SENDS = "client p1 send job";
export const SENDS_POISON = "client p1 send poison";

/** A request that ends so soon may be replaced by the next one before a job comes. */
const SOON = 400 * MILLISECOND;

/** The worker that gets the next job, if that is sent now and arrives; null while that is not certain. */
export function nextWorker(world: World): NodeId | null {
  const [first] = pollsOf(world);
  return first !== undefined && first.until > world.time + SOON ? first.worker : null;
}

/**
 * A job goes out to the next worker. It is there after 300 to 400 ms and takes 500 to 800: so many ms after it is sent, it is in the
 * worker's hands.
 */
const MID_JOB_MS = 550;

/** The worker crashes with the job in its hands. Somebody else gets it when the visibility timeout is over; the worker comes back. */
export const crashMidJob = ifFound(nextWorker, (worker, world) => [
  SENDS,
  soon(world, MID_JOB_MS, `crash ${worker}`),
  soon(world, 4_500, `restart ${worker}`),
]);

/** The worker does the job, and its acknowledgement is lost. */
export const ackLost = ifFound(nextWorker, (worker, world) => [
  SENDS,
  soon(world, MID_JOB_MS, `cut ${worker}>broker`),
  soon(world, 1_600, `heal ${worker}>broker`),
]);

/** A worker with a job in its hands, the first by name; null while there is none. */
function busyWorker({ nodes }: World): NodeId | null {
  return (
    nodes.find(({ status, stateName }) => status === "up" && stateName === "working")?.spec.id ??
    null
  );
}

// A node that is busy loses what it holds; while nobody is, a job is sent to somebody who will be.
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
