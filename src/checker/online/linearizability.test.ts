import { assert, describe, expect, it } from "vitest";
import { propertyRuns } from "../../../tools/vite/test-tiers.ts";
import { between, drawAgain, mix } from "../../sim/random.ts";
import type { NodeId, Operation, Outcome } from "../../sim/behavior.ts";
import type { CheckResult } from "../../sim/monitor.ts";
import { TraceRecord, type TraceEvent } from "../../sim/trace.ts";
import type { World } from "../../sim/world.ts";
import { linearizable } from "./linearizability.ts";
import { hasOrder, type Interval } from "./register-search.ts";
import type { Pending } from "./register.ts";

/** Tries every order that respects real time. Writes with an unknown outcome may be omitted. */
function bruteForce(history: readonly Interval[], initial: readonly unknown[]): boolean {
  const ops = history.filter(
    (op) => op.outcome === "ok" || (op.f === "write" && op.outcome === "unknown"),
  );
  const explain = (value: unknown, left: readonly Interval[]): boolean => {
    if (left.every((op) => op.outcome === "unknown")) return true;
    return left.some((op) => {
      const rest = left.filter((other) => other !== op);
      // An operation can't go next if one of the remaining operations ended before it began.
      const late = rest.some(
        (other) => other.outcome === "ok" && other.ended !== null && other.ended < op.began,
      );
      if (late) return false;
      if (op.f === "read") return op.value === value && explain(value, rest);
      return explain(op.value, rest);
    });
  };
  return initial.some((value) => explain(value, ops));
}

/** Generates a small random history of a few sequential clients, with few enough values that some collide. */
function randomHistory(seed: number, uniqueValues: boolean): Interval[] {
  let draws = 0;
  const roll = (low: number, high: number) => between(drawAgain(mix(seed), draws++), low, high);
  const clients = roll(2, 4);
  const history: Interval[] = [];
  const count = roll(2, 7);
  const clock = Array.from({ length: clients }, () => roll(0, 4));
  const stuck = new Set<number>();
  for (let id = 1; id <= count; id++) {
    const client = roll(0, clients - 1);
    if (stuck.has(client)) continue;
    const began = clock[client]! * 10 + id / 100;
    const length = roll(1, 6);
    clock[client] = clock[client]! + length + roll(0, 2);
    const f = roll(0, 1) === 0 ? "read" : "write";
    const fate = roll(0, 9);
    const outcome = fate < 7 ? "ok" : fate < 9 ? "unknown" : "fail";
    const value =
      f === "write"
        ? uniqueValues
          ? id
          : roll(1, 2)
        : [null, ...history.map((op) => op.value)][roll(0, history.length)];
    // Some operations never return.
    const ended = outcome === "unknown" && roll(0, 1) === 0 ? null : began + length * 10 - 5;
    if (ended === null) stuck.add(client);
    history.push({ id, f, value, began, ended, outcome });
  }
  return history;
}

