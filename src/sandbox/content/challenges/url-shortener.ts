import { SECOND } from "../../../sim/time.ts";
import { STORE, type Challenge } from "./challenge.ts";

export const urlShortener: Challenge = {
  id: "url-shortener",
  title: "URL shortener",
  task: "Survive a link that goes viral",
  story:
    "Your site turns long web addresses into short links. A celebrity shares a brand-new one, and suddenly half of your visitors want it. None of them should hear that it doesn’t exist.",
  schedule: [
    "For 20 s, visitors follow 4,000 links per second and create 40 new ones.",
    "From 6 s to 8 s, one store node hears from the others 300 ms late.",
    "At 7 s, the newest link starts to get half of the traffic.",
    "At 11 s, a store node crashes. If the store has a leader, it’s that one.",
  ],
  start: [
    'add visitors users rate=4000 writes=1% action=create keys=500 reread=100% label="Visitors"',
    'add lb balancer label="Balancer"',
    'add api service instances=2 label="Redirects"',
    'add db quorum r=1 w=1 label="Links"',
    "wire visitors lb",
    "wire lb api",
    "wire api db",
  ],
  duration: 20,
  events: [
    { at: 6, type: "lag", by: "300ms", until: 8 },
    { at: 7, type: "set", setting: "visitors.hot", value: "50%" },
    { at: 11, type: "crash", victim: "leader" },
  ],
  routes: [["api", STORE]],
  goals: [
    {
      measure: "not-found",
      label: "A confirmed link is never “not found”",
      atMost: 0,
      why: "Unless R + W is greater than N, a read can miss every node that has the new link. A CDN that caches that answer repeats it to everyone.",
      lesson: "quorum",
    },
    {
      measure: "lost-writes",
      label: "No confirmed link is lost",
      atMost: 0,
      why: "An asynchronous primary confirms a link before any replica has it. If the primary crashes, the link is gone.",
      lesson: "primary-backup",
    },
    {
      measure: "error-rate",
      label: "After 5 s, at most 0.1% of requests fail",
      atMost: 0.001,
      from: 5 * SECOND,
      why: "The budget can’t buy enough instances for every request, so most reads must be answered before they reach the service. A quorum of all nodes also fails when one crashes.",
      lesson: "caching",
    },
    {
      measure: "latency-p99",
      label: "After 5 s, p99 latency is at most 100 ms",
      atMost: 100,
      from: 5 * SECOND,
      why: "Requests wait in a queue whenever a component is close to its capacity.",
      lesson: "load-balancing",
    },
  ],
  budget: 14,
  hints: [
    "Each instance handles at most 800 requests per second. A link never changes, so where could you answer a read before it reaches the service?",
    "With R = 1 and W = 1, a read can ask the one node that hasn’t heard about the link yet.",
    "Put a CDN between the visitors and the balancer, and don’t let it cache “not found.” Set R and W to 2.",
  ],
};
