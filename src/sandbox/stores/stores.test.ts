import { describe, expect, test } from "vitest";
import { SECOND } from "#sdk";
import { seedCount } from "../../../tools/vite/test-tiers.ts";
import { between, drawAgain, pick } from "../../sim/random.ts";
import type { RequestData } from "../components/users.ts";
import type { Returned } from "../measure/answers.ts";
import { tallyOf } from "../measure/tally.ts";
import { memoryOf } from "../parts/component.ts";
import { CREATED, SOLD_OUT, type SandboxMessage } from "../parts/contract.ts";
import { act, actIfPossible, open, play, playTo } from "../testing/play.ts";
import type { LogStore } from "./log-store.ts";
import type { Table } from "./table.ts";

type Run = ReturnType<typeof open>;

const SEEDS = Array.from({ length: seedCount(20) }, (_, i) => i + 1);

/** Returns a design in which users reach a store named `db` through one service that takes no time. */
const design = (store: string, users = "", wire = "") =>
  `add web users rate=200 writes=50% ${users}; add api service threads=unlimited work=0s; add db ${store}; wire web api; wire api db ${wire}`;

/** Returns a design in which every request creates its own key, so that no write can hide the loss of another. */
const creating = (store: string) =>
  `${design(store, "action=create")}; set web.writes 100%; set web.rate 100`;

/** Returns a design in which every request tries to buy the same item. */
const selling = (store: string, stock: number, wire = "") =>
  `${design(store, `action=take keys=1 stock=${stock}`, wire)}; set web.writes 100%; set web.rate 100`;

/** Returns the requests that succeeded, as the users saw them. */
function successes(run: Run): readonly Returned["data"][] {
  return run
    .history()
    .flatMap((event) => (event.type === "return" && event.data.outcome === "ok" ? event.data : []));
}

function storeAt(run: Run, id: string): LogStore<never> {
  return memoryOf(run.world.node(id)) as LogStore<never>;
}

/** Returns the table of the running leader with the highest term. */
function leadersTable(run: Run, store = "db"): Table {
  const leaders = run.world.nodes
    .filter(({ spec, status }) => status === "up" && /^\d$/.test(spec.id.replace(`${store}.`, "")))
    .map(({ spec }) => storeAt(run, spec.id))
    .filter(({ term, serving }) => term !== null && serving)
    .sort((a, b) => b.term! - a.term!);
  expect(leaders, `the leaders of ${store}`).not.toHaveLength(0);
  return leaders[0]!.data.table;
}

/** Stops the traffic, lets the open requests finish, and returns the status. */
function settle(run: Run, seconds: number) {
  playTo(run, seconds);
  act(run, "set web.rate 0");
  return playTo(run, seconds + 1.1);
}

/** The oracle for a `creating` design. It looks up every key that a user was told exists, and counts the missing ones. */
function missingKeys(run: Run, store = "db"): number {
  const table = leadersTable(run, store);
  return successes(run).filter(({ operation }) => !table.row(operation.key!)).length;
}

/** Runs a `creating` design, checks the lost-write count against the oracle, and returns the count. */
function lostWrites(lines: string, seconds: number, seed = 1): number {
  const run = open(lines, seed);
  const { count } = settle(run, seconds).anomalies["lost-writes"];
  expect(count).toBe(missingKeys(run));
  return count;
}

