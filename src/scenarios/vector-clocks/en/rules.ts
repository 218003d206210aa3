/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import { DURABLE_CLOCK, MERGE_ON_RECEIVE } from "../protocol.ts";

export const rules: readonly Rule[] = [
  {
    id: MERGE_ON_RECEIVE,
    label: "merge on receive",
    eli5: "Who reads a letter copies every higher number from it onto its own sheet. Without it, the sheet does not know what the letter told.",
    expert:
      "A receipt takes the componentwise maximum of its own clock and the message’s before it ticks. Off: it only ticks, and the sending looks concurrent with its own receipt.",
    source: "Fidge 1988; Mattern 1989",
    realWorld:
      "Riak CS wrote a file’s manifest without first reading the clock of the one before it: versions that came one after the other looked concurrent and piled up as siblings under load. Since 2014 it can read first (basho/riak_cs pull request 1011).",
  },
  {
    id: DURABLE_CLOCK,
    label: "durable clock",
    eli5: "The sheet is kept in a drawer, so that a nap does not make one count from nothing again.",
    expert:
      "The clock is on disk before anything bears it. Off: after a restart a process counts from zero, names its events a second time, and its newer ones look older.",
    source: "Fidge 1988: a component never decreases",
    realWorld:
      "Riak, 2013 to 2015: a node that had lost its entry for a key began to count anew; its new write looked older than the others’ copies and was repaired out of existence. Each such beginning got a name of its own, a per-key epoch (basho/riak_kv issue 679, pull request 1094).",
  },
];
