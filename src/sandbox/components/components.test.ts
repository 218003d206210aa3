import { describe, expect, test } from "vitest";
import type { Figures } from "../measure/status.ts";
import { open, play, playTo } from "../testing/play.ts";

const reasons = ({ failures }: Figures) =>
  failures.map(({ reason, node }) => `${reason} at ${node}`);
const rateTo = ({ flows }: Figures, node: string) =>
  flows.filter(({ to }) => to === node).reduce((sum, { rate }) => sum + rate, 0);

const direct = (wire = "", service = "") =>
  `add web users rate=200; add api service ${service}; wire web api ${wire}`;
const balanced = (balancer = "", wire = "", service = "instances=2") =>
  `add web users rate=200; add lb balancer ${balancer}; add api service ${service}; wire web lb; wire lb api ${wire}`;

describe("users", () => {
  test.each([
    ["wave", 1],
    ["spikes", 1.3],
    ["even", 1],
  ])("the %s shape averages %f times the rate", (shape, factor) => {
    const { total } = play(
      `${direct("", "work=0s")}; set web.shape ${shape}; set web.period 2s`,
      10,
    );
    expect(total.goodput / (200 * factor)).toBeCloseTo(1, 1);
  });

  test("a ramp reaches the new rate gradually", () => {
    const run = open(`${direct("", "work=0s")}; set web.ramp 8s; at 1s set web.rate 1000`);
    expect(playTo(run, 6).recent.goodput).toBeCloseTo(600, -2);
    expect(playTo(run, 12).recent.goodput).toBeCloseTo(1000, -2);
  });
});

test.each(["round-robin", "random", "least-connections", "two-choices", "hash"])(
  "a balancer that uses %s follows its wires' weights",
  (algorithm) => {
    const { components } = play(
      `add web users rate=1000 skew=0; add lb balancer algorithm=${algorithm}; add small service threads=unlimited work=100ms; add big service threads=unlimited work=100ms; wire web lb; wire lb small; wire lb big weight=2`,
      2,
    ).total;
    expect(components["big"]!.calls / components["web"]!.calls).toBeCloseTo(2 / 3, 1);
  },
);

describe("every failed request has a reason", () => {
  test.each([
    ["add web users", "no-route at web"],
    [direct("", "threads=1 queue=0"), "overloaded at api.1"],
    [direct("", "failures=10%"), "error at api.1"],
    [direct("timeout=1ms"), "timeout at api.1"],
    [`${direct()}; at 1s crash api`, "refused at api.1"],
    [`${direct()}; at 1s crash api`, "reset at api.1"],
    [`${direct()}; at 1s crash web`, "reset at web"],
    [`${direct()}; at 1s crash api; at 1s restart api`, "not-ready at api.1"],
    [direct("breaker=50%", "failures=100%"), "breaker-open at api.1"],
    [
      "add web users; add gw gateway limit=10 burst=1; add api service; wire web gw; wire gw api",
      "rate-limited at gw",
    ],
  ])("%s", (design, reason) => {
    const { total } = play(design, 2);
    expect(reasons(total)).toContain(reason);
    expect(total.failures.reduce((sum, { count }) => sum + count, 0)).toBe(total.failed);
  });
});

