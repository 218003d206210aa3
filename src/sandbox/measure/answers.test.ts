import { describe, expect, test } from "vitest";
import { play } from "../testing/play.ts";

const WRITERS = "users writes=30% keys=5";
const BUYERS = "users writes=100% action=take keys=1 stock=20";

const backEnd = (n: number) => `add api${n} service; add db${n} sql; wire api${n} db${n}`;
const separate = (users: string) =>
  [1, 2].map((n) => `add web${n} ${users}; ${backEnd(n)}; wire web${n} api${n}`).join(";");
const behind = (users: string, proxy: string, first = "", second = "") =>
  `add web ${users}; add door ${proxy}; ${backEnd(1)}; ${backEnd(2)}; wire web door; wire door api1 ${first}; wire door api2 ${second}`;

const count = (id: "stale-reads" | "oversold", design: string) =>
  play(design, 2).anomalies[id].count;

describe("keys with the same name", () => {
  test("are different keys in separate systems, and behind a gateway's routes", () => {
    expect(count("stale-reads", separate(WRITERS))).toBe(0);
    expect(count("stale-reads", behind(WRITERS, "gateway"))).toBe(0);
    expect(count("oversold", separate(BUYERS))).toBe(0);
    expect(count("oversold", behind(BUYERS, "gateway"))).toBe(0);
  });

  test("are one key behind a balancer, or if reads and writes are split", () => {
    expect(count("stale-reads", behind(WRITERS, "balancer"))).toBeGreaterThan(0);
    expect(count("stale-reads", behind(WRITERS, "gateway", "on=read", "on=write"))).toBeGreaterThan(
      0,
    );
    expect(count("oversold", behind(BUYERS, "balancer"))).toBe(20);
  });
});

describe("a write that only a queue or a log has confirmed", () => {
  const writeBehind = (broker: string, work: string) =>
    `set network.latency 0s; add web ${WRITERS}; add api service; add jobs ${broker}; add later worker work=${work}; add db sql work=0s; wire web api; wire api jobs; wire api db on=read; wire jobs later`;

  test.each(["queue", "log"])("makes reads stale until the %s has delivered it", (broker) => {
    expect(count("stale-reads", `${writeBehind(broker, "50ms")}; wire later db`)).toBeGreaterThan(
      10,
    );
    expect(count("stale-reads", `${writeBehind(broker, "0s")}; wire later db`)).toBe(0);
  });

  test("doesn't count if it's never meant to reach a store", () => {
    expect(count("stale-reads", writeBehind("queue", "50ms"))).toBe(0);
  });
});