/** Crashes, pauses, and partitions the nodes of `db` for six seconds, repairs everything, and lets the store recover. */
function withFaults(lines: string, seed: number) {
  const run = open(lines, seed);
  const nodes = run.world.nodes.map(({ spec }) => spec.id).filter((id) => id.startsWith("db."));
  const repair = () => {
    for (const line of ["heal", ...nodes.flatMap((id) => [`restart ${id}`, `resume ${id}`])])
      actIfPossible(run, line);
  };
  let draws = 0;
  const draw = () => drawAgain(seed, draws++);
  while (run.time < 6 * SECOND) {
    playTo(run, (run.time + between(draw(), 50_000, 1_200_000)) / SECOND);
    if (between(draw(), 0, 2) > 0) repair();
    // Faults at a random node would rarely force a failover, so half of them hit a leader.
    const leader = nodes.findLast((id) => typeof storeAt(run, id)?.term === "number");
    const victim = pick(draw(), [leader ?? "db.1", pick(draw(), nodes)]);
    const others = nodes.filter((id) => id !== victim);
    actIfPossible(
      run,
      pick(draw(), [
        `crash ${victim}`,
        `pause ${victim}`,
        `partition ${victim} | ${others.join(" ")}`,
        `cut ${victim}>${pick(draw(), others)}`,
      ]),
    );
  }
  repair();
  const recovered = run.time / SECOND + 2.5;
  const { failed } = playTo(run, recovered).total;
  const status = settle(run, recovered + 0.5);
  expect(status.total.failed, "failures after the recovery").toBe(failed);
  return { run, status };
}

describe("a healthy store", () => {
  test.each([
    "sql",
    "sql replicas=0",
    "sql replicas=0 replication=sync reads=replicas",
    "sql replicas=2 replication=semi-sync",
    "sql replicas=2 replication=sync",
    "quorum",
    "quorum nodes=1 r=1 w=1",
    "quorum nodes=2",
    "quorum nodes=5 mode=AP",
    "raft",
    "raft nodes=1",
    "raft nodes=5",
  ])("%s serves every request from the start", (store) => {
    const { total, anomalies } = play(design(store), 1.5);
    expect(total.failed).toBe(0);
    expect(total.served).toBeGreaterThan(250);
    expect(total.mean).toBeLessThan(14);
    expect([anomalies["lost-writes"].count, anomalies["stale-reads"].count]).toEqual([0, 0]);
  });

  test.each(["sql", "quorum", "raft"])("%s fails over", (store) => {
    const status = play(`${design(store)}; at 1.05s crash db.1`, 4.5);
    expect(status.recent.failed).toBe(0);
    expect(status.recent.served).toBeGreaterThan(300);
  });
});

