/** The three defences, and who uses them. */
import type { Rule } from "../../../kernel/settings.ts";
import { BULKHEAD, NEWEST_FIRST, SHED_LOAD } from "../settings.ts";

export const rules: readonly Rule[] = [
  {
    id: BULKHEAD,
    label: "bulkhead",
    eli5: "Only three waiters may wait for balloons. Without this rule, nobody may be left to bring meals.",
    expert:
      "At most three of the shop’s threads wait for recs. Off: slow recommendations can take all threads, and orders are refused.",
    source: "Nygard 2007, Bulkheads",
    realWorld:
      "By default, Resilience4j’s bulkhead allows 25 concurrent calls and refuses further ones without waiting.",
  },
  {
    id: SHED_LOAD,
    label: "shed load",
    eli5: "When the pile of slips is full, one guest is told “no”. Without this rule the pile can grow for ever.",
    expert:
      "A service with a full queue rejects the request that it would serve last. Off: under overload the queue grows without a bound.",
    source: "Beyer et al. 2016, chapter 22",
    realWorld:
      "For steady traffic, Google’s SRE book suggests queues of half the thread pool’s size or less.",
  },
  {
    id: NEWEST_FIRST,
    label: "newest first",
    eli5: "The newest slip is done first. Without this rule, new guests wait behind guests who have left.",
    expert:
      "A service takes the request that came last. Off: it takes the oldest, even if its caller has given up.",
    source: "Maurer 2015, Adaptive LIFO",
    realWorld:
      "Facebook’s servers switch from oldest first to newest first when a queue starts to form (Maurer 2015).",
  },
];
