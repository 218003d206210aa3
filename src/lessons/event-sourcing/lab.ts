import { SECOND, workloadTraffic, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Your allowance is kept in a book, with a line for every coin that comes or goes. Your brother gets notes about new lines and writes the total on a chalkboard.",
    student:
      "With [event sourcing](term:event-sourcing), an account is stored as a log of deposits and withdrawals. A queue carries the events to a [projection](term:projection), called view, which serves reads of the balance.",
  },
  mainSetting: { rule: "outbox" },
  traffic: workloadTraffic,
  requests: { "*": ["deposit 60", "withdraw 20", "read"] },
  validRejections: ["not enough money"],
  window: 8 * SECOND,
  stuckAfter: 2 * SECOND,
  metrics: [{ type: "gauge", metric: "lag", label: "projection lag" }, { type: "latency" }],
  explanations: [
    {
      down: "store",
      text: {
        five: "Nobody can add or take coins without the book. Looking at the chalkboard doesn’t need the book.",
        student:
          "Every deposit and withdrawal has to load the log and append to it, so commands need the store. Reads only need the projection.",
      },
    },
    {
      down: "view",
      text: {
        five: "Mom and Dad can write in the book without your brother. His notes wait in the mailbox until he wakes up.",
        student:
          "Reads need the projection, but commands don’t. Events wait in the queue, and the projection continues from its saved offset when it comes back.",
      },
    },
    {
      settings: { outbox: "on" },
      down: "queue",
      text: {
        five: "The book keeps a copy of every note until the mailbox takes it. Until then, the chalkboard shows an old total.",
        student:
          "The [outbox](term:transactional-outbox) keeps each event until the queue acknowledges it. Commands don’t wait for that, but the projection gets no new events, so reads can be stale.",
      },
    },
    {
      down: "handler",
      text: {
        five: "You ask Mom for coins, and your sister asks Dad. If one of them is asleep, the other can still use the book.",
        student:
          "Each client sends commands to its own handler. The account lives in the store, so losing a handler only blocks that client’s commands. Reads don’t use a handler.",
      },
    },
    {
      settings: { outbox: "off" },
      text: {
        five: "Writing in the book and mailing the note are two separate jobs. If only one gets done, the chalkboard stays wrong.",
        student:
          "Without the outbox, a handler writes to the store and the queue separately. If only one half of this [dual write](term:dual-write) succeeds, the projection no longer matches the log.",
      },
    },
    {
      fault: "none",
      text: {
        five: "Mom and Dad add up the book before they hand out coins. If there aren’t enough, the answer is no.",
        student:
          "A handler replays the log before each command and refuses a withdrawal that would overdraw the account. Those refusals count as failed requests.",
      },
    },
    {
      text: {
        five: "Every new line in the book makes its own note, which is sent again and again until it arrives. The chalkboard can be late.",
        student:
          "Commands go through a handler to the store, and reads go to the projection. The outbox resends events until they reach the queue, so a cut there only delays them.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash queue",
      text: {
        five: "Click the queue to close the mailbox. How far behind does the chalkboard get?",
        student:
          "Crash the queue. Do deposits still succeed, and how far behind does the projection fall?",
      },
    },
    {
      done: "restart queue",
      text: {
        five: "Open the mailbox again and watch the chalkboard catch up.",
        student: "Restart the queue and watch the projection catch up.",
      },
    },
    {
      done: "rule outbox off",
      text: {
        five: "Turn off “outbox,” then close the mailbox for a little while. Does the chalkboard ever get it right?",
        student:
          "Turn off “outbox,” crash the queue during a deposit, and restart it. Does view’s balance still match the log?",
      },
    },
  ],
};