describe("wires", () => {
  test("a retry that avoids the dead instance hides the crash, and one that doesn't can fail", () => {
    const failed = (avoid: string) =>
      play(`${balanced("algorithm=random checks=off", `retries=1 avoid=${avoid}`)}; crash api.1`, 2)
        .total.errorRate;
    expect(failed("yes")).toBe(0);
    expect(failed("no")).toBeGreaterThan(0.15);
  });

  test("a retry budget limits amplification", () => {
    const { components } = play(direct("retries=3 budget=10%", "failures=100%"), 5).total;
    expect(components["api"]!.calls / components["web"]!.calls).toBeCloseTo(1.11, 1);
  });

  test("backoff doubles", () => {
    const run = open(
      `${direct("retries=2 backoff=200ms jitter=off", "failures=100%")}; set web.shape even`,
    );
    expect(playTo(run, 0.6).total.failed).toBe(0);
    expect(playTo(run, 0.62).total.failed).toBeGreaterThan(0);
  });

  test("a breaker spares a failing service and closes once it recovers", () => {
    const run = open(
      `${direct("breaker=50% cooldown=500ms", "failures=100%")}; at 3s set api.failures 0%`,
    );
    expect(playTo(run, 3).total.components["api"]!.calls).toBeLessThan(30);
    expect(playTo(run, 6).recent.errorRate).toBe(0);
  });

  test("a shorter timeout applies to calls that are open", () => {
    const run = open(
      `${direct("timeout=none")}; at 1s pause api; at 2s set web.rate 0; at 2s set web>api.timeout 100ms`,
    );
    expect(playTo(run, 2).open).toBeGreaterThan(150);
    expect(playTo(run, 2.2).open).toBe(0);
  });

  test("dropping abandoned requests keeps an overloaded service useful", () => {
    const goodput = (expired: string) =>
      play(direct("timeout=500ms", `threads=1 work=10ms queue=unlimited expired=${expired}`), 5)
        .recent.goodput;
    expect(goodput("run")).toBe(0);
    expect(goodput("drop")).toBeGreaterThan(10);
  });

  test("an optional call can fail", () => {
    const design = (optional: string) =>
      `${direct()}; add ads service failures=100%; wire api ads optional=${optional}`;
    expect([play(design("yes"), 1).total.errorRate, play(design("no"), 1).total.errorRate]).toEqual(
      [0, 1],
    );
  });

  test("a key that the service makes up doesn't stop the user's retries from charging twice", () => {
    const charges = (key: string) =>
      play(
        `${direct(`timeout=300ms retries=2 idempotency=${key}`, "threads=unlimited")}; set web.writes 100%; add bank external lost=10%; wire api bank idempotency=on`,
        3,
      ).anomalies["double-charges"];
    expect(charges("off").count).toBeGreaterThan(20);
    expect(charges("off").first?.text).toContain("bank charged");
    expect(charges("on").count).toBe(0);
  });

  test("regions add their distance in each direction", () => {
    const { total } = play(`${direct("", "work=0s region=eu")}; set web.region us`, 1);
    expect(total.mean).toBe(70);
  });
});

describe("load balancer", () => {
  test("health checks remove a silent instance, and recovery outlasts the fault", () => {
    const run = open(`${balanced()}; at 1s cut lb-api.1; at 6s heal`);
    expect(rateTo(playTo(run, 6.4).recent, "api.1")).toBe(0);
    expect(rateTo(playTo(run, 9).recent, "api.1")).toBeGreaterThan(80);
  });

  test("under least connections, an instance that fails fast attracts traffic", () => {
    const errors = (algorithm: string) =>
      play(
        `${balanced(`algorithm=${algorithm}`, "", "instances=3 work=100ms")}; add bad service failures=100%; wire lb bad`,
        3,
      ).total.errorRate;
    expect(errors("round-robin")).toBeCloseTo(0.25, 1);
    expect(errors("least-connections")).toBeGreaterThan(0.6);
  });

  test.each(["round-robin", "random"])("%s follows weights", (algorithm) => {
    const { total } = play(
      `${balanced(`algorithm=${algorithm}`, "weight=3", "")}; add old service; wire lb old`,
      5,
    );
    expect(rateTo(total, "api.1") / total.goodput).toBeCloseTo(0.75, 1);
  });

  test("it prefers its own region until that fails", () => {
    const run = open(`${balanced("region=us", "", "instances=2 region=us+eu")}; at 2s crash api.1`);
    expect(rateTo(playTo(run, 2).recent, "api.2")).toBe(0);
    expect(playTo(run, 6).recent.errorRate).toBe(0);
  });
});

