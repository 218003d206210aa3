/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import { NEWEST_ONLY } from "../protocol.ts";

export const rules: readonly Rule[] = [
  {
    id: NEWEST_ONLY,
    label: "newest only",
    eli5: "A board throws away a bulletin with a lower number than the one it shows.",
    expert: "A receiver discards what is not newer. Off: it shows whatever comes last.",
    source: "RFC 3550, section 5.1",
    realWorld:
      "RTP numbers the packets of a call, so that their receiver can put them back in order and notice which are missing (RFC 3550, section 5.1).",
  },
];
