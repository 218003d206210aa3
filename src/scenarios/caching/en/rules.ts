/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import { INVALIDATE, LEASE, SINGLE_FLIGHT } from "../messages.ts";

export const rules: readonly Rule[] = [
  {
    id: INVALIDATE,
    label: "invalidate after write",
    eli5: "A child who tells the cook of another lunch also wipes the board. Without it all go on reading the old lunch.",
    expert:
      "Cache-aside: a write to the database is followed by a delete in the cache. Off: the old copy is served until its time to live ends.",
    source: "Nishtala 2013 §2",
    realWorld:
      "Facebook’s web servers delete the key after a write. Since that reached only their own caches, a daemon beside each database, mcsqueal, sends the deletes to all others (Nishtala 2013 §4.1).",
  },
  {
    id: SINGLE_FLIGHT,
    label: "single flight",
    eli5: "When the board is empty, one child runs to the cook, and the others wait. Without it all of them run.",
    expert:
      "While one web server loads a value, others who miss it are told to wait. Off: each of them sends the same query to the database.",
    source: "Nishtala 2013 §3.2.1",
    realWorld:
      "Facebook, September 2010: all clients took a value in the cache for invalid and asked the databases for it, with hundreds of thousands of queries a second. The site was down for 2.5 hours (R. Johnson, “More details on today’s outage”).",
  },
  {
    id: LEASE,
    label: "lease",
    eli5: "Only a child with a good ticket may write on the board. Whenever it is wiped, all tickets are void. Without it a slow child writes yesterday’s lunch on it.",
    expert:
      "A value may be set only with the lease of its miss, and a write makes that void. Off: a value that was loaded before the write is set after it, and stays.",
    source: "Nishtala 2013 §3.2.1",
    realWorld:
      "The npm package cache-manager 7.2.9 has none: a load that began before a write puts the old value over the new one. Without a time to live it stays for good.",
  },
];
