/**
 * Measures the engine on 1,000 members that never stop spreading a rumor, about 30,000 messages per round. Use
 * `--against COMMIT` for a baseline.
 */
import { emptyScript } from "../../src/sim/intervention.ts";
import { SECOND } from "../../src/sim/time.ts";
import { scenario } from "../../src/lessons/gossip/scenario.ts";
import { reportThroughput } from "./throughput.ts";

const script = { ...emptyScript(scenario.id, 7), parameters: { members: "1000", k: "never" } };
reportThroughput("1,000 members", scenario, script, 20 * SECOND);
