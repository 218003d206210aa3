import { SECOND, workloadTraffic, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "You tell the teacher your news, and she writes it in her books. A team of kids shares the reading, using bookmarks to keep their place.",
    student:
      "A shop [publishes](term:publish-subscribe) events to a broker, which appends them to a partitioned log. A [consumer group](term:consumer-group) divides up the partitions, and each consumer commits an offset to mark its progress.",
  },
  mainSetting: { parameter: "rebalancing" },
  traffic: workloadTraffic,
  requests: { "*": ["publish Ann", "publish Bob", "publish Cem"] },
  window: 4 * SECOND,
  stuckAfter: 1 * SECOND,
  metrics: [
    { type: "gauge", metric: "lag", label: "events behind" },
    { type: "gauge", metric: "standing", label: "partitions stalled" },
  ],
  explanations: [
    {
      down: "broker",
      text: {
        five: "All the news goes through the teacher. While she’s asleep, nobody can add any or get more, but her books and the bookmarks are safe.",
        student:
          "Publishing and fetching both need the broker. Its logs and committed offsets are on disk, so consumers pick up where they left off when it comes back.",
      },
    },
    {
      settings: { rebalancing: "eager" },
      down: "consumer",
      text: {
        five: "When the teacher notices that a reader is gone, the whole team puts down their books while she hands them out again.",
        student:
          "When a consumer’s session times out, the group [rebalances](term:group-rebalance). With eager rebalancing, every consumer gives up its partitions until they’re reassigned. Publishing doesn’t wait for consumers.",
      },
    },
    {
      down: "consumer",
      text: {
        five: "When the teacher notices that a reader is gone, she hands out only that reader’s books. The others keep reading.",
        student:
          "When a consumer’s session times out, the group [rebalances](term:group-rebalance). With cooperative rebalancing, consumers keep the partitions that don’t have to move. Publishing doesn’t wait for consumers.",
      },
    },
    {
      down: "subscriber",
      text: {
        five: "One kid just listens and has no bookmark. The teacher doesn’t repeat the news that this kid sleeps through.",
        student:
          "The screen has no offset in the log. The broker sends it each event once, so it never gets the events that arrive while it’s crashed.",
      },
    },
    {
      fault: "network",
      text: {
        five: "If the teacher can’t hear a reader, she gives that reader’s books to someone she can hear. You have to reach her to share news.",
        student:
          "A consumer that’s cut off loses its partitions when its session times out. Events wait in the log, so the shop only needs its own link to the broker.",
      },
    },
    {
      text: {
        five: "You don’t wait for anyone to read your news. It stays in the book until the readers get to it.",
        student:
          "The broker acknowledges an event as soon as it’s in the log. Consumers read at their own pace, so a slow consumer falls behind without slowing the shop.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash c1",
      text: {
        five: "Click c1 to put a reader to sleep. Who takes over that book?",
        student:
          "Crash c1 and watch the stalled partitions. Who takes over, and who stops in the meantime?",
      },
    },
    {
      done: "set rebalancing cooperative",
      text: {
        five: "Switch to “Cooperative” and wake c1 up. Does the whole team stop reading?",
        student:
          "Switch to “Cooperative” and restart c1. How many partitions stall during this rebalance?",
      },
    },
    {
      done: "crash screen",
      text: {
        five: "Put the screen to sleep, then wake it up. Does it hear the news it missed?",
        student:
          "Crash the screen for a few seconds, then restart it. Does it get the events it missed?",
      },
    },
    {
      done: "crash broker",
      text: {
        five: "Put the teacher, broker, to sleep. Can anyone share news now?",
        student: "Crash the broker. Can the shop still publish?",
      },
    },
  ],
};
