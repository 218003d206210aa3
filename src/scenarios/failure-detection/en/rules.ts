/** The detector's two rules, and who keeps them. */
import type { Rule } from "../../../kernel/settings.ts";
import { TRUST_AGAIN, WATCH_FROM_START } from "../protocol.ts";
import { CHANDRA_TOUEG } from "./notes.ts";

export const rules: readonly Rule[] = [
  {
    id: WATCH_FROM_START,
    label: "watch from the start",
    eli5: "You start counting as soon as you lie down. Without it you never notice a friend who fell asleep before the first knock.",
    expert:
      "A starting node starts a timeout for every peer. Off: only a heartbeat starts it, so a peer that crashes before its first one is never suspected.",
    source: CHANDRA_TOUEG,
    realWorld:
      "Akka Cluster has the setting expected-response-after for this: it starts failure detection even if no heartbeat has arrived.",
  },
  {
    id: TRUST_AGAIN,
    label: "trust again",
    eli5: "When you hear a knock, you change your mind. Without it one mistake lasts all night.",
    expert:
      "A heartbeat from a suspected peer ends the suspicion. Off: every false alarm is final.",
    source: CHANDRA_TOUEG,
    realWorld:
      "Akka Cluster marks an unreachable node as reachable again when all nodes that monitor it hear from it again.",
  },
];
