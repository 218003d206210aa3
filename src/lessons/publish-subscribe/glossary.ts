import type { Term } from "#sdk";

const TOPIC = "Publish/subscribe";

export const terms: readonly Term[] = [
  {
    id: "publish-subscribe",
    term: "publish–subscribe",
    also: ["pub/sub", "topic"],
    about: TOPIC,
    eli5: "You tell your news once, and everybody who has signed up gets it.",
    expert:
      "Producers publish events to a named topic, and each subscriber of the topic gets its own copy. Neither side needs to know the other.",
    related: ["message-broker", "consumer-group"],
  },
  {
    id: "log-offset",
    term: "offset in a log",
    also: ["committed offset"],
    about: TOPIC,
    eli5: "The number of a page. A bookmark shows which page is next.",
    expert:
      "An event’s position in its partition. A group’s committed offset is the position at which the next owner of the partition starts.",
    related: ["topic-partition"],
  },
  {
    id: "topic-partition",
    term: "partition of a topic",
    about: TOPIC,
    eli5: "One of several books of news, so that several children can read at once.",
    expert:
      "One of the logs that make up a topic: the unit of order and of parallel work. Unrelated to a network partition.",
    related: ["log-offset", "consumer-group"],
  },
  {
    id: "consumer-group",
    term: "consumer group",
    about: TOPIC,
    eli5: "A team that shares the reading.",
    expert:
      "Consumers that act as one subscriber. Each partition is assigned to one member, and the group has one committed offset for each partition.",
    related: ["group-rebalance"],
  },
  {
    id: "group-rebalance",
    term: "rebalance",
    also: ["eager rebalancing", "cooperative rebalancing"],
    about: TOPIC,
    eli5: "Handing out the books again when a child comes or goes.",
    expert:
      "Assigning a group’s partitions anew after its members have changed. Eager: all partitions are given up first. Cooperative: only those that move.",
    related: ["consumer-group", "fencing"],
  },
];