describe("gateway", () => {
  // The expected shares were measured on nginx and HAProxy with a limit of five requests per second.
  test.each([
    ["rate=5", "limiter=bucket burst=1", 0.52],
    ["rate=10 shape=even", "limiter=bucket burst=5", 0.5],
    ["rate=10 shape=even", "limiter=window", 0.5],
    ["rate=10 shape=even", "limiter=sliding refused=count", 0.02],
  ])("users with %s and a gateway with %s", (users, gateway, admitted) => {
    const { total } = play(
      `add web users ${users}; add gw gateway limit=5 ${gateway}; add api service; wire web gw; wire gw api`,
      200,
    );
    expect(1 - total.errorRate!).toBeCloseTo(admitted, 1);
  });
});

describe("caches", () => {
  const cached = (cache: string) =>
    `${direct("", "work=1ms")}; set web.writes 0%; add hot cache ${cache}; wire api hot`;

  test("a crashed cache counts as a miss and comes back empty", () => {
    const run = open(
      `${cached("")}; set web.keys 100; set web.skew 0; at 3s crash hot; at 4s restart hot`,
    );
    const before = playTo(run, 3).recent.components["hot"]!.hitRate!;
    const { total, recent } = playTo(run, 5.01);
    expect(total.failed).toBe(0);
    expect(recent.components["hot"]!.hitRate).toBeLessThan(before - 0.15);
  });

  test("LFU beats LRU, which beats FIFO, on steady skewed traffic", () => {
    const [lfu, lru, fifo] = ["lfu", "lru", "fifo"].map(
      (eviction) =>
        play(cached(`size=50 ttl=none eviction=${eviction}`), 20).total.components["hot"]!.hitRate!,
    );
    expect(lfu).toBeGreaterThan(lru! + 0.02);
    expect(lru).toBeGreaterThan(fifo! + 0.02);
  });

  test("a CDN keeps hits away from the origin", () => {
    const { components } = play(
      "add web users rate=200 writes=0% keys=10; add edge cdn; add api service; wire web edge; wire edge api",
      2,
    ).total;
    expect(components["api"]!.calls).toBeLessThan(20);
  });
});

describe("autoscaling and discovery", () => {
  const scaled = balanced("", "", "threads=4 autoscale=50% boot=2s");

  test("a service grows with the load and shrinks after it, without failing requests on the way down", () => {
    const run = open(`${scaled}; set web.rate 50; at 2s set web.rate 350; at 15s set web.rate 20`);
    expect(playTo(run, 2).cost).toBe(2);
    const busy = playTo(run, 15);
    expect(busy.recent.components["api"]!.nodes).toBeGreaterThanOrEqual(4);
    expect(busy.recent.errorRate).toBe(0);
    const quiet = playTo(run, 25);
    expect([quiet.cost, quiet.total.failed]).toEqual([2, busy.total.failed]);
    expect(quiet.total.cost).toBeGreaterThan(3);
  });

  test("cached registry answers outlive the registry, but asking on every call doesn't", () => {
    const errors = (refresh: string) =>
      play(`${balanced()}; add reg registry; wire lb reg refresh=${refresh}; at 2s crash reg`, 5)
        .recent.errorRate;
    expect([errors("1s"), errors("0s")]).toEqual([0, 1]);
  });

  test("a registry drops a dead instance when its lease ends", () => {
    const run = open(
      `${balanced("checks=off")}; add reg registry; wire lb reg; at 1.5s crash api.1`,
    );
    expect(playTo(run, 4).recent.errorRate).toBeCloseTo(0.5, 1);
    expect(playTo(run, 8).recent.errorRate).toBe(0);
  });
});

test("the bottleneck is the saturated component that is farthest along", () => {
  const design = (work: string) =>
    `${direct()}; add slow service threads=2 work=${work}; wire api slow`;
  expect([play(design("1ms"), 3).bottleneck, play(design("50ms"), 3).bottleneck]).toEqual([
    null,
    "slow",
  ]);
});
