/** The rules of splitting and moving, and who keeps them. */
import type { Rule } from "../../../kernel/settings.ts";
import { CATCH_UP, FENCE, SPLIT } from "../messages.ts";
import { SLICER, SPANNER } from "./notes.ts";

export const rules: readonly Rule[] = [
  {
    id: SPLIT,
    label: "split a hot range",
    eli5: "A busy clerk gives away a part of a box of cards. Giving away the whole box would only make another clerk too busy.",
    expert:
      "The balancer may cut a range in two and move one part. Off: it can only move whole ranges, so one hot range keeps its shard hot.",
    source: SLICER,
    realWorld:
      "CockroachDB has split ranges by load since version 19.1. Amazon DynamoDB calls it “split for heat”.",
  },
  {
    id: CATCH_UP,
    label: "send the changes",
    eli5: "The old clerk tells the new one which prices have changed since the cards were copied. Without it the old prices come back.",
    expert:
      "The handover carries all rows written since the copy began. Off: these writes are lost.",
    source: SPANNER,
    realWorld:
      "Spanner’s Movedir moves nearly all data in the background, and the small rest in a transaction.",
  },
  {
    id: FENCE,
    label: "fence the old owner",
    eli5: "The old clerk stops before the new one starts. Without it a new price may be written on a card that is thrown away.",
    expert:
      "The old owner stops serving a range before it sends the handover. Off: it serves until the new owner has confirmed, and writes in that time are lost.",
    source: SPANNER,
    realWorld:
      "Spanner changes the metadata of both owners in one transaction. Google’s Slicer lets assignments overlap unless an application asks for strong consistency.",
  },
];
