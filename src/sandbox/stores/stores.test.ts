import { describe, expect, test } from "vitest";
import { play } from "../testing/play.ts";

/** Returns a design in which users reach a store named `db` through one service that takes no time. */
const design = (store: string, users = "", wire = "") =>
  `add web users rate=200 writes=50% ${users}; add api service threads=unlimited work=0s; add db ${store}; wire web api; wire api db ${wire}`;

describe("a healthy store", () => {
  test.each([
    "sql",
    "sql replicas=0",
    "sql replicas=0 replication=sync reads=replicas",
    "sql replicas=2 replication=semi-sync",
    "sql replicas=2 replication=sync",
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

  test.each(["sql", "raft"])("%s fails over", (store) => {
    const status = play(`${design(store)}; at 1.05s crash db.1`, 4.5);
    expect(status.recent.failed).toBe(0);
    expect(status.recent.served).toBeGreaterThan(300);
  });
});