describe("linearizability of a register", () => {
  for (const unique of [true, false]) {
    it(`agrees with trying all orders, ${unique ? "unique values" : "colliding values"}`, () => {
      let yes = 0;
      let no = 0;
      for (let seed = 1; seed <= propertyRuns(20_000); seed++) {
        const history = randomHistory(unique ? seed : seed + 1_000_000, unique);
        const expected = bruteForce(history, [null]);
        const verdict = hasOrder(history, [null]);
        assert(verdict === expected, `seed ${seed}: ${JSON.stringify(history)} gives ${verdict}`);
        if (expected) yes++;
        else no++;
      }
      // The comparison is meaningful only if the random histories include plenty of both "yes" and "no" verdicts.
      expect(Math.min(yes, no)).toBeGreaterThan(propertyRuns(2_000));
    });
  }

  it("agrees with trying all orders when earlier writes may still take effect", () => {
    for (let seed = 1; seed <= propertyRuns(5_000); seed++) {
      const history = randomHistory(seed + 2_000_000, false);
      const lingering: Pending[] = [
        { id: -1, f: "write", value: 1 },
        { id: -2, f: "write", value: "old" },
      ];
      const before = lingering.map((write): Interval => ({
        id: write.id,
        f: "write",
        value: write.value,
        began: -1,
        ended: null,
        outcome: "unknown",
      }));
      expect(hasOrder(history, [null, 2], lingering), `seed ${seed}`).toBe(
        bruteForce([...before, ...history], [null, 2]),
      );
    }
  });

  it("accepts any of several initial values", () => {
    const read = (id: number, value: unknown): Interval => ({
      id,
      f: "read",
      value,
      began: id * 10,
      ended: id * 10 + 5,
      outcome: "ok",
    });
    expect(hasOrder([read(1, "a"), read(2, "a")], ["a", "b"])).toBe(true);
    expect(hasOrder([read(1, "a"), read(2, "b")], ["a", "b"])).toBe(false);
    expect(
      hasOrder([read(1, "a"), read(2, "b")], ["a"], [{ id: -1, f: "write", value: "b" }]),
    ).toBe(true);
  });
});

// ── The monitor ───────────────────────────────────────────────────────────────────────────────────────────────

const monitor = linearizable({
  invariant: ({ parameters }) => (parameters["mode"] === "AP" ? null : "CP"),
  present: () => new Map([["x", ["kept"]]]),
});

/** A test harness that feeds calls and returns to the monitor in chronological order. */
class Watched {
  private readonly world = {
    settings: { parameters: {}, rules: {} },
    nodes: [],
  } as unknown as World;
  private state = monitor.start(this.world);
  private event = 0;

  /** Records a call and returns its event ID. */
  call(client: NodeId, operation: Operation, time: number): number {
    const id = ++this.event;
    this.see(new TraceRecord(id, time, "call", client, null, 0, 0, { op: id, operation }));
    return id;
  }

  return(
    client: NodeId,
    call: number,
    operation: Operation,
    began: number,
    time: number,
    outcome: Outcome,
    value?: unknown,
  ): void {
    const data = { op: call, operation, outcome, value, call, began };
    this.see(new TraceRecord(++this.event, time, "return", client, null, 0, 0, data));
  }

  /** Records a complete operation that overlaps no other. */
  did(client: NodeId, operation: Operation, began: number, value?: unknown): void {
    this.return(
      client,
      this.call(client, operation, began),
      operation,
      began,
      began + 100_000,
      "ok",
      value,
    );
  }

  switchTo(mode: string): void {
    Object.assign(this.world, { settings: { parameters: { mode }, rules: {} } });
  }

  get result(): CheckResult {
    return monitor.check(this.state, this.world);
  }

  private see(event: TraceRecord): void {
    const step = { node: null, before: undefined, events: [event as TraceEvent], replay: null };
    this.state = monitor.observe(this.state, step, this.world);
  }
}

const write = (value: unknown, key = "x"): Operation => ({ f: "write", key, value });
const read = (key = "x"): Operation => ({ f: "read", key });

/** Replaces the timestamps in a message with ellipses. */
function timeless(message: string | undefined): string {
  return (message ?? "").replaceAll(/\d+(\.\d+)? ?s\b/g, "…");
}

