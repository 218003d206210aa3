import { MILLISECOND } from "../../../sim/time.ts";
import { STORE, type Challenge } from "./challenge.ts";

export const flashSale: Challenge = {
  id: "flash-sale",
  title: "Flash sale",
  task: "Sell 500 tickets, and not one more",
  story:
    "A concert has 500 tickets, and thousands of fans click “Buy” at the same moment. “Try later” counts as an answer, but you can’t sell a seat that doesn’t exist.",
  schedule: [
    "From 2 s to 12 s, fans try to buy 5,000 tickets per second.",
    "Just after the sale opens, the store’s leader crashes.",
  ],
  start: [
    'add fans users rate=5000 writes=100% action=take keys=1 stock=500 label="Fans"',
    'add lb balancer label="Balancer"',
    'add api service instances=2 take=read-write label="Box office"',
    'add db sql replicas=1 label="Tickets"',
    "wire fans lb",
    "wire lb api",
    "wire api db",
  ],
  duration: 12,
  events: [
    { at: 0, type: "set", setting: "fans.rate", value: "0" },
    { at: 2, type: "set", setting: "fans.rate", value: "5000" },
    { at: 2.39, type: "crash", victim: "leader" },
  ],
  routes: [["api", STORE]],
  goals: [
    {
      measure: "oversold",
      label: "No seat is sold twice",
      atMost: 0,
      why: "Two buyers can read the same stock before either one lowers it. A replica that takes over can also be missing the latest sales.",
      lesson: "isolation",
    },
    {
      measure: "lost-writes",
      label: "No confirmed sale is lost",
      atMost: 0,
      why: "An asynchronous primary confirms a sale before any replica has it. If the primary crashes, the sale is forgotten.",
      lesson: "primary-backup",
    },
    {
      measure: "sold",
      label: "At least 490 tickets are sold",
      atLeast: 490,
      why: "Sales stop if no replica can take over. A ticket is also wasted if the store sells it but the buyer never gets the answer.",
      lesson: "primary-backup",
    },
    {
      measure: "served",
      label: "2,000 fans get a ticket or “sold out”",
      atLeast: 2_000,
      why: "A rate limit should turn away only the requests that the system can’t handle.",
      lesson: "api-gateway",
    },
    {
      measure: "unanswered",
      label: "99% get an answer within 300 ms",
      atMost: 0.01,
      within: 300 * MILLISECOND,
      why: "When more requests arrive than the system can serve, its queues fill up, and every request that gets in has to wait.",
      lesson: "api-gateway",
    },
  ],
  budget: 14,
  hints: [
    "Select the box office and look at how it sells an item. What happens if two fans read the stock at the same time?",
    "An asynchronous replica doesn’t have the latest sales when it takes over. Use a store that confirms a sale only after a second node has it.",
    "The store handles only 800 requests per second. Put a gateway in front, and turn the rest away immediately.",
    "Use an atomic update, a three-node Raft store, and a gateway that admits 300 requests per second. On the wire to the store, turn on retries and the idempotency key.",
  ],
};
