import { describe, expect, test } from "vitest";
import { Run } from "../../sim/run.ts";
import type { Status } from "../measure/status.ts";
import { scenario } from "../scenario.ts";
import { open, play, playTo } from "../testing/play.ts";
import type { QuorumDrive } from "./quorum-drive.ts";

/** Returns a design in which users reach a quorum store named `db` through one service that takes no time. */
const design = (store: string, users = "keys=20") =>
  `add web users rate=100 writes=50% ${users}; add api service threads=unlimited work=0s; add db quorum ${store}; wire web api; wire api db`;

/** The same, with the store's nodes in three regions that are 70 ms apart. */
const worldwide = (store: string, users?: string) =>
  `add us region latency=70ms; add eu region latency=70ms; add asia region latency=70ms; ${design(`region=us+eu+asia ${store}`, users)}`;

const stale = ({ anomalies }: Status) => anomalies["stale-reads"].count;
const lost = ({ anomalies }: Status) => anomalies["lost-writes"].count;
const failures = ({ failures: all }: Status["total"]) =>
  all.map(({ reason, node }) => `${reason} ${node}`);
const drivesOf = ({ world }: Run) =>
  world.nodes
    .filter(({ spec }) => spec.kind === "quorum")
    .map(({ disk }) => disk["data"] as QuorumDrive);

const CUT = "at 0.5s partition db.1 | db.2 db.3";

describe("quorum sizes", () => {
  test.each(["r=2 w=2", "r=1 w=3", "r=3 w=1", "nodes=5"])("%s never reads stale data", (store) => {
    const status = play(worldwide(store), 2);
    expect([status.total.failed, stale(status), lost(status)]).toEqual([0, 0, 0]);
    // Three nodes that each coordinate one operation at a time would serve about 40 requests.
    expect(status.total.served).toBeGreaterThan(160);
    expect(status.total.p99).toBeLessThan(220);
  });

  test("R = W = 1 is fast, but reads stale data", () => {
    const status = play(worldwide("r=1 w=1"), 2);
    expect(status.total.mean).toBeLessThan(15);
    expect(stale(status)).toBeGreaterThan(5);
  });

  test("a session reads its own writes even with R = W = 1", () => {
    const lines = worldwide("r=1 w=1", "action=create reread=100%");
    expect(stale(play(lines, 1))).toBeGreaterThan(5);
    expect(stale(play(`${lines}; set web>api.session on`, 1))).toBe(0);
  });
});

describe("a partition", () => {
  test("CP refuses on the minority side, and recovers after healing", () => {
    const run = open(`${design("mode=CP")}; ${CUT}; at 2s heal`);
    const during = playTo(run, 2.2);
    expect(failures(during.total)).toEqual(["no-quorum db.1"]);
    expect(during.total.failed).toBeGreaterThan(35);
    // Only the requests that were already waiting can still fail.
    const after = playTo(run, 3);
    expect([after.total.failed, stale(after), lost(after)]).toEqual([during.total.failed, 0, 0]);
  });

  test.each([
    ["nodes=3", "db.1 | db.2 db.3", 2],
    ["nodes=5", "db.1 db.2 | db.3 db.4 db.5", 2],
    ["nodes=5 n=1 r=1 w=1", "db.1 | db.2 db.3 db.4 db.5", 1],
  ])("AP with %s answers everything, and converges after healing", (store, sides, diverged) => {
    const run = open(
      `${design(`mode=AP ${store}`)}; at 0.5s partition ${sides}; at 2.5s set web.rate 0; at 3s heal`,
    );
    const versions = () =>
      Array.from({ length: 21 }, (_, i) => {
        const held = drivesOf(run).flatMap((drive) => drive.copyOf(`item${i}`) ?? []);
        return new Set(held.map(({ value }) => value)).size;
      });
    const hints = () => drivesOf(run).reduce((sum, drive) => sum + drive.hints.size, 0);
    const status = playTo(run, 2.9);
    expect([status.total.failed, status.open, lost(status)]).toEqual([0, 0, 0]);
    expect(status.total.p50).toBeLessThan(20);
    expect(stale(status)).toBeGreaterThan(0);
    expect(hints()).toBeGreaterThan(0);
    expect(Math.max(...versions())).toBe(diverged);
    playTo(run, 3.5);
    expect([hints(), Math.max(...versions())]).toEqual([0, 1]);
  });

  test("the mode can be switched during it", () => {
    const run = open(`${design("")}; ${CUT}; at 1.5s set db.mode AP; at 2.5s set db.mode CP`);
    const [cp, ap, again] = [1.8, 2.5, 3].map((time) => playTo(run, time).total.failed);
    expect(cp).toBeGreaterThan(20);
    expect(ap).toBe(cp);
    expect(again).toBeGreaterThan(ap! + 8);
  });
});

