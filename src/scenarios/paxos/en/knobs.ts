/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "start",
    label: "Start rounds",
    help: "Whether proposers begin rounds by themselves, or only when a hand rings their timers, “begin” and “again”.",
    atStart: true,
    values: [
      {
        value: "self",
        label: "Automatically",
        help: "Each after 0.4 to 1.2 s, and again 6 s after a round that came through.",
      },
      { value: "hand", label: "Manually", help: "Only a failed round is tried again by itself." },
    ],
  },
  {
    id: "acceptors",
    label: "Acceptors",
    help: "How many there are, from 3 to 5. A majority of 5 is 3, of 4 also 3, of 3 it is 2.",
    atStart: true,
    values: [
      { value: "5", label: "5", help: "Two may be down." },
      { value: "4", label: "4", help: "One may be down: no more than of 3." },
      { value: "3", label: "3", help: "One may be down." },
    ],
  },
  {
    id: "proposers",
    label: "Proposers",
    help: "How many want another value each, 2 or 3.",
    atStart: true,
    values: [
      { value: "2", label: "2", help: "fig and kiwi; odd numbers and even ones." },
      { value: "3", label: "3", help: "fig, kiwi and plum; every third number each." },
    ],
  },
  {
    id: "disks",
    label: "Acceptor disk speed",
    help: "How long an acceptor writes before it answers, 40 ms or 400 ms. The longer, the easier a round is overtaken.",
    atStart: true,
    values: [
      { value: "slow", label: "Slow (400 ms)" },
      { value: "fast", label: "Fast (40 ms)" },
    ],
  },
];
