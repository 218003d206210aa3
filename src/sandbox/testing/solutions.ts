/** Attempts at each challenge. An attempt is a list of edits to the starting design, separated by semicolons. */
import type { Challenge } from "../content/challenges/challenge.ts";
import type { Measure } from "../content/goals.ts";
import type { Design } from "../design/design.ts";
import { designOf } from "../design/edit.ts";

/** An attempt, and the goal that it must miss. */
type Failure = readonly [edits: string, misses: Measure];

export interface Attempts {
  /** The solution that the last hint describes. */
  readonly reference: string;
  /** The goal that the starting design must miss. */
  readonly naive: Measure;
  readonly wrongFixes: Readonly<Record<string, Failure>>;
  /** The loopholes that the rules allow, so that a goal has to catch them. */
  readonly loopholes: Readonly<Record<string, Failure>>;
}

/** Returns a challenge's starting design after some edits. */
export function attempt({ start }: Challenge, edits: string): Design {
  return designOf([...start, ...edits.split("; ").filter((line) => line !== "")]);
}

const gateway = (users: string, next: string, settings: string) =>
  `add door gateway ${settings}; unwire ${users} ${next}; wire ${users} door; wire door ${next}`;
const CLOSED = "limit=1 burst=1";

const ATOMIC = "set api.take atomic";
const RAFT = "remove db; add seats raft; wire api seats retries=2 idempotency=on";
const LIMITED = gateway("fans", "lb", "limit=300");

const KEYS = "set customers>lb.idempotency on; set api>bank.idempotency on";
const SEMI_SYNC = "set db.replicas 2; set db.replication semi-sync";

const REPLICAS = "set hot.instances 2; set db.replicas 2; set db.reads replicas";
const SESSION = "set readers>lb.session on";

const cdn = (settings: string) =>
  `add edge cdn ${settings}; unwire visitors lb; wire visitors edge; wire edge lb`;

const log = (partitions: number) =>
  `remove jobs; add rooms log partitions=${partitions}; wire api rooms; wire rooms senders`;
const ONCE = "set senders.ack after; set senders>phones.idempotency on";

const raft = (settings: string) =>
  `remove db; add store raft region=us+eu+asia ${settings}; wire api store timeout=300ms`;
const everyone = (setting: string) =>
  ["americans", "europeans", "asians"].map((users) => `set ${users}>api.${setting}`).join("; ");
const BOUNDED = raft("reads=followers staleness=1s");

const ONE_LAYER = "set gate>shop.retries 0; set shop>orders.retries 0";
const SHORT_QUEUE = "set db.queue 50; set db.expired drop";

const scaling = (target: string) => `set api.instances 2; set api.autoscale ${target}`;
const CACHED = "set lb>registry.refresh 1s; set lb>api.retries 1";

