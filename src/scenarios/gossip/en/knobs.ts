/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "mode",
    label: "Mode",
    help: "Who speaks first when two members meet: those who know, those who might not, or both.",
    values: [
      { value: "push", label: "Push", help: "Who knows the news calls others and tells it." },
      { value: "pull", label: "Pull", help: "Everybody calls others and asks for news." },
      {
        value: "push-pull",
        label: "Push-pull",
        help: "Everybody calls: who knows the news tells it, who does not asks for it.",
      },
    ],
  },
  {
    id: "fan-out",
    label: "Fan-out",
    help: "How many others a member calls in each round, 1 to 4.",
    values: ["1", "2", "3", "4"].map((value) => ({ value, label: value })),
  },
  {
    id: "k",
    label: "Stop after (k)",
    help: "After how many contacts that count a member loses interest and tells the news no more, 1 to 5; or never, which is the simple epidemic.",
    values: [
      { value: "4", label: "4 contacts" },
      { value: "1", label: "1 contact" },
      { value: "2", label: "2 contacts" },
      { value: "3", label: "3 contacts" },
      { value: "5", label: "5 contacts" },
      { value: "never", label: "Never" },
    ],
  },
  {
    id: "losing",
    label: "Stopping rule",
    help: "Which contacts count, and whether they are counted up to k or each ends the interest with probability 1/k.",
    values: [
      {
        value: "feedback-counter",
        label: "Feedback, counter",
        help: "After k contacts in a row with such as knew the news.",
      },
      {
        value: "feedback-coin",
        label: "Feedback, coin",
        help: "With probability 1/k at each contact with somebody who knew.",
      },
      {
        value: "blind-counter",
        label: "Blind, counter",
        help: "After k contacts, with any sites.",
      },
      {
        value: "blind-coin",
        label: "Blind, coin",
        help: "With probability 1/k at each contact, with any site.",
      },
    ],
  },
  {
    id: "members",
    label: "Members",
    help: "How many members there are, 20 to 1,000. Chosen before a run starts.",
    values: [
      { value: "100", label: "100" },
      { value: "20", label: "20" },
      { value: "300", label: "300" },
      { value: "1000", label: "1,000" },
    ],
    atStart: true,
  },
];