describe("lost writes", () => {
  test.for(SEEDS)(
    "an asynchronous primary's crash loses what it hadn't shipped, seed %i",
    async (seed, { annotate }) => {
      const run = open(`${creating("sql replicas=2 ship=500ms")}; at 1.4s crash db.1`, seed);
      const { count } = settle(run, 3).anomalies["lost-writes"];
      await annotate(`lost ${count} of ${successes(run).length}`);
      // A new key's version is the time of its write, and the last shipment left at 1 s.
      const unshipped = successes(run)
        .map(({ data }) => (data as RequestData).version)
        .filter((time) => time > SECOND && time <= 1.4 * SECOND);
      expect(count).toBeGreaterThan(0);
      expect([missingKeys(run), unshipped.length]).toEqual([count, count]);
    },
  );

  test.each(["sql replicas=2 replication=semi-sync", "raft"])(
    "the same crash loses nothing in %s",
    (store) => {
      expect(lostWrites(`${creating(store)}; at 1.4s crash db.1`, 3)).toBe(0);
    },
  );

  test("a primary that restarts before the failover loses nothing", () => {
    expect(
      lostWrites(`${creating("sql ship=500ms")}; at 1.4s crash db.1; at 1.5s restart db.1`, 3),
    ).toBe(0);
  });

  test("the count is right after several failovers and a compacted log", async ({ annotate }) => {
    const faults =
      "at 1.4s crash db.1; at 2.5s restart db.1; at 3.9s crash db.2; at 5s restart db.2; at 6.4s crash db.1";
    const lost = lostWrites(`${creating("sql ship=500ms")}; set web.rate 200; ${faults}`, 8);
    await annotate(`lost ${lost}`);
    expect(lost).toBeGreaterThan(100);
  });

  const ISOLATION = "at 1s partition db.1 | db.2 db.3 db.operator; at 3s heal";

  test("an isolated asynchronous primary loses everything that it accepts", async ({
    annotate,
  }) => {
    const lost = lostWrites(`${creating("sql replicas=2")}; ${ISOLATION}`, 4);
    await annotate(`lost ${lost}`);
    expect(lost).toBeGreaterThan(170);
  });

  test("an isolated semi-synchronous primary loses nothing", () => {
    expect(lostWrites(`${creating("sql replicas=2 replication=semi-sync")}; ${ISOLATION}`, 4)).toBe(
      0,
    );
  });

  test.for([
    ["sql replicas=2", true],
    ["sql replicas=2 replication=semi-sync", false],
    ["raft", false],
  ] as const)("cutting off the leader's region in %s", async ([store, loses], { annotate }) => {
    const regions = "add us region; add eu region; add asia region";
    const placed = `${creating(`${store} region=us+eu+asia`)}; set api.region us`;
    const lost = lostWrites(`${regions}; ${placed}; at 1s partition us | eu asia; at 3s heal`, 4.5);
    await annotate(`lost ${lost}`);
    expect(lost).toSatisfy((count: number) => (loses ? count > 170 : count === 0));
  });

  describe.each(SEEDS)("with random faults, seed %i", (seed) => {
    test.each([
      "sql replication=semi-sync",
      "sql replicas=2 replication=semi-sync",
      "sql replicas=2 replication=sync",
      "raft",
      "raft nodes=5",
    ])("%s loses nothing", (store) => {
      const { run, status } = withFaults(`${creating(store)}; set web.rate 40`, seed);
      expect([status.anomalies["lost-writes"].count, missingKeys(run)]).toEqual([0, 0]);
    });

    test("the checker counts exactly what asynchronous replication loses", async ({ annotate }) => {
      const { run, status } = withFaults(`${creating("sql replicas=2")}; set web.rate 40`, seed);
      const { count } = status.anomalies["lost-writes"];
      // A paused primary can confirm writes whose callers have timed out, so this oracle reads the store's own replies.
      const confirmed = run.events(1, run.trace.last).flatMap(({ type, node, data }) => {
        const reply =
          type === "send" && node?.startsWith("db.") ? (data.message as SandboxMessage) : null;
        return reply?.type === "Reply" && reply.result.outcome === "ok" ? reply.request : [];
      });
      const table = leadersTable(run);
      await annotate(`lost ${count}`);
      expect(count).toBe(confirmed.filter((request) => !table.row(`${CREATED}${request}`)).length);
      expect(count).toBeGreaterThanOrEqual(missingKeys(run));
    });
  });
});

describe("selling", () => {
  const sales = (run: Run) => successes(run).filter(({ value }) => value !== SOLD_OUT).length;

  test.each(SEEDS)("an atomic update in Raft never oversells, seed %i", (seed) => {
    const { run, status } = withFaults(
      `${selling("raft", 150, "retries=1")}; set web.rate 60`,
      seed,
    );
    expect(leadersTable(run).summary.sold).toBe(150);
    expect(sales(run)).toBeLessThanOrEqual(150);
    expect(status.anomalies.oversold.count).toBe(0);
  });

  test.each([
    ["reading and then writing in Raft", `${selling("raft", 100)}; set api.take read-write`],
    ["an asynchronous failover", `${selling("sql ship=500ms", 100)}; at 0.9s crash db.1`],
  ])("%s oversells", (_, lines) => {
    const run = open(lines);
    const { count } = settle(run, 4).anomalies.oversold;
    expect(count).toBeGreaterThan(10);
    expect(count).toBe(sales(run) - 100);
  });

  describe.each(["sql replicas=2 replication=semi-sync", "raft"])(
    "a retry after a failover in %s",
    (store) => {
      /** Returns how many more items left the stock than users bought. The first leader's last replies are all lost. */
      function extraSales(idempotency: string): number {
        const wire = `timeout=400ms retries=6 idempotency=${idempotency}`;
        const run = open(
          `${selling(store, 10_000, wire)}; at 1s cut db.1>api.1; at 1.3s crash db.1`,
        );
        expect(settle(run, 3.5).total.failed).toBe(0);
        return leadersTable(run).summary.sold - sales(run);
      }

      test("sells twice without an idempotency key", () =>
        expect(extraSales("off")).toBeGreaterThan(10));
      test("sells once with an idempotency key", () => expect(extraSales("on")).toBe(0));
    },
  );
});

