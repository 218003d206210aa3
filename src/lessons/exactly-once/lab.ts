import { SECOND, workloadTraffic, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "Alice, Bob, and Carol are on an island. They send notes in bottles asking a neighbor to feed their cats. If no answer comes, should they send another?",
    student:
      "Alice, Bob, and Carol pay each other through a bank. A client that gets no response can’t tell whether its payment went through. Retrying is only safe if the bank recognizes the [request ID](term:request-id).",
  },
  mainSetting: { parameter: "mode" },
  traffic: workloadTraffic,
  requests: { alice: ["transfer bob 5"], bob: ["transfer carol 5"], carol: ["transfer alice 5"] },
  validRejections: ["the account did not hold as much"],
  window: 4 * SECOND,
  stuckAfter: 1.5 * SECOND,
  metrics: [
    { type: "count", events: ["asks-again"], label: "retries" },
    { type: "count", events: ["paid twice"], label: "duplicate payments", bad: true },
  ],
  explanations: [
    {
      settings: { mode: "at-most-once" },
      text: {
        five: "Everyone sends just one bottle. If no answer comes, they never find out whether the cat got its fish.",
        student:
          "Clients send each payment once and never retry. If the request or the response is lost, the client gives up without knowing whether it paid.",
      },
    },
    {
      settings: { mode: "at-least-once" },
      text: {
        five: "Everyone keeps sending bottles until an answer comes. The neighbor hands out a fish for every bottle, so a cat can get two.",
        student:
          "Clients retry until the bank responds, but their requests have no IDs. The bank treats every copy as a new payment, so a client can pay twice.",
      },
    },
    {
      settings: { dedupe: "off" },
      text: {
        five: "The notes have numbers, but the neighbor doesn’t look at them. Every bottle means another fish.",
        student:
          "Clients retry with the same request ID, but the bank isn’t checking IDs. It treats every copy as a new payment.",
      },
    },
    {
      settings: { "durable-dedupe": "on" },
      down: "bank",
      text: {
        five: "The neighbor is asleep, so everyone keeps sending bottles. His list of finished notes will still be there when he wakes up.",
        student:
          "Clients keep retrying while the bank is down. Its [deduplication table](term:dedupe-table) is on disk, so it can still recognize recorded payments after a restart.",
      },
    },
    {
      text: {
        five: "Every note has a number, and a second bottle has the same one. If that number is on the neighbor’s list, he just answers “Done!” again.",
        student:
          "Clients retry with the same request ID until the bank responds. If the bank has a record of that ID, it repeats its response instead of paying again.",
      },
    },
  ],
  suggestions: [
    {
      done: "cut",
      text: {
        five: "Cut a line while an answer is floating back from the bank. What does the sender do?",
        student:
          "Cut a client’s link while the bank’s response is in flight. What does the client do?",
      },
    },
    {
      done: "heal",
      text: {
        five: "Fix the line. Does the cat get a second fish?",
        student: "Heal the link. Does the retry move the money a second time?",
      },
    },
    {
      done: "set mode at-least-once",
      text: {
        five: "Switch to “At least once” and lose another answer. Fix the line, and count the fish.",
        student:
          "Switch to “At least once,” cut off the next payment’s response, and heal the link. Watch for duplicate payments.",
      },
    },
    {
      done: "set mode at-most-once",
      text: {
        five: "Switch to “At most once” and cut a line. Does anyone find out if the cat ate?",
        student:
          "Switch to “At most once” and cut a link. Does the client ever learn whether it paid?",
      },
    },
  ],
};
