/** What a lesson on the five stores is made of: which machine keeps which store, its timers, the knob, the rules. */
import { clientTimers } from "#sdk";
import { causalReplica } from "./causal-machine.ts";
import { gossipReplica } from "./gossip-machine.ts";
import { orderedReplica } from "./ordered-machine.ts";
import type { Store } from "./store.ts";
import { styles } from "./view.ts";

const ordered = { behavior: orderedReplica, timers: ["resend", ...clientTimers] };
const causal = { behavior: causalReplica, timers: ["resend", ...clientTimers] };
const gossip = { behavior: gossipReplica, timers: ["round", ...clientTimers] };

/** What a lesson with each store is made of. */
export const stores = {
  strong: { ...ordered, ...styles.strong },
  sequential: { ...ordered, ...styles.sequential },
  causal: { ...causal, ...styles.causal },
  eventual: { ...gossip, ...styles.eventual },
  weak: { ...gossip, ...styles.weak },
} satisfies Record<Store, unknown>;
