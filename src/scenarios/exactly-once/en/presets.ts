/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "lose-answer": {
    label: "Lost response",
    key: "L",
    help: "Alice pays Bob 5; the bank does it, and its answer is lost.",
  },
  "lose-request": {
    label: "Lost request",
    key: "Q",
    help: "Alice wants to pay Bob 5, and the request never reaches the bank.",
  },
  "crash-before-answer": {
    label: "Lost response, then a crash",
    key: "K",
    help: "Alice pays Bob 5, the answer is lost, and the bank crashes and restarts before Alice asks again.",
  },
  "crash-in-mid-write": {
    label: "Crash during a write",
    key: "W",
    help: "Alice pays Bob 5, and the bank crashes while it writes that down, if nobody else has kept it busy.",
  },
  "slow-bank": {
    label: "Pause the bank",
    key: "S",
    help: "Alice pays Bob 5, and the bank is paused for two seconds. Nothing is lost, and clients ask again all the same.",
  },
  "stalled-request": {
    label: "Request arrives after the link heals",
    help: "Alice pays Bob 5 over a link that stalls for 3 s, as over TCP. Her request arrives about 3 s after the repair.",
  },
};