describe("lost writes", () => {
  const crash = (store: string, restart: string, action = "create") =>
    play(
      `${design(store, `action=${action}`)}; ${CUT}; at 1.5s crash db.1; at 1.6s heal; at 1.7s restart db.1 ${restart}`,
      2.2,
    );

  test.each(["create", "append"])("W = 1 loses what only a wiped node had (%s)", (action) => {
    const status = crash("r=1 w=1", "wiped", action);
    expect(lost(status)).toBeGreaterThan(8);
    expect(lost(status)).toBeLessThan(30);
    expect(status.lostWrites).toEqual({ db: lost(status) });
    expect(status.anomalies["lost-writes"].first!.text).toContain("wiped");
  });

  test("a plain crash loses nothing, and neither does one wiped node with W = 2", () => {
    expect(lost(crash("r=1 w=1", ""))).toBe(0);
    expect(lost(crash("w=2", "wiped"))).toBe(0);
  });

  test("a write that is only in a hint isn't lost", () => {
    const lines = `${design("nodes=2 n=1 r=1 w=1 mode=AP", "action=create")}; at 0s crash db.2; at 1s restart db.2 wiped`;
    expect(lost(play(lines, 1.5))).toBe(0);
  });

  test("a write that is only in flight is lost only if it never arrives", () => {
    const lines = `${worldwide("r=1 w=1", "action=create")}; set web.rate 400; at 0.5s crash db.1; at 0.501s restart db.1 wiped`;
    expect(lost(play(lines, 0.8))).toBe(0);
    const dropped = `${lines}; at 0.502s crash db.2; at 0.502s crash db.3; at 0.6s restart db.2`;
    expect(lost(play(dropped, 0.8))).toBeGreaterThan(0);
  });

  test("a slow clock loses writes", () => {
    const lines = design("nodes=5");
    expect(lost(play(lines, 2))).toBe(0);
    expect(lost(play(`${lines}; at 1s clock db.1 -500ms`, 2))).toBeGreaterThan(0);
  });
});

test("a sale is a read and then a write, so overlapping sales oversell", () => {
  const users = "action=take keys=1 stock=20";
  expect(play(worldwide("", users), 2).anomalies.oversold.count).toBeGreaterThan(10);
  const run = open(design("work=0s", `${users} shape=even`));
  expect(playTo(run, 1).anomalies.oversold.count).toBe(0);
  expect(drivesOf(run).map((drive) => drive.copyOf(drive.latest!)!.value)).toEqual([0, 0, 0]);
});

test("every node can be drawn, up or down", () => {
  const run = open(`${design("")}; ${CUT}`);
  playTo(run, 1.5);
  const { state, spec, disk } = run.world.node("db.1");
  const renderer = scenario.renderers["quorum"]!;
  expect(renderer.view(state, spec).caption).toBe("can’t reach 2 nodes");
  expect(renderer.down!(disk).rows).toHaveLength(1);
});

test("rewinding gives the same hash and status", () => {
  const { script } = open(
    `${worldwide("nodes=4 w=1", "action=take")}; at 0.3s partition db.1 | db.2 db.3 db.4; at 1s set db.mode AP; at 1.3s crash db.1; at 1.4s restart db.1 wiped; at 1.6s heal`,
  );
  const retention = { ...scenario.retention!, checkpointSpacing: 100 };
  const run = new Run({ ...scenario, retention }, script);
  const status = playTo(run, 2);
  const hash = run.hash();
  for (const time of [1.35, 0.6, 1.1]) {
    playTo(run, time);
    expect(playTo(run, 2)).toEqual(status);
    expect(run.hash()).toBe(hash);
  }
});
