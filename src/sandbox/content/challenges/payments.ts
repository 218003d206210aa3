import { SECOND } from "../../../sim/time.ts";
import { STORE, type Challenge } from "./challenge.ts";

export const payments: Challenge = {
  id: "payments",
  title: "Payments",
  task: "Charge each customer exactly once",
  story:
    "Your shop records each order and then asks the bank to charge the customer. Sometimes the bank takes the money, but its answer never arrives. Asking again could charge the customer twice.",
  schedule: [
    "For 30 s, customers place 200 orders per second, and the bank loses 3% of its replies.",
    "At 10 s, a checkout instance crashes.",
    "At 20 s, the store’s leader crashes.",
  ],
  start: [
    'add customers users rate=200 writes=100% action=append skew=0 label="Customers"',
    'add lb balancer label="Balancer"',
    'add api service instances=5 label="Checkout"',
    'add db sql replicas=1 label="Orders"',
    'add bank external work=150ms lost=3% label="Bank"',
    "wire customers lb",
    "wire lb api retries=1",
    "wire api db",
    "wire api bank timeout=600ms retries=2",
  ],
  duration: 30,
  events: [
    { at: 10, type: "crash", victim: { instanceOf: "api" } },
    { at: 20.09, type: "crash", victim: "leader" },
  ],
  routes: [
    ["api", STORE],
    ["api", "bank"],
  ],
  goals: [
    {
      measure: "double-charges",
      label: "No customer is charged twice",
      atMost: 0,
      why: "The bank can’t tell a retry from a new payment unless both carry the same idempotency key. The key has to come from before the first component that retries.",
      lesson: "exactly-once",
    },
    {
      measure: "lost-writes",
      label: "No confirmed order is lost",
      atMost: 0,
      why: "An asynchronous primary confirms an order before any replica has it. If the primary crashes, the order is gone.",
      lesson: "primary-backup",
    },
    {
      measure: "error-rate",
      label: "99% of orders succeed within 3 s",
      atMost: 0.01,
      within: 3 * SECOND,
      why: "Without retries, every lost reply fails an order. A semi-synchronous primary also stops accepting orders when it has no replica left.",
      lesson: "client-server",
    },
  ],
  budget: 16,
  hints: [
    "You need the retries, because 3% of the bank’s replies are lost. How could the bank recognize a payment that it has already seen?",
    "When an instance crashes, the balancer retries on another one, which would make up a new idempotency key. Have the customers create the key, and have the checkout pass it on. Both are settings on wires.",
    "Semi-synchronous replication waits for one replica. After a failover, the new primary needs a replica too.",
    "Turn on the idempotency key on the wires from the customers and to the bank. Give the database two replicas and semi-synchronous replication.",
  ],
};
