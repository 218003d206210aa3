/** The text that this lesson shows to learners. */
import { integerRange, type Parameter, type Rule } from "#sdk";
import {
  COMMIT_QUORUM,
  MATCHING_REPLIES,
  PREPARE_QUORUM,
  SIGNED,
} from "../../protocols/pbft/state.ts";

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: PREPARE_QUORUM,
    label: "prepare quorum",
    eli5: "Before you take your pencil, ask whether the caller has told the others the same.",
    expert:
      "A request is prepared only with 2f prepares that match its pre-prepare. Off: a primary that equivocates makes two certificates for one number, and a view change may carry the wrong one over.",
    source: "Castro & Liskov 1999 §4.2",
    realWorld: "Tendermint keeps it under the name prevote (Buchman, Kwon and Milosevic 2018).",
  },
  {
    id: COMMIT_QUORUM,
    label: "commit quorum",
    eli5: "Write in ink only when enough friends have it in pencil. Then the next caller will hear of it.",
    expert:
      "A request is executed only with 2f + 1 matching commits. Off: a replica executes what it alone has prepared, and a view change without it gives the number to another request.",
    source: "Castro & Liskov 1999 §4.2",
    realWorld:
      "Zyzzyva (2007) executes before it commits and repairs afterwards. Ten years later, Abraham and others found a safety violation in it (“Revisiting Fast Practical Byzantine Fault Tolerance”, 2017).",
  },
  {
    id: SIGNED,
    label: "signed",
    eli5: "If a friend says “she told me so”, ask to see her signature.",
    expert:
      "Requests, certificates and checkpoints that are passed on count only with their authors’ signatures. Off: messages are oral. A receiver knows who has sent one, but must believe what it reports of others.",
    source: "Castro & Liskov 1999 §2, §4.4",
    realWorld:
      "For speed, Castro and Liskov’s implementation replaces most signatures by message authentication codes. It still signs view-change and new-view messages (1999, §5.2).",
  },
  {
    id: MATCHING_REPLIES,
    label: "matching replies",
    eli5: "Believe an answer only when you hear it from more friends than can be fibbing.",
    expert:
      "A client waits for the same result from f + 1 replicas, so one of them is correct. Off: it believes the first reply, which may be a traitor’s.",
    source: "Castro & Liskov 1999 §4.1",
    realWorld:
      "The client proxy of the BFT-SMaRt library compares the replies before it returns one (Bessani, Sousa and Alchieri 2014).",
  },
];

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "replicas",
    range: integerRange(4, 13),
    label: "Replicas",
    help: "3f + 1 replicas tolerate f faulty ones. One or two more only make the quorums larger.",
    atStart: true,
    values: [
      { value: "4", label: "4 (f = 1)" },
      { value: "7", label: "7 (f = 2)", costly: true },
    ],
  },
  {
    id: "clients",
    range: integerRange(1, 20),
    label: "Clients",
    help: "Each has one request under way at a time.",
    atStart: true,
    values: [
      { value: "2", label: "2" },
      { value: "10", label: "10", costly: true },
    ],
  },
  {
    id: "workload",
    label: "Automatic requests",
    help: "Whether the clients think of requests by themselves.",
    values: [
      { value: "on", label: "Normal" },
      { value: "off", label: "Off" },
      {
        value: "busy",
        label: "Heavy",
        help: "Each client asks again as soon as it is answered.",
        costly: true,
      },
    ],
  },
  {
    id: "stall",
    range: integerRange(0, 2_000, "ms"),
    label: "Stall time at r0",
    help: "How long r0 holds each request back while it is the primary. The timeout is 1,000 ms.",
    values: [0, 500, 800, 960, 996].map((ms) => ({ value: String(ms), label: `${ms} ms` })),
  },
];

/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  equivocate: {
    label: "Equivocating primary",
    key: "Q",
    help: "A new run: two clients write at once, and r0 tells its backups different orders.",
  },
  oral: {
    label: "Unsigned messages",
    key: "O",
    help: "A new run without signatures, in which r0 makes requests up.",
  },
  stall: {
    label: "Stalling primary",
    key: "S",
    help: "A new run with busy clients: after one second, r0 holds each request back almost until the timeout.",
  },
};
