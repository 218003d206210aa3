/** Maps each of the five stores to its machine, timers, renderers, and legend. */
import { clientTimers } from "#sdk";
import { causalReplica } from "./causal-machine.ts";
import { gossipReplica } from "./gossip-machine.ts";
import { orderedReplica } from "./ordered-machine.ts";
import type { Store } from "./state.ts";
import { styles } from "./view.ts";

const ordered = { behavior: orderedReplica, timers: ["resend", "timeout", ...clientTimers] };
const causal = { behavior: causalReplica, timers: ["resend", ...clientTimers] };
const gossip = { behavior: gossipReplica, timers: ["round", ...clientTimers] };

export const stores = {
  strong: { ...ordered, ...styles.strong },
  sequential: { ...ordered, ...styles.sequential },
  causal: { ...causal, ...styles.causal },
  eventual: { ...gossip, ...styles.eventual },
  weak: { ...gossip, ...styles.weak },
} satisfies Record<Store, unknown>;