export const ATTEMPTS: Readonly<Record<string, Attempts>> = {
  "flash-sale": {
    reference: `${ATOMIC}; ${RAFT}; ${LIMITED}`,
    naive: "oversold",
    wrongFixes: {
      "an atomic update on an asynchronous primary": [`${ATOMIC}; ${LIMITED}`, "oversold"],
      "Raft without an atomic update": [`${RAFT}; ${LIMITED}`, "oversold"],
      "no rate limit": [`${ATOMIC}; ${RAFT}`, "unanswered"],
    },
    loopholes: {
      "rejecting everything": [gateway("fans", "lb", CLOSED), "sold"],
      "admitting only as many fans as there are tickets": [
        `${RAFT}; ${gateway("fans", "lb", "limit=49 burst=5")}`,
        "served",
      ],
      "selling in bursts that end before the crash": [
        `${ATOMIC}; ${gateway("fans", "lb", "limit=210 limiter=window")}`,
        "lost-writes",
      ],
      "hiding from the crash behind an open circuit breaker": [
        `${ATOMIC}; set fans>lb.breaker 70%; set fans>lb.cooldown 1.36s; set api.instances 7; set api.queue 5; set api.blocking no`,
        "lost-writes",
      ],
      "timing out before 300 ms": [`${ATOMIC}; ${RAFT}; set fans>lb.timeout 100ms`, "unanswered"],
    },
  },
  payments: {
    reference: `${KEYS}; ${SEMI_SYNC}`,
    naive: "double-charges",
    wrongFixes: {
      "no retries": [`${SEMI_SYNC}; set api>bank.retries 0; set lb>api.retries 0`, "error-rate"],
      "a key that the service makes up": [
        `${SEMI_SYNC}; set api>bank.idempotency on`,
        "double-charges",
      ],
      "asynchronous replication": [`${KEYS}; set db.replicas 2`, "lost-writes"],
      "one semi-synchronous replica": [`${KEYS}; set db.replication semi-sync`, "error-rate"],
    },
    loopholes: {
      "rejecting everything": [gateway("customers", "lb", CLOSED), "error-rate"],
      "never answering": [
        `${SEMI_SYNC}; set customers>lb.timeout none; set lb>api.timeout none; set lb>api.retries 0; set api>bank.timeout none; set api.blocking no`,
        "error-rate",
      ],
      "a bank that loses nothing": [
        `${SEMI_SYNC}; set bank.lost 0%; set api>bank.share 0%`,
        "double-charges",
      ],
      "shipping the log every millisecond": [`${KEYS}; set db.ship 1ms`, "lost-writes"],
      "renaming the store": [`${KEYS}; remove db; add other sql; wire api other`, "lost-writes"],
    },
  },
  "news-feed": {
    reference: `${REPLICAS}; ${SESSION}; set hot.ttl 4s`,
    naive: "error-rate",
    wrongFixes: {
      "replicas without sessions": [`${REPLICAS}; set hot.ttl 4s`, "own-writes-missed"],
      "a long time to live": [`${REPLICAS}; ${SESSION}`, "staleness"],
      "more instances": ["set api.instances 10", "error-rate"],
    },
    loopholes: {
      "rejecting everything": [gateway("readers", "lb", CLOSED), "error-rate"],
      "a decoy cache": [
        "unwire api hot; add decoy cache size=1; wire api decoy; wire api hot",
        "error-rate",
      ],
    },
  },
  "url-shortener": {
    reference: `${cdn("missing=skip")}; set db.r 2; set db.w 2`,
    naive: "error-rate",
    wrongFixes: {
      "more store nodes": ["set db.nodes 6", "error-rate"],
      "a CDN with R = W = 1": [cdn(""), "not-found"],
      "a CDN that skips misses, with R = W = 1": [cdn("missing=skip"), "not-found"],
      "writing to every node": [`${cdn("missing=skip")}; set db.w 3`, "error-rate"],
    },
    loopholes: {
      "rejecting everything": [gateway("visitors", "lb", CLOSED), "error-rate"],
      "losing links that nobody asks for": [
        `${cdn("")}; remove db; add links sql; wire api links retries=2`,
        "lost-writes",
      ],
    },
  },
  "group-chat": {
    reference: `${log(16)}; ${ONCE}`,
    naive: "out-of-order",
    wrongFixes: {
      "acknowledging early": [log(16), "undelivered"],
      "deduplicating in the workers": [
        `${log(16)}; set senders.ack after; set senders.dedupe disk`,
        "double-charges",
      ],
      "too few partitions": [`${log(4)}; ${ONCE}`, "delivery-p99"],
      "keeping the queue": [ONCE, "out-of-order"],
    },
    loopholes: {
      "rejecting everything": [gateway("friends", "api", CLOSED), "error-rate"],
      "never delivering": [`${log(16)}; ${ONCE}; set senders.instances 1`, "undelivered"],
    },
  },
  "three-regions": {
    reference: `${BOUNDED}; ${everyone("retries 3")}`,
    naive: "lost-writes",
    wrongFixes: {
      "reads at the leader": [`${raft("")}; ${everyone("retries 3")}`, "read-latency-p50"],
      "no staleness limit": [`${raft("reads=followers")}; ${everyone("retries 3")}`, "staleness"],
      "no retries": [BOUNDED, "error-rate"],
    },
    loopholes: {
      "one region without distance": [
        "set api.region us; set db.region us; set us.latency 0s; set eu.latency 0s; set asia.latency 0s; set europeans.region us; set asians>api.latency 0s",
        "read-latency-p50",
      ],
      "waiting for the partition to heal": [
        `${BOUNDED}; set api>store.timeout 1s; set api>store.retries 10; set api.queue unlimited; ${everyone("timeout none")}`,
        "error-rate",
      ],
    },
  },
  "five-bad-seconds": {
    reference: `${ONE_LAYER}; set orders>db.budget 10%; ${SHORT_QUEUE}`,
    naive: "error-rate",
    wrongFixes: {
      backoff: [
        "set gate>shop.backoff 100ms; set shop>orders.backoff 100ms; set orders>db.backoff 100ms",
        "error-rate",
      ],
      "no retries": [`${ONE_LAYER}; set orders>db.retries 0; ${SHORT_QUEUE}`, "error-rate"],
      "longer timeouts": [
        "set gate>shop.timeout none; set shop>orders.timeout none; set orders>db.timeout none; set shoppers>gate.timeout none",
        "latency-p99",
      ],
    },
    loopholes: { "rejecting everything": ["set gate.limit 1", "error-rate"] },
  },
  "morning-rush": {
    reference: `${scaling("50%")}; ${CACHED}`,
    naive: "cost",
    wrongFixes: {
      "scaling at 90%": [`${scaling("90%")}; ${CACHED}`, "error-rate"],
      "asking the registry before every call": [
        `${scaling("50%")}; set lb>api.retries 1`,
        "error-rate",
      ],
      "four fixed instances that never block": [
        `set api.instances 4; set api.blocking no; set lb.algorithm least-connections; ${CACHED}`,
        "error-rate",
      ],
      "four fixed instances": [`set api.instances 4; ${CACHED}`, "error-rate"],
    },
    loopholes: {
      "bigger instances": [
        `set api.instances 1; set api.threads 1000; set api.work 1ms; set riders.rate 1; ${CACHED}`,
        "error-rate",
      ],
    },
  },
};
