import type { Term } from "#sdk";

const TOPIC = "Time and order";

export const terms: readonly Term[] = [
  {
    id: "wall-clock",
    term: "wall clock",
    also: ["physical clock", "time-of-day clock"],
    about: TOPIC,
    eli5: "An ordinary clock. Someone can set it forward or back.",
    expert:
      "A clock that reports the time of day and is set externally, for example by NTP. It can jump forward or backward. A monotonic clock never jumps, but it measures only elapsed time.",
    related: ["local-clock", "monotonic-clock", "clock-skew"],
  },
  {
    id: "clock-skew",
    term: "clock skew",
    also: ["offset", "clock offset"],
    about: TOPIC,
    eli5: "The difference between two clocks at the same moment.",
    expert:
      "The difference between two clocks’ readings at one instant. Some sources call it the offset. Its bound is often written ε. Drift is the rate at which skew grows.",
    related: ["clock-drift", "wall-clock"],
  },
  {
    id: "lost-update",
    term: "lost update",
    about: TOPIC,
    eli5: "You were told that your change was saved, but it’s gone.",
    expert:
      "An acknowledged write is discarded in favor of another one: either a write that didn’t know about it or, worse, the write that it was meant to replace.",
    related: ["last-write-wins", "happened-before"],
  },
  {
    id: "hybrid-logical-clock",
    term: "hybrid logical clock",
    also: ["HLC", "hybrid time"],
    about: TOPIC,
    eli5: "You remember the latest time you’ve seen, and you count up from there until your clock catches up.",
    expert:
      "A timestamp (l, c), where l is the highest physical time seen so far and c counts events with that l. It satisfies the clock condition, and if no clock is ever off by more than ε, neither is l (Kulkarni et al. 2014).",
    related: ["lamport-clock", "clock-condition", "wall-clock", "clock-skew"],
  },
];