describe("reads", () => {
  test.each(SEEDS)("reads at Raft's leader are never stale, seed %i", (seed) => {
    // Each instance has its own idea of the leader, so one can write to a new leader while another reads from the old one.
    const lines = `${design("raft", "keys=3", "timeout=200ms")}; set web.rate 80; set api.instances 3`;
    expect(withFaults(lines, seed).status.anomalies["stale-reads"].count).toBe(0);
  });

  test.each([
    ["leader", false],
    ["followers", true],
  ])("a Raft leader that has been replaced, with reads=%s", (reads, isStale) => {
    // The old leader's clock is so slow that it never notices that it has lost its majority.
    const faults = "at 1s drift db.1 0.1; at 1s partition db.1 api.1 | db.2 db.3 api.2";
    const lines = `${design(`raft reads=${reads} work=0s`, "keys=3")}; set api.instances 2; set api>db.timeout 300ms; ${faults}`;
    expect(play(lines, 3).anomalies["stale-reads"].count > 0).toBe(isStale);
  });

  test.each([
    ["none", true],
    ["500ms", false],
  ])("a Raft follower that is cut off and then catches up, with staleness=%s", (limit, isStale) => {
    const faults = "at 0.5s partition db.3 | db.1 db.2; at 2.5s heal";
    const run = open(
      `${design(`raft reads=followers staleness=${limit} work=0s`, "keys=3")}; ${faults}`,
    );
    expect(playTo(run, 3).total.failed).toBe(0);
    expect(tallyOf(run.world).answers.maxStaleness > 0.5 * SECOND).toBe(isStale);
    const { calls } = storeAt(run, "db.3").stats;
    playTo(run, 4);
    expect(storeAt(run, "db.3").stats.calls).toBeGreaterThan(calls + 10);
  });

  test("synchronous replicas are never stale", () => {
    const lines = design(
      "sql replicas=2 replication=sync reads=replicas work=0s",
      "keys=3 reread=100%",
    );
    expect(play(lines, 2).anomalies["stale-reads"].count).toBe(0);
  });

  describe.each(["sql replicas=2 reads=replicas", "raft reads=followers"])(
    "rereading from %s",
    (store) => {
      function missed(session: string): number {
        const run = open(
          `${design(`${store} work=0s`, "reread=100%")}; set web>api.session ${session}`,
        );
        const { total, anomalies } = playTo(run, 2);
        const { ownWritesMissed } = tallyOf(run.world).answers;
        expect(total.failed).toBe(0);
        expect(anomalies["stale-reads"].count).toBeGreaterThanOrEqual(ownWritesMissed);
        return ownWritesMissed;
      }

      test("can miss the author's write", () => expect(missed("off")).toBeGreaterThan(20));
      test("never misses it with a session", () => expect(missed("on")).toBe(0));
    },
  );

  test("a reread that misses only someone else's write doesn't count as missing its own", () => {
    // Replies overtake each other, so a newer write is often confirmed before the author's own.
    const lines = `${design("sql reads=replicas ship=20ms work=0s", "keys=1 reread=100%")}; set web>api.session on; latency api.1>web 0ms..40ms`;
    const run = open(lines);
    expect(playTo(run, 2).anomalies["stale-reads"].count).toBeGreaterThan(10);
    expect(tallyOf(run.world).answers.ownWritesMissed).toBe(0);
  });
});

