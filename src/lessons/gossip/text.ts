/** The text that this lesson shows to learners. */
import { integerRange, type Parameter, type Rule } from "#sdk";
import { ANTI_ENTROPY, STABLE_STORAGE } from "../../protocols/epidemic/state.ts";

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: ANTI_ENTROPY,
    label: "anti-entropy",
    eli5: "Every night each neighbour compares diaries with one other, and the one that has missed the news copies it. Without it, whom the rumour has missed never hears.",
    expert:
      "Every 20 rounds each site resolves its differences with one site drawn at random (push–pull); what was missing is a hot rumour again. Off: a rumour that has died out leaves its residue for ever.",
    source: "Demers et al. 1987 §1.3, §1.5",
    realWorld:
      "The designers of Grapevine (1982) proposed it, as people could not mend by hand what direct mail had lost, and did not build it; Xerox’s Clearinghouse did. Cassandra’s repair is anti-entropy started by its operators: DataStax’s manuals ask for it routinely, and a replica that misses a deletion for longer than gc_grace_seconds (10 days by default) brings the deleted row back. Serf and Consul exchange full states every 30 s (memberlist’s PushPullInterval on a LAN).",
  },
  {
    id: STABLE_STORAGE,
    label: "stable storage",
    eli5: "A neighbour who hears news writes it into a diary first. Without it, news that only one neighbour knew is gone when that neighbour faints.",
    expert:
      "A site writes an update to disk before it does anything else with it. Off: updates are in memory only, and one that only crashed sites knew is lost.",
    source: "as a database does; Demers et al. 1987 §1.2 keep queues of mail in stable storage",
    realWorld:
      "Redis Cluster writes each node’s view of the cluster to nodes.conf, with fsync, whenever a restart without it would be wrong (documentation of CLUSTER SAVECONFIG).",
  },
];

// What a learner may set, and what that does.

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
    help: "How many others a member calls in each round.",
    range: integerRange(1, 10),
    values: ["1", "2", "3", "4"].map((value) => ({ value, label: value })),
  },
  {
    id: "k",
    label: "Stop after (k)",
    help: "After how many contacts that count a member loses interest and tells the news no more; or never, which is the simple epidemic.",
    range: integerRange(1, 20),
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
    help: "How many members there are. Chosen before a run starts.",
    range: integerRange(3, 1_000),
    values: [
      { value: "100", label: "100" },
      { value: "20", label: "20" },
      { value: "300", label: "300", costly: true },
      { value: "1000", label: "1,000", costly: true },
    ],
    atStart: true,
  },
];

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
