/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import { FIFO_CHANNELS, RECORD_CHANNELS } from "../state.ts";

const source = "Chandy and Lamport 1985";

export const rules: readonly Rule[] = [
  {
    id: FIFO_CHANNELS,
    label: "FIFO channels",
    eli5: "In a pipe no marble can pass the purple ball, and the ball can pass no marble.",
    expert:
      "Each channel hands its messages over in the order in which they were sent. Off: a payment that overtakes a marker is counted twice, and one that a marker overtakes is missed.",
    source,
    realWorld:
      "Apache Flink keeps it for aligned checkpoints: barriers never overtake records. Since Flink 1.11 they may, in unaligned checkpoints, but then the overtaken records are stored.",
  },
  {
    id: RECORD_CHANNELS,
    label: "record channels",
    eli5: "Marbles that are still rolling count, too.",
    expert:
      "A bank records the payments that come after it has recorded its balance and before their channel’s marker. Off: money that crosses the cut is in no part of the snapshot.",
    source,
    realWorld:
      "Apache Flink’s unaligned checkpoints store the records that are on their way. Its aligned checkpoints need not: an operator waits until the barrier has come on all its inputs.",
  },
];
