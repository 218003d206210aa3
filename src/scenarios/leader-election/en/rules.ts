/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import { OK_SILENCES, SWALLOW_SMALLER } from "../election.ts";

export const rules: readonly Rule[] = [
  {
    id: OK_SILENCES,
    label: "OK silences",
    eli5: "If a taller friend answers, you keep quiet. Without it you call yourself captain all the same.",
    expert:
      "Bully: an OK from a stronger node ends one’s own candidacy. Off: the node ignores it and declares itself leader when its timeout ends.",
    source: "Garcia-Molina 1982",
    realWorld:
      "VRRP keeps it: a router that hears of a higher priority stays a backup. If these messages do not get through, the backup becomes a second master.",
  },
  {
    id: SWALLOW_SMALLER,
    label: "swallow smaller",
    eli5: "A tall friend throws the cards of shorter ones away. Without it every card comes back, and everybody is captain.",
    expert:
      "Ring: a node takes weaker candidates off the ring. Off: every candidacy comes back to its sender, and each declares itself leader.",
    source: "Chang & Roberts 1979",
    realWorld:
      "Token Ring keeps it: where several adapters claim to be the active monitor, one with a higher address puts its own in place of a lower one that comes by (IEEE 802.5, monitor contention).",
  },
];
