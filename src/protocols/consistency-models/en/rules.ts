/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import { ANTI_ENTROPY, CAUSAL_DELIVERY, ORDERED_READS, TOTAL_ORDER } from "../store.ts";

export const rules: readonly Rule[] = [
  {
    id: TOTAL_ORDER,
    label: "total order",
    eli5: "Strong and sequential: everybody sticks the slips in by their numbers. Without it they stick them in as they come, and the albums tell different stories.",
    expert:
      "Replicas deliver what the sequencer has ordered by its numbers, without gaps. Off: each operation takes effect when it arrives, and replicas may apply two writes in opposite orders.",
    source: "Attiya & Welch 1994 (atomic broadcast)",
    realWorld:
      "ZooKeeper (Hunt et al. 2010) orders all writes by one leader, whose channels keep the order of sending (Zab). Kafka orders within a partition alone, and not between partitions (its documentation).",
  },
  {
    id: ORDERED_READS,
    label: "ordered reads",
    eli5: "Strong: who asks waits for a number, too. Without it one is told at once what the album at hand says, which may be old.",
    expert:
      "A read is ordered like a write and answered when its own replica delivers it. Off: it is answered from the local copy, and the store is sequentially consistent at best.",
    source: "Attiya & Welch 1994",
    realWorld:
      "ZooKeeper answers reads from the server at hand, which may be behind, and offers sync to clients that mind (Hunt et al. 2010). etcd’s reads are linearizable by default, and its serializable ones, from the member at hand, may be stale (its API guarantees).",
  },
  {
    id: CAUSAL_DELIVERY,
    label: "causal delivery",
    eli5: "Causal: an answer is not shown before the question that it answers. Without it, it may be.",
    expert:
      "A write takes effect after all that its origin had seen, by version vector. Off: it takes effect when it arrives, and a reader may see an effect and then miss its cause.",
    source: "Ahamad et al. 1995; Birman, Schiper & Stephenson 1991",
    realWorld:
      "COPS (Lloyd et al. 2011) keeps it between datacentres with explicit dependencies. MongoDB’s causally consistent sessions (since 3.6) keep it for clients that pass the session’s times on.",
  },
  {
    id: ANTI_ENTROPY,
    label: "anti-entropy",
    eli5: "Eventual: every now and then two friends put their albums side by side. Without it, who has missed a slip never learns of it.",
    expert:
      "At random intervals a replica sends all that it holds to another one, which merges it by stamps and sends back what is newer. Off: an update that was lost is lost, and copies stay different.",
    source: "Demers et al. 1987, §1.3; Terry et al. 1995",
    realWorld:
      "Dynamo (2007, §4.7) compares replicas by Merkle trees; Cassandra leaves it to its operator to run repair regularly (its documentation). Bayou (Terry et al. 1995) has nothing else.",
  },
];
