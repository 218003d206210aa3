/** Five Raft servers in steady state with a client. */
import { emptyScript } from "../../src/sim/intervention.ts";
import { scenario } from "../../src/lessons/raft-election/scenario.ts";

export const script = emptyScript(scenario.id, 7);
export const steady = scenario;