describe("a wiped restart", () => {
  const wipe = (node: string, at: number, downFor = 0.1) =>
    `at ${at}s crash ${node}; at ${(at + downFor).toFixed(2)}s restart ${node} wiped`;

  describe.each(["sql replication=semi-sync", "sql replicas=2 replication=semi-sync", "raft"])(
    "in %s",
    (store) => {
      test.each([
        ["the leader, before a failover", wipe("db.1", 1)],
        ["the leader, after a failover", wipe("db.1", 1, 1.2)],
        ["a replica", wipe("db.2", 1)],
        ["one node after another", `${wipe("db.1", 0.5)}; ${wipe("db.2", 2)}`],
      ])("of %s loses nothing", (_, faults) => {
        const run = open(`${creating(store)}; ${faults}`);
        expect(settle(run, 4).anomalies["lost-writes"].count).toBe(0);
        expect(missingKeys(run)).toBe(0);
        const { writes } = leadersTable(run).summary;
        expect(writes).toBeGreaterThan(200);
        for (const id of ["db.1", "db.2"])
          expect(storeAt(run, id).data.table.summary.writes).toBe(writes);
      });
    },
  );

  test.each([
    ["sql replicas=0", wipe("db.1", 1)],
    ["raft nodes=1", wipe("db.1", 1)],
    [
      "sql",
      "at 1s crash db.1; at 1s crash db.2; at 1.1s restart db.1 wiped; at 1.1s restart db.2 wiped",
    ],
  ])("of every node of %s loses everything", (store, faults) => {
    expect(lostWrites(`${creating(store)}; ${faults}`, 3)).toBeGreaterThan(75);
  });

  test("of an asynchronous primary loses only what it hadn't shipped", () => {
    expect(lostWrites(`${creating("sql ship=500ms")}; ${wipe("db.1", 1.4)}`, 3)).toBeLessThan(65);
  });

  test("of the operator doesn't prevent later failovers", () => {
    const faults = `at 0.5s crash db.1; at 1.5s restart db.1; ${wipe("db.operator", 2)}; at 3.5s crash db.2`;
    expect(lostWrites(`${creating("sql replicas=2 replication=semi-sync")}; ${faults}`, 5)).toBe(0);
  });

  test("of a new primary doesn't make the checker believe the replaced one", () => {
    // db.1 still thinks that it's the primary when db.2 is wiped, but db.3 has every write and takes over.
    const faults = `at 0.5s partition db.1 | api db.2 db.3 db.operator; ${wipe("db.2", 3)}; at 3.5s heal`;
    expect(lostWrites(`${creating("sql replicas=2 replication=semi-sync")}; ${faults}`, 5.5)).toBe(
      0,
    );
  });
});

