/** The nodes that the lesson and the tests share. */
import { nodeGroup, MILLISECOND, SECOND, type NodeSpec, type QueueConfig } from "#sdk";
import { callerNode } from "./caller.ts";
import { serverNode } from "./server.ts";
import { CALLER, SERVER, type CallerConfig } from "./state.ts";

const SERVICE = 200 * MILLISECOND;
const WORKERS = 4;

const serverConfig: QueueConfig = { workers: WORKERS, service: SERVICE, resets: CALLER };

export const callerConfig: CallerConfig = {
  server: "s1",
  service: SERVICE,
  workers: WORKERS,
  timeout: 2 * SECOND,
  backoff: 500 * MILLISECOND,
  longest: 4 * SECOND,
  window: 10,
  threshold: 0.5,
  sleepWindow: 2 * SECOND,
  ratio: 0.1,
  saved: 5,
};

/** The callers `c1`, `c2`, and `c3`, and the server `s1`. */
export const callingNodes: readonly NodeSpec[] = [
  ...nodeGroup(["c1", "c2", "c3"], { kind: CALLER, behavior: callerNode, config: callerConfig }),
  { id: "s1", kind: SERVER, behavior: serverNode, config: serverConfig },
];

/** All timer names. Per-request timers don't appear in a chart, so they have to be listed. */
export const callingTimers: readonly string[] = [
  "arrival",
  "timeout",
  "backoff",
  "sleepWindow",
  "serviceTime",
];
