/**
 * Measures the engine on five Raft servers and a client, about 60,000 messages per round. Use `--against COMMIT` for a
 * baseline.
 */
import { SECOND } from "../../src/sim/time.ts";
import { script, steady } from "./steady-raft.ts";
import { reportThroughput } from "./throughput.ts";

reportThroughput("5 Raft servers", steady, script, 3_600 * SECOND);
