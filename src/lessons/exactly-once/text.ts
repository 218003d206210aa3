/** The text that this lesson shows to learners. */
import { workloadParameter, type Parameter, type Rule } from "#sdk";
import { DEDUPE, DURABLE_DEDUPE, ONE_TRANSACTION } from "../../protocols/exactly-once/state.ts";

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: DEDUPE,
    label: "dedupe",
    eli5: "The banker looks at the number on each slip. A number that she has done already gets its old answer, and no coin moves. Without it, each copy of a slip is paid once more.",
    expert:
      "A request whose id is the last one answered to its client gets the recorded answer; an older one is dropped. Off: each retransmission, and each packet that the network doubles, takes effect again.",
    source: "Birrell & Nelson 1984 §3; Stripe API, idempotent requests",
    realWorld:
      "Stripe repeats the saved answer to a request that bears the same Idempotency-Key. Kafka’s producers could double a record by sending it again until 0.11 (2017) gave them ids and sequence numbers (KIP-98); meant to be the default from 3.0, a check that was not adjusted left it off at first (pull request 11691).",
  },
  {
    id: DURABLE_DEDUPE,
    label: "durable dedupe",
    eli5: "The numbers stand in the book and not only in the banker’s head. Without it, after a nap she pays a slip that she has paid before.",
    expert:
      "The dedupe table is on disk beside what it guards. Off: it is in memory; after a restart a retransmission of a request that has taken effect is taken for new.",
    source: "Birrell & Nelson 1984 §3; RFC 8881 §2.10.6",
    realWorld:
      "Birrell and Nelson’s servers kept the table in memory; a restart broke every binding, and callers were told that their call had failed, done or not. NFS servers recognise repeated requests by a duplicate request cache (RFC 1813 §4.5, 1995); NFS 4.1 lets a server offer one that outlives its restart (RFC 8881).",
  },
  {
    id: ONE_TRANSACTION,
    label: "one transaction",
    eli5: "Taking coins, giving coins and the number are one stroke of the pen. Without it, the banker may fall asleep between two strokes, and coins are gone, or paid twice.",
    expert:
      "Debit, credit and the dedupe record are one atomic write. Off: they are three; a crash between the first two destroys money, one between the last two leaves an effect without its record, which the retransmission repeats.",
    source: "Gray 1981; Helland 2007",
    realWorld:
      "Amazon’s advice for its own APIs: recording the token and all that the request changes must be one ACID operation (Featonby, Builders’ Library). Kafka writes a consumer’s offsets in the same transaction as what it has made of the records (KIP-98, 2017).",
  },
];

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "mode",
    label: "Guarantee",
    help: "How often a transfer may be done. Each keeps the guarantee under which it was asked for.",
    values: [
      {
        value: "effectively-once",
        label: "Effectively once",
        help: "Clients ask until they are answered, always with the same id; the bank recognises copies.",
      },
      {
        value: "at-least-once",
        label: "At least once",
        help: "Clients ask until they are answered, without an id: a copy is done like any other request.",
      },
      {
        value: "at-most-once",
        label: "At most once",
        help: "Clients ask once, with an id. A client that hears nothing does not know what became of its request.",
      },
    ],
  },
  {
    id: "resend",
    label: "Retry timeout",
    help: "How long a client waits before it asks again.",
    values: [
      {
        value: "900ms",
        label: "0.9 s",
        help: "Longer than a request and its answer take when nothing is wrong.",
      },
      {
        value: "400ms",
        label: "0.4 s",
        help: "Shorter: they ask again though nothing is lost.",
      },
    ],
    range: { min: "100ms", max: "10s" },
  },
  workloadParameter,
];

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