describe("the monitor", () => {
  it("names the write that a stale read contradicts, and no unrelated operations", () => {
    const seen = new Watched();
    for (let i = 0; i < 50; i++) seen.did("c1", write(`before ${i}`), i * 1_000_000);
    seen.did("c1", write("1"), 60_000_000);
    seen.did("c1", write("2"), 61_000_000);
    seen.did("c2", read("y"), 61_500_000, undefined);
    expect(seen.result.verdict).toBe("holds");
    seen.did("c2", read(), 62_000_000, "1");
    expect(seen.result).toMatchObject({
      verdict: "violated",
      nodes: ["c2", "c1"],
      events: [101, 102, 103, 104, 107, 108],
    });
    expect(seen.result.eli5).toBe("c2 got 1, even though 2 was already saved.");
    expect(timeless(seen.result.expert)).toBe(
      "c2 read x = 1 at … although c1's write of 2 had been acknowledged at …. No order of these 3 operations explains it.",
    );
  });

  it("names the read that a new–old inversion contradicts", () => {
    const seen = new Watched();
    seen.did("c1", write("old"), 0);
    seen.call("c1", write("new"), 1_000_000);
    seen.did("c2", read(), 2_000_000, "new");
    seen.did("c3", read(), 3_000_000, "old");
    expect(timeless(seen.result.expert)).toContain(
      "c3 read x = old at … although c2 had read new by …: a new–old inversion",
    );
  });

  it("reports a failed write whose value was read", () => {
    const seen = new Watched();
    const call = seen.call("c1", write("ghost"), 0);
    seen.did("c2", read(), 1_000_000, "ghost");
    seen.return("c1", call, write("ghost"), 0, 2_000_000, "fail");
    expect(seen.result.expert).toContain("write x = ghost was reported to have failed");
  });

  it("checks keys separately", () => {
    const seen = new Watched();
    seen.did("c1", write("1", "x"), 0);
    seen.did("c1", write("2", "y"), 1_000_000);
    seen.did("c2", read("x"), 2_000_000, "1");
    seen.did("c2", read("y"), 3_000_000, "2");
    expect(seen.result.verdict).toBe("holds");
  });

  it("keeps reporting a violation after a guarantee takes effect", () => {
    const seen = new Watched();
    seen.switchTo("AP");
    seen.did("c1", write("1"), 0);
    seen.did("c2", read(), 1_000_000, null);
    expect(seen.result).toMatchObject({ verdict: "violated", guaranteed: false });
    seen.switchTo("CP");
    seen.did("c2", read(), 2_000_000, "kept");
    expect(seen.result).toMatchObject({ verdict: "violated", guaranteed: false });
  });

  it("doesn't hold a guarantee responsible for values written before it took effect", () => {
    const seen = new Watched();
    seen.switchTo("AP");
    const call = seen.call("c1", write("late"), 0);
    seen.return("c1", call, write("late"), 0, 500_000, "unknown");
    seen.did("c1", write("kept"), 1_000_000);
    seen.did("c1", write("1"), 2_000_000);
    seen.switchTo("CP");
    seen.did("c2", read(), 3_000_000, "kept");
    seen.did("c2", read(), 4_000_000, "late");
    expect(seen.result).toMatchObject({ verdict: "violated", guaranteed: false });
    seen.did("c1", write("2"), 5_000_000);
    seen.did("c2", read(), 6_000_000, "1");
    expect(seen.result).toMatchObject({ verdict: "violated", guaranteed: true });
  });

  it("keeps a guarantee violated after it is turned off", () => {
    const seen = new Watched();
    seen.did("c1", write("1"), 0);
    seen.did("c2", read(), 1_000_000, null);
    seen.switchTo("AP");
    seen.did("c2", read(), 2_000_000, "1");
    expect(seen.result).toMatchObject({ verdict: "violated", guaranteed: true });
  });

  it("answers unknown when there are too many configurations", () => {
    const seen = new Watched();
    // Twelve clients write one value and twelve write another, so each read has many possible sources.
    for (let i = 0; i < 24; i++) seen.call(`w${i}`, write(i % 2 === 0 ? "a" : "b"), i);
    for (let i = 0; i < 8; i++) seen.did("r", read(), 1_000_000 * (i + 1), i % 2 === 0 ? "a" : "b");
    expect(seen.result.verdict).toBe("unknown");
    // Once the search has exceeded its budget, even an obvious violation goes unreported.
    seen.did("r", read(), 20_000_000, "never written");
    expect(seen.result.verdict).toBe("unknown");
  });
});
