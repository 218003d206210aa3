/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import { HOLD_BACK_QUEUE } from "../protocol.ts";

export const rules: readonly Rule[] = [
  {
    id: HOLD_BACK_QUEUE,
    label: "hold-back queue",
    eli5: "A card that has come too early waits in the drawer.",
    expert:
      "A message is delivered only after all that its stamp counts. Off: it is delivered the moment it is received, so an answer may show before its question.",
    source: "Birman, Schiper and Stephenson 1991",
    realWorld:
      "The Isis toolkit kept it in its CBCAST (1991). Libraries for shared documents keep it today: Loro reports changes as pending until the ones that they depend on have come.",
  },
];
