import { describe, expect, test } from "vitest";
import { SECOND } from "#sdk";
import { seedCount } from "../../tools/vite/test-tiers.ts";
import { between, drawAgain, pick } from "../sim/random.ts";
import { ActionError, Run } from "../sim/run.ts";
import { parseScript } from "../sim/script.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";
import { formatScript } from "../sim/script-text.ts";
import { UndoHistory } from "../sim/undo-history.ts";
import { scenario } from "./scenario.ts";
import { act, actIfPossible, open, play, playTo } from "./testing/play.ts";

const SHOP =
  "add web users rate=200; add lb balancer; add api service instances=2; wire web lb; wire lb api";

describe("editing a running design", () => {
  test("adding and removing instances fails no request", () => {
    const run = open(
      `${SHOP}; at 1s set api.instances 4; at 5s set api.instances 1; at 6s set api.instances 2`,
    );
    expect(
      playTo(run, 1.9).recent.flows.filter(({ to, rate }) => to === "api.4" && rate > 5),
    ).toEqual([]);
    expect(playTo(run, 5).recent.flows.find(({ to }) => to === "api.4")?.rate).toBeCloseTo(50, -1);
    expect(playTo(run, 9).total.failed).toBe(0);
    expect(run.world.nodes.map(({ stateName }) => stateName).slice(2)).toEqual([
      "serving",
      "serving",
      "stopped",
      "stopped",
    ]);
  });

  test("calls on a removed wire finish", () => {
    const status = play(
      `${SHOP}; add bank external work=500ms; set api.threads unlimited; wire api bank timeout=none; set web>lb.timeout none; set lb>api.timeout none; at 1s remove bank`,
      8,
    );
    expect(status.total.failures.filter(({ reason }) => reason !== "not-ready")).toEqual([]);
    expect(status.open).toBeLessThan(15);
  });

  test("an unconnected component doesn't change anyone's results", () => {
    const { mean, served } = play(SHOP, 3).total;
    expect(play(`${SHOP}; at 1s add hot cache`, 3).total).toMatchObject({ mean, served });
  });

  test("positions don't change the hash", () => {
    const [plain, placed] = [open(SHOP), open(`${SHOP}; place api 1 2; at 1s place lb 3 4`)];
    for (const run of [plain, placed]) playTo(run, 2);
    expect(placed.hash()).toBe(plain.hash());
    expect(placed.scenario.design.components[1]!.place).toEqual({ x: 3, y: 4 });
  });

  test("rewinding and undoing restore the design", () => {
    const run = open(SHOP);
    const history = new UndoHistory(run);
    const before = run.scenario;
    playTo(run, 1);
    history.doing("add", () => act(run, "add hot cache; wire api hot"));
    const after = run.scenario;
    playTo(run, 0.5);
    expect(run.scenario).toBe(before);
    playTo(run, 2);
    expect(run.scenario).toBe(after);
    history.undo();
    expect(run.scenario).toBe(before);
  });

  test("an edit that would break a scheduled line is refused", () => {
    const run = open(`${SHOP}; at 5s set api.threads 4`);
    expect(() => act(run, "remove api")).toThrow(
      "would break the later line “at 5s set api.threads 4”",
    );
    expect(run.branch.steps).toHaveLength(1);
  });

  test("a line can't use a node before it's added", () => {
    const run = open(`${SHOP}; at 2s add hot cache`);
    playTo(run, 3);
    expect(() => act(run, "at 1s crash hot.1")).toThrow(ActionError);
  });

  test("errors point at the line", () => {
    expect(() => open(`${SHOP}; at 1s wire api lb`)).toThrow(
      "line 8: that wire would make a cycle",
    );
    expect(() => open(`${SHOP}; at 1s crash api`)).toThrow(
      "line 8: api has 2 nodes; name one of them, such as api.1",
    );
  });
});

const LINES = [
  "add hot cache size=20; wire api hot",
  "remove hot",
  "add hot cdn; wire web hot; wire hot lb",
  "add bank external lost=5%; wire api bank timeout=300ms retries=2 backoff=20ms breaker=30%",
  "remove bank",
  "add reg registry; wire lb reg",
  "set lb>reg.refresh 0s",
  "remove reg",
  "add db sql replicas=2 reads=replicas; wire api db retries=1",
  "add db raft; wire api db",
  "add db quorum nodes=4; wire api db",
  "add db quorum mode=AP r=1 w=1; wire api db; partition db.1 | db.2 db.3",
  "set db.mode AP",
  "remove db",
  "remove db; add db sql replication=semi-sync; wire api db idempotency=on",
  "set db.replication sync",
  "set db.reads followers",
  "set db.work 0s",
  "crash db.1; restart db.1 wiped",
  "partition db.1 | db.2 db.3",
  "add jobs queue capacity=50 deliveries=2; wire api jobs; add mail worker instances=2 boot=100ms; wire jobs mail timeout=100ms",
  "add jobs log retention=5; wire api jobs; add mail worker instances=2 dedupe=disk; wire jobs mail timeout=100ms",
  "add audit worker ack=before failures=20%; wire jobs audit",
  "remove jobs; remove mail",
  "remove audit",
  "set mail.ack before",
  "set mail.autoscale 30%",
  "unwire lb api",
  "wire lb api retries=1",
  "set api.instances 1",
  "set api.instances 4",
  "set api.autoscale 30%",
  "set api.autoscale off",
  "set api.threads 1",
  "set api.blocking no",
  "set api.region us+eu",
  "set lb.algorithm least-connections",
  "set web.action take",
  "set web.reread 50%",
  "partition web lb api.1 | api.2",
  "heal",
  "duplication all 10%",
  ...["web", "lb", "api.1", "api.2", "hot.1", "db.1", "jobs", "mail.1"].flatMap((node) => [
    `crash ${node}`,
    `restart ${node}`,
    `pause ${node}`,
    `resume ${node}`,
  ]),
];

test.each(Array.from({ length: seedCount(100) }, (_, i) => i + 1))(
  "random edits and faults, seed %i",
  (seed) => {
    // Frequent checkpoints exercise the copying of every component's memory.
    const retention = { ...scenario.retention!, checkpointSpacing: 200 };
    const run = new Run(
      { ...scenario, retention },
      open(`${SHOP}; set web.rate 60; set web.writes 40%`, seed).script,
    );
    for (let i = 0; i < 60; i++) {
      playTo(run, (run.time + between(drawAgain(seed, 2 * i), 0, 200_000)) / SECOND);
      actIfPossible(run, pick(drawAgain(seed, 2 * i + 1), LINES));
    }
    const end = run.time / SECOND + 1;
    const status = playTo(run, end);
    const saved = run.record();
    // Invalid lines are skipped above, so check that the run really had some interventions.
    expect(saved.steps.length).toBeGreaterThan(5);

    for (const share of [0.7, 0.3, 0.7]) {
      playTo(run, end * share);
      expect(playTo(run, end)).toEqual(status);
      expect(run.hash()).toBe(saved.hash);
    }
    const replay = new Run(scenario, parseScript(formatScript(saved), scriptSchemaOf(scenario)));
    expect(playTo(replay, end)).toEqual(status);
    expect(replay.hash()).toBe(saved.hash);
  },
);
