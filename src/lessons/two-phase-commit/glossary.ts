/** The words of transactions that only this lesson's texts use, in English. */
import type { Term } from "#sdk";

const TOPIC = "Transactions";

export const terms: readonly Term[] = [
  {
    id: "transaction",
    term: "transaction",
    about: TOPIC,
    eli5: "Several small things that belong together, such as a room, a cake and a band.",
    expert:
      "A unit of work that takes effect as a whole or not at all. A distributed transaction changes data at several participants.",
    related: ["atomic-commitment", "lock"],
  },
  {
    id: "atomic-commitment",
    term: "atomic commitment",
    also: ["atomic commit"],
    about: TOPIC,
    eli5: "Either everybody does it or nobody does.",
    expert:
      "The problem of reaching one decision, commit or abort, at every participant, where each has a veto. Defined by AC1 to AC5 (Bernstein, Hadzilacos and Goodman 1987).",
    related: ["consensus", "two-phase-commit"],
  },
  {
    id: "two-phase-commit",
    term: "two-phase commit",
    also: ["2PC"],
    about: TOPIC,
    eli5: "First ask everybody for a promise, then tell everybody what happens.",
    expert:
      "The oldest protocol for atomic commitment: votes in phase one, the decision in phase two (Gray 1978; Lampson and Sturgis 1976). It may block.",
    related: ["coordinator", "participant"],
  },
  {
    id: "coordinator",
    term: "coordinator",
    also: ["transaction manager"],
    about: TOPIC,
    eli5: "The planner, who asks everybody and says what happens.",
    expert:
      "The process that collects the votes and decides. What it has forced to its log is the decision.",
    related: ["participant"],
  },
  {
    id: "participant",
    term: "participant",
    also: ["resource manager"],
    about: TOPIC,
    eli5: "A shop that is asked whether it can.",
    expert:
      "A process that holds data which the transaction changes; it votes, and obeys the decision.",
    related: ["prepared"],
  },
  {
    id: "prepared",
    term: "prepared",
    also: ["in doubt", "uncertain"],
    about: TOPIC,
    eli5: "Having promised, and not knowing yet what happens.",
    expert:
      "The state of a participant from its Yes until it learns the decision. The transaction is then called prepared, or in doubt.",
    related: ["blocking"],
  },
  {
    id: "blocking",
    term: "blocking",
    also: ["blocked"],
    about: TOPIC,
    eli5: "Standing there with a key in the hand because nobody says what to do.",
    expert:
      "Having to wait for another process’s recovery before one can decide, and holding one’s locks meanwhile.",
    related: ["lock", "cooperative-termination", "heuristic-decision"],
  },
  {
    id: "lock",
    term: "lock",
    about: TOPIC,
    eli5: "A key: as long as one has it, nobody else gets at the thing.",
    expert:
      "A participant’s exclusive hold on the data that a transaction changes. Once it has voted Yes it keeps the lock until it knows the decision.",
    related: ["prepared"],
  },
  {
    id: "write-ahead-log",
    term: "write-ahead log",
    also: ["WAL"],
    about: TOPIC,
    eli5: "The book: first write it down, then say it.",
    expert:
      "A durable sequence of records, forced to disk before the action or the message that depends on it.",
    related: ["persistent-state", "crash-and-restart"],
  },
  {
    id: "unilateral-abort",
    term: "unilateral abort",
    about: TOPIC,
    eli5: "Calling it off alone, which one may do as long as one has not promised.",
    expert: "A participant’s right to abort by itself, which it gives up with its Yes.",
    related: ["participant", "prepared"],
  },
  {
    id: "cooperative-termination",
    term: "cooperative termination",
    also: ["cooperative termination protocol"],
    about: TOPIC,
    eli5: "Asking each other when the planner sleeps.",
    expert:
      "A prepared participant asks the others: one that knows the decision tells it, one that has not voted aborts, one that is prepared, too, cannot help.",
    related: ["unilateral-abort"],
  },
  {
    id: "heuristic-decision",
    term: "heuristic decision",
    about: TOPIC,
    eli5: "Deciding alone although one had promised to wait.",
    expert:
      "A decision that a participant takes while it is prepared, by itself or by an operator’s hand, to free its locks. The outcome may be mixed.",
    related: ["prepared"],
  },
  {
    id: "presumed-abort",
    term: "presumed abort",
    about: TOPIC,
    eli5: "What does not stand in the book is off.",
    expert:
      "A variant in which a coordinator that knows nothing of a transaction answers abort, so that aborts need no acknowledgement and no forced record (Mohan, Lindsay and Obermarck 1986).",
    related: ["coordinator", "write-ahead-log"],
  },
];
