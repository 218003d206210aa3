/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  news: {
    label: "Start a rumor",
    key: "N",
    help: "Somebody has news, at once. To choose who, click a member and ring its timer “news”.",
  },
  "bad-lines": {
    label: "50% message loss",
    key: "L",
    help: "Half of all messages are lost for six seconds.",
  },
  river: {
    label: "Partition in half",
    key: "R",
    help: "The town is cut in two for eight seconds: the first half of the names and the second.",
  },
  away: {
    label: "Crash five members",
    key: "A",
    help: "Five members crash and restart after seven seconds.",
  },
  faint: {
    label: "Crash the source",
    key: "D",
    help: "Somebody has news and crashes before telling anybody, and restarts after two seconds.",
  },
  thousand: {
    label: "1,000 members",
    key: "M",
    help: "Begins anew with a thousand members, none of whom loses interest.",
  },
};
