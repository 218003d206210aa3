/** The text that this lesson shows to learners. */
import { integerRange, type Parameter, type Rule } from "#sdk";
import { ANTI_ENTROPY, STABLE_STORAGE } from "../../protocols/epidemic/state.ts";

export const rules: readonly Rule[] = [
  {
    id: ANTI_ENTROPY,
    label: "anti-entropy",
    eli5: "At snack time, every kid compares notes with a friend. Otherwise, a kid who missed the calls never finds out.",
    expert:
      "Every 20 rounds, each node compares its copy with a random peer’s, and the one that’s behind starts spreading the newer update. With this off, nodes that a rumor missed never get it.",
    source: "Demers et al. 1987 §1.3, §1.5",
    realWorld:
      "The designers of Grapevine (1982) proposed anti-entropy because lost updates were too hard to repair manually, and Xerox’s Clearinghouse implemented it. In Cassandra, operators have to run repairs regularly: a replica that misses a deletion for longer than gc_grace_seconds (10 days by default) brings the deleted row back. Serf and Consul exchange their full state every 30 s (memberlist’s PushPullInterval on a LAN).",
  },
  {
    id: STABLE_STORAGE,
    label: "stable storage",
    eli5: "Write the news in your notebook first. Otherwise, if you’re the only one who knows and you fall asleep, it’s forgotten.",
    expert:
      "A node writes an update to disk before it does anything else with it. With this off, an update is lost if every node that has it crashes.",
    source: "Demers et al. 1987 §1.2, which keeps mail queues in stable storage",
    realWorld:
      "Redis Cluster writes each node’s view of the cluster to nodes.conf, with fsync, whenever a restart would otherwise lose something important (see the documentation of CLUSTER SAVECONFIG).",
  },
];

export const parameters: readonly Parameter[] = [
  {
    id: "mode",
    label: "Mode",
    help: "Whether nodes send updates, ask for them, or do both.",
    values: [
      { value: "push", label: "Push", help: "Nodes that have the update send it to random peers." },
      { value: "pull", label: "Pull", help: "Every node asks random peers for updates." },
      {
        value: "push-pull",
        label: "Push-pull",
        help: "Infective nodes send the update, and all other nodes ask for updates.",
      },
    ],
  },
  {
    id: "fan-out",
    label: "Fan-out",
    help: "How many peers a node contacts in each round.",
    range: integerRange(1, 10),
    values: ["1", "2", "3", "4"].map((value) => ({ value, label: value })),
  },
  {
    id: "boost",
    label: "Boosted round",
    help: "Triples the fan-out for one round. Rounds are counted from the run’s first update.",
    range: integerRange(0, 20),
    values: [0, 1, 2, 3, 4, 5, 6].map((n) => ({ value: `${n}`, label: n ? `${n}` : "None" })),
    excludeFromSearch: true,
  },
  {
    id: "k",
    label: "Stop after (k)",
    help: "How many contacts a node makes before it stops spreading an update. The stopping rule says which ones count.",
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
    help: "Which contacts count toward stopping, and whether a node counts up to k or stops with probability 1/k after each one.",
    values: [
      {
        value: "feedback-counter",
        label: "Feedback, counter",
        help: "Stop after k contacts in a row with peers that already had the update.",
      },
      {
        value: "feedback-coin",
        label: "Feedback, coin",
        help: "Stop with probability 1/k whenever a peer already had the update.",
      },
      { value: "blind-counter", label: "Blind, counter", help: "Stop after any k contacts." },
      {
        value: "blind-coin",
        label: "Blind, coin",
        help: "Stop with probability 1/k after each contact.",
      },
    ],
  },
  {
    id: "members",
    label: "Nodes",
    help: "The number of nodes in the cluster.",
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

/** The text of each preset's button, by ID. */
export const presetTexts = {
  news: {
    label: "Start a rumor",
    key: "N",
    help: "One node makes an update. To choose the node, right-click it and make an update there.",
  },
  "bad-lines": {
    label: "50% message loss",
    key: "L",
    help: "The network loses half of all messages for 6 seconds.",
  },
  river: {
    label: "Partition in half",
    key: "R",
    help: "A partition splits the cluster in half for 8 seconds.",
  },
  away: {
    label: "Crash five nodes",
    key: "A",
    help: "Five nodes crash, and they restart after 7 seconds.",
  },
  faint: {
    label: "Crash the source",
    key: "D",
    help: "A node makes an update and crashes before sending it. It restarts after 2 seconds.",
  },
  thousand: {
    label: "1,000 nodes",
    key: "M",
    help: "Starts a new run with 1,000 nodes that never stop gossiping.",
  },
};

/** The nodes' names in a small cluster. */
export const FANS =
  "Ava Ben Cleo Dev Erin Finn Gail Hal Jo Ken Lucy Max Pia Quinn Rae Sam Tess Uri Val Wes".split(
    " ",
  );

/** Each member's profile picture, in the order of the IDs. */
export const AVATARS = [
  "woman-red-hair-light",
  "man-beard-medium-dark",
  "woman-dark",
  "man-medium",
  "woman-blonde-hair-light",
  "man-red-hair-light",
  "girl-medium",
  "old-man-medium-light",
  "person-medium-light",
  "man-bald-dark",
  "woman-with-headscarf-medium",
  "man-blonde-hair-medium-light",
  "old-woman-medium-dark",
  "girl-light",
  "woman-white-hair-medium",
  "boy-dark",
  "woman-medium-dark",
  "boy-light",
  "woman-medium-light",
  "man-wearing-turban-medium",
];

/** The child's words for labels on the canvas and the controls. */
export const childWords = {
  "no news": "?",
  Oslo: "Snow day",
  "Oslo, done": "Playing",
  Rome: "School",
  Lima: "Sledding",
  Bern: "Hot cocoa",
  Kyiv: "Snow fort",
  Riga: "Skating",
  Doha: "Pancakes",
  Nice: "Movie day",
  Bali: "Cookies",
  Fiji: "Snowballs",
  "Wrong city": "Hasn’t heard",
  "Where is everyone going?": "Who knows what?",
  "emblem man-beard-medium-dark": "boy-dark",
  "emblem man-bald-dark": "boy-dark",
  "emblem old-man-medium-light": "boy-light",
  "emblem old-woman-medium-dark": "girl-medium",
  "emblem woman-white-hair-medium": "girl-medium",
  "1.0 s": "7:00",
  "2.9 s": "8:00",
  "susceptible: no update": "hasn’t heard",
  "infective: spreading it": "calling",
  "removed: stopped": "playing",
  "has a later update": "has newer news",
  susceptible: "waiting",
  infective: "calling",
  removed: "playing",
  partition: "storm",
  "No signal": "The storm broke the phones",
  Fan: "Kid",
  "Not yet": "Waiting",
  Round: "Turn",
  "No news": "Hasn’t heard",
  "The later timestamp wins.": "The newer story wins.",
  written: "from",
  wasted: "didn’t help",
  "messages wasted": "calls didn’t help",
  "have the update": "know the news",
  "Fewest rounds to the flag wins, but messages cost too": "Who gets to the flag first?",
  "Who has the update, round by round": "Who knows the news, call by call",
  "newly informed": "just heard",
  Mode: "How kids share",
  "Push-pull": "Both",
  Push: "Tell",
  Pull: "Ask",
};
