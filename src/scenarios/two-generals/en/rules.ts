/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import { TONIGHT_ONLY, WAIT_FOR_CONFIRMATION } from "../protocol.ts";

export const rules: readonly Rule[] = [
  {
    id: WAIT_FOR_CONFIRMATION,
    label: "wait for confirmation",
    eli5: "You go to the seesaw only if all the paper planes have come that you wait for. Without it you go as soon as you have had the idea.",
    expert:
      "A general attacks only if it has received every message that it expects. Off: it attacks as soon as it knows the plan, and a plan that was lost leaves the first general alone.",
    source: "Gray 1978",
    realWorld:
      "TCP waits: a server hands data on only after the third message of the handshake. TCP Fast Open gives that up to save a round trip, so a server may act on a repeated request (RFC 7413, 2014).",
  },
  {
    id: TONIGHT_ONLY,
    label: "tonight only",
    eli5: "A paper plane from yesterday does not count today.",
    expert:
      "Messages carry the number of their night, and others are ignored. Off: a late confirmation of last night is taken for tonight’s.",
    source: "RFC 9293 §3.5",
    realWorld:
      "TCP keeps it: the main reason for its three-way handshake is that old connection requests, which come late, must not be taken for new ones (RFC 9293, section 3.5).",
  },
];
