import { STORE, type Challenge } from "./challenge.ts";

export const newsFeed: Challenge = {
  id: "news-feed",
  title: "News feed",
  task: "Keep the feed fast when a cache fails",
  story:
    "Lots of people read the feed, and a few post to it. Readers don’t mind if it’s a little behind, but authors look for their own post right away.",
  schedule: [
    "For 20 s, people make 2,000 requests per second, and 2.5% of those are posts.",
    "From 10 s to 13 s, the busiest cache node is down. It comes back empty.",
  ],
  start: [
    'add readers users rate=2000 writes=2.5% keys=10000 skew=1.1 reread=100% label="Readers"',
    'add lb balancer label="Balancer"',
    'add api service instances=4 label="Feed"',
    'add hot cache size=10000 ttl=60s label="Cache"',
    'add db sql replicas=0 label="Posts"',
    "wire readers lb",
    "wire lb api",
    "wire api hot",
    "wire api db",
  ],
  duration: 20,
  events: [{ at: 10, type: "crash", victim: "cache", until: 13 }],
  routes: [["api", STORE]],
  forbids: { cdn: "Feeds are private, so a CDN isn’t allowed to keep them." },
  goals: [
    {
      measure: "error-rate",
      label: "At most 1% of requests fail",
      atMost: 0.01,
      why: "When a cache node is down, all of its reads go to the store. One store node handles only 800 requests per second.",
      lesson: "caching",
    },
    {
      measure: "latency-p99",
      label: "p99 latency is at most 200 ms",
      atMost: 200,
      why: "A thread stays occupied while it waits for the store, so cache misses also fill the service’s queues.",
      lesson: "caching",
    },
    {
      measure: "own-writes-missed",
      label: "Authors always see their own post",
      atMost: 0,
      why: "A replica or a cache might not have the new post yet. A read can avoid older copies if it carries the version that its author wrote.",
      lesson: "session-guarantees",
    },
    {
      measure: "staleness",
      label: "Nothing is more than 5 s out of date",
      atMost: 5_000,
      why: "A read from a lagging replica can put a stale value back in the cache just after a write removed it. That value stays until it expires.",
      lesson: "caching",
    },
  ],
  budget: 16,
  hints: [
    "Watch the database while the cache is down. How could you lose only part of the cache, and handle more of the misses?",
    "Replicas add read capacity only if reads go to them. They lag behind, so look for “Read your writes” on the readers’ wire.",
    "A stale value can stay in the cache for its whole time to live.",
    "Use two cache instances with a time to live of 4 s, send reads to two replicas, and turn on “Read your writes.”",
  ],
};
