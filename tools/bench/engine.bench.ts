/** The engine on five Raft servers and a client: some 60,000 messages a round. Its baseline is an older build: `--against COMMIT`. */
import { SECOND } from "../../src/sim/time.ts";
import { script, steady } from "./steady-raft.ts";
import { reportThroughput } from "./throughput.ts";

reportThroughput("5 Raft servers", steady, script, 3_600 * SECOND);
