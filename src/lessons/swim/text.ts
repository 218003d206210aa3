/** The text that this lesson shows to learners. */
import type { Rule } from "#sdk";
import { INCARNATION, INDIRECT_PROBE, SUSPICION } from "../../protocols/swim/parameters.ts";

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: SUSPICION,
    label: "suspicion",
    eli5: "A child who is not heard first gets a question mark, and a candle’s time to say “I’m here!”. Without it, a name is crossed out at the first silence.",
    expert:
      "A failed probe makes a suspect; only after the suspicion time-out without a refutation is it confirmed as failed. Off: a failed probe is the verdict, so each member that is slow for a moment is declared failed.",
    source: "Das, Gupta & Motivala 2002 §4.2",
    realWorld:
      "Ringpop gave its suspects five seconds (pull request 15, 2015), memberlist at least four probe intervals in a local network. Consul on small cloud machines kept losing healthy members that were short of processor time (issue 1212); since version 0.7 (2016) a suspicion lasts longer while few others share it.",
  },
  {
    id: INDIRECT_PROBE,
    label: "indirect probe",
    eli5: "A child who hears nothing asks others to call, too. Without it, one noisy gap between two tents is enough, and a child that is there gets a question mark.",
    expert:
      "After a round trip without an ack, k other members are asked to ping: k + 1 ways in place of one. Off: a single lossy or cut link makes a healthy member a suspect, again and again.",
    source: "Das, Gupta & Motivala 2002 §3.1",
    realWorld:
      "Ringpop’s ping-reqs once lacked a required field, so every failed ping made a suspect, whatever others could reach; it showed as members that turned suspect and back to alive (pull request 50, 2015). DAOS suspected at the first silent direct ping until 2022 (DAOS-11274).",
  },
  {
    id: INCARNATION,
    label: "incarnation",
    eli5: "A child who hears that it is missed hangs out one more lamp: so all see that this “I’m here!” is newer than the worry. Without lamps nobody believes it.",
    expert:
      "Only the suspected member raises its incarnation number, and Alive with a higher one overrides Suspect. Off: no Alive is newer than the suspicion, so each suspicion ends in a confirmation.",
    source: "Das, Gupta & Motivala 2002 §4.2",
    realWorld:
      "Ringpop took the wall clock in milliseconds for the number; two refutations within one millisecond were none (issue 298, 2016), and logical clocks were asked for (issue 40, 2015). Cassandra’s nodes gossip a generation, taken from the clock at their start, and a version.",
  },
];

/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "cut-one-link": {
    label: "Cut one link",
    key: "L",
    help: "n1 and n2 cannot hear each other any more; everybody else hears both.",
  },
  crash: {
    label: "Crash a member",
    key: "K",
    help: "n6 (or the last member) crashes; if it is down, it restarts.",
  },
  "short-pause": {
    label: "Short pause",
    key: "S",
    help: "n4 (or the last member) does nothing for two and a half seconds, as in a long garbage collection.",
  },
  "long-pause": {
    label: "Long pause",
    key: "D",
    help: "n4 (or the last member) does nothing for longer than a suspicion lasts.",
  },
  deaf: {
    label: "n5 can’t receive",
    key: "A",
    help: "n5 (or the last member) hears nobody any more; what it says is heard.",
  },
  halves: {
    label: "Partition in half",
    key: "V",
    help: "The group falls apart into two halves, for longer than a suspicion lasts.",
  },
};
