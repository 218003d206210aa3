import { SECOND } from "../../../sim/time.ts";
import type { Challenge } from "./challenge.ts";

export const fiveBadSeconds: Challenge = {
  id: "five-bad-seconds",
  title: "Five bad seconds",
  task: "Make the shop recover when its database does",
  story:
    "The shop’s database was slow for just five seconds. It’s fine again now, but the shop is still down. You can’t buy more machines, so find out what keeps these ones so busy.",
  schedule: [
    "For 20 s, shoppers make 600 requests per second, and 2% of the database’s queries fail.",
    "From 3 s to 8 s, the database is four times slower.",
  ],
  start: [
    'add shoppers users rate=600 label="Shoppers"',
    'add gate gateway label="Gateway"',
    'add shop service instances=2 blocking=no queue=unlimited label="Shop"',
    'add orders service instances=2 blocking=no queue=unlimited label="Orders"',
    'add db sql replicas=0 queue=unlimited failures=2% label="Database"',
    "wire shoppers gate",
    "wire gate shop timeout=1s retries=2",
    "wire shop orders timeout=500ms retries=2",
    "wire orders db timeout=200ms retries=2",
  ],
  duration: 20,
  events: [
    { at: 3, type: "set", setting: "db.work", value: "40ms" },
    { at: 8, type: "set", setting: "db.work", value: "10ms" },
  ],
  routes: [["gate", "shop", "orders", "db"]],
  forbids: { all: "You can’t add components in this challenge." },
  goals: [
    {
      measure: "error-rate",
      label: "After 11 s, at most 1% of requests fail",
      atMost: 0.01,
      from: 11 * SECOND,
      why: "Three attempts at each of three layers make up to 27 queries per request, which keeps the database overloaded. With no retries at all, every failed query fails a request.",
      lesson: "circuit-breaker",
    },
    {
      measure: "latency-p99",
      label: "After 11 s, p99 latency is at most 250 ms",
      atMost: 250,
      from: 11 * SECOND,
      why: "A long queue is full of requests whose callers have given up, and new requests have to wait behind them.",
      lesson: "microservices",
    },
  ],
  budget: 8,
  hints: [
    "Watch the test, and compare the database’s traffic with the shoppers’ traffic. Where do the extra requests come from?",
    "Retry at only one layer, and give that wire a retry budget.",
    "The database is working on queries that nobody is waiting for anymore.",
    "Keep retries only on the wire to the database, with a budget of 10%. Limit the database’s queue to 50, and make it drop abandoned requests.",
  ],
};
