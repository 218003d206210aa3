import { MILLISECOND, SECOND, workloadTraffic, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Some friends plan a party, each in their own notebook. Nobody has to ask before writing, because the pages can always be put together later.",
    student:
      "The replicas accept updates without coordinating. The data is a [CRDT](term:crdt), so replicas that have applied the same updates have the same value, whatever the order.",
  },
  mainSetting: { parameter: "spread" },
  traffic: workloadTraffic,
  requests: { "*": ["add cart jam", "read cart", "remove cart jam"] },
  validRejections: ["there is nothing to take away"],
  window: 3 * SECOND,
  stuckAfter: 500 * MILLISECOND,
  metrics: [
    { type: "gauge", metric: "alike", label: "replicas that agree" },
    { type: "count", events: ["sent-again"], label: "retransmissions" },
  ],
  explanations: [
    {
      down: "replica",
      text: {
        five: "A sleeping friend can’t write anything down. The others keep going and share the news after the nap.",
        student:
          "Each client uses only its own replica, so a crash affects only that client. After a restart, the replica loads its disk and receives the updates it missed.",
      },
    },
    {
      fault: "network",
      text: {
        five: "When it snows, no mail gets through. Everyone keeps writing, and they put their pages together when the snow melts.",
        student:
          "A replica never waits for another one, so a client needs only the link to its own replica. Replicas that can’t exchange updates diverge, then merge when they reconnect.",
      },
    },
    {
      settings: { spread: "state-based" },
      text: {
        five: "The friends mail copies of their whole page. Getting the same page twice is fine. They can’t cross out something that isn’t on their page.",
        student:
          "With [state-based](term:state-based) replication, replicas periodically send their whole state. Merging is idempotent, so duplicates are harmless. A replica refuses to remove an item that it doesn’t have.",
      },
    },
    {
      text: {
        five: "The friends mail a card for every change, and they send it again until they hear that it arrived. They can’t cross out something that isn’t on their page.",
        student:
          "With [operation-based](term:operation-based) replication, a replica sends each update to its peers and retransmits it until it’s acknowledged. It refuses to remove an item that it doesn’t have.",
      },
    },
  ],
  suggestions: [
    {
      done: "partition",
      text: {
        five: "Draw a line around n1 and c1. Do the notebooks still match?",
        student:
          "Draw a line that separates n1 and c1 from the rest. Do any requests fail? Do the replicas agree?",
      },
    },
    {
      done: "client",
      text: {
        five: "Click c1 to put jam on the shopping list. Who can see it?",
        student: "Click c1 to add jam to the cart. Which replicas show it?",
      },
    },
    {
      done: "heal",
      text: {
        five: "Use “Heal all.” Does everyone get the jam?",
        student: "Use “Heal all” and watch the replicas merge. Does the jam survive?",
      },
    },
    {
      done: "set spread state-based",
      text: {
        five: "Switch to State-based. What do the friends mail now?",
        student:
          "Switch to State-based and partition again. How do the replicas catch up without retransmitting operations?",
      },
    },
  ],
};
