/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "split-vote": {
    label: "Split vote",
    key: "V",
    help: "The leader crashes, and the timers of all others ring at the same moment: nobody gets a majority.",
  },
  "nap-after-voting": {
    label: "Restart after voting",
    key: "N",
    help: "Two candidates stand in one term. A voter says yes to the first, crashes, wakes, and is asked by the second.",
  },
  "isolate-leader": {
    label: "Isolate the leader",
    key: "I",
    help: "Cuts the leader off from everybody else, client and all.",
  },
  "minority-leader": {
    label: "Leader in the minority",
    key: "M",
    help: "A partition leaves the leader with one follower and the client; the other three can elect another.",
  },
  "deaf-leader": {
    label: "Leader can’t receive",
    key: "D",
    help: "One-way cuts of datagrams: the leader's heartbeats still arrive, but no answer reaches it.",
  },
  "deaf-over-tcp": {
    label: "Leader can’t receive (TCP mode)",
    help: "The same fault as stalls, repaired after 7 s. The leader falls silent and is replaced. Its old heartbeats arrive almost 6 s after the repair.",
  },
  "partial-partition": {
    label: "Partial partition",
    key: "L",
    help: "Three servers hear each other, the leader among them; each of the other two hears only one of the three. Pre-vote and check-quorum go off: the two overthrow one leader after another.",
  },
  "stranded-leader": {
    label: "Stranded leader",
    key: "Q",
    help: "One server is down, and of the others the leader hears only one, which hears the other two. With pre-vote on and check-quorum off nothing is committed any more.",
  },
};