describe("editing a running store", () => {
  test("semi-synchronous replication protects writes once it's turned on", () => {
    const lines = `${creating("sql replicas=2 ship=10s")}; at 1s set db.replication semi-sync; at 1.4s crash db.1`;
    expect(lostWrites(lines, 3)).toBe(0);
  });

  test("asynchronous replication releases the writes that wait for a crashed replica", () => {
    const lines = `${creating("sql replication=sync")}; at 1s crash db.2; at 1.5s set db.replication async`;
    const run = open(lines);
    expect(playTo(run, 1.49).open).toBeGreaterThan(30);
    expect(playTo(run, 1.51).open).toBeLessThan(8);
    expect(playTo(run, 3).total.failed).toBe(0);
  });

  test("the operator follows the new replication mode", () => {
    // A lone replica can take over only from an asynchronous primary.
    const faults = "at 1s crash db.1; at 1s crash db.2; at 3s set db.replication async";
    const run = open(`${creating("sql replicas=2 replication=semi-sync")}; ${faults}`);
    playTo(run, 2.9);
    expect(storeAt(run, "db.3").term).toBeNull();
    playTo(run, 3.5);
    expect(storeAt(run, "db.3").term).toBe(2);
  });

  test("a shorter shipping interval takes effect immediately", () => {
    const lines = `${creating("sql ship=10s")}; at 1s set db.ship 10ms; at 1.4s crash db.1`;
    expect(lostWrites(lines, 3)).toBeLessThan(6);
  });

  test.each([
    ["sql", "replicas", "primary"],
    ["raft", "followers", "leader"],
  ])("reads in %s move to the %s and back", (store, near, leader) => {
    const run = open(
      `${design(store, "keys=3")}; at 1s set db.reads ${near}; at 2s set db.reads ${leader}`,
    );
    const callsAt = (seconds: number) => {
      playTo(run, seconds);
      return storeAt(run, "db.2").stats.calls;
    };
    const [start, before, during, after] = [0.2, 1, 2.1, 3].map(callsAt);
    expect([before, after]).toEqual([start, during]);
    expect(during! - before!).toBeGreaterThan(20);
    expect(playTo(run, 3).total.failed).toBe(0);
  });

  test.each(["sql", "raft"])("more work in %s adds latency without a failover", (store) => {
    const run = open(
      `${design(`${store} threads=unlimited timing=fixed`)}; at 1s set db.work 800ms`,
    );
    const { recent, total } = playTo(run, 4);
    expect(recent.mean).toBeCloseTo(800, -1);
    expect([total.failed, storeAt(run, "db.1").term]).toEqual([0, 1]);
  });

  describe.each(["sql replicas=2 replication=semi-sync", "raft"])("%s", (store) => {
    test("finishes its open calls when it's removed, and then goes quiet", () => {
      const run = open(
        `${design(`${store} work=50ms threads=32`)}; set network.latency 20ms; at 1s remove db`,
      );
      const { total, anomalies, open: waiting, cost } = settle(run, 1.5);
      expect(total.failures.filter(({ reason }) => reason !== "not-ready")).toEqual([]);
      expect([waiting, anomalies["lost-writes"].count, cost]).toEqual([0, 0, 1]);
      const timers = run.world.nodes
        .filter(({ spec }) => spec.id.startsWith("db."))
        .flatMap((node) => node.timers);
      expect(timers).toEqual([]);
    });

    test("can be added during a run", () => {
      const lines = `add web users; add api service; wire web api; at 1s add db ${store}; at 1s wire api db`;
      const { total } = play(lines, 2);
      expect(total.failed).toBe(0);
      expect(total.components["db"]!.calls).toBeGreaterThan(70);
    });

    test("starts empty when it replaces a store with the same name", () => {
      // When the store is replaced, its second leader's messages are still in flight, but no calls are.
      const edits = `at 0.5s crash db.1; at 2s set web.rate 0; at 4s remove db; at 4s add db ${store}`;
      const run = open(
        `${creating(store)}; set network.latency 110ms; ${edits}; at 5s wire api db; at 5s set web.rate 50`,
      );
      playTo(run, 5);
      for (const id of ["db.1", "db.2", "db.3"])
        expect(storeAt(run, id).data.table.summary.writes).toBe(0);
      expect(playTo(run, 6).anomalies["lost-writes"].count).toBe(0);
      expect(storeAt(run, "db.1").term).toBe(1);
      expect(leadersTable(run).summary.writes).toBeGreaterThan(10);
    });
  });
});

test.each(["sql replicas=2", "raft"])(
  "a failover in one store doesn't affect a %s beside it",
  (other) => {
    const lines = `${creating("sql ship=500ms")}; add other ${other}; wire api other; at 1.4s crash db.1`;
    const run = open(lines);
    const status = settle(run, 3);
    expect(status.lostWrites).toEqual({ db: missingKeys(run) });
    expect([missingKeys(run, "other"), storeAt(run, "other.1").term]).toEqual([0, 1]);
  },
);

test.each(["sql replicas=2 replication=semi-sync", "raft"])(
  "%s sends messages at a steady rate over slow links",
  (store) => {
    const run = open(`${creating(store)}; set network.latency 35ms`);
    const [first, second, third, fourth] = [1, 2, 3, 4].map((seconds) => {
      playTo(run, seconds);
      return run.world.steps;
    });
    expect(fourth! - third!).toBeLessThan(1.3 * (second! - first!));
  },
);
