import { describe, expect, it } from "vitest";
import { SECOND } from "#sdk";
import { testSize } from "../../../tools/vite/test-tiers.ts";
import type { Run } from "../../sim/run.ts";
import type { Returned } from "../measure/answers.ts";
import { act, open, playTo } from "../testing/play.ts";
import type { Phase, RequestTrace, Span, TraceQuery } from "./spans.ts";
import { traceRequest } from "./trace-request.ts";

function trace(run: Run, query: TraceQuery, startSlice?: () => () => boolean): RequestTrace | null {
  const tracing = traceRequest(run, query, startSlice);
  for (;;) {
    const { done, value } = tracing.next();
    if (done) return value;
  }
}

function spansOf(run: Run, id: number): readonly Span[] {
  return trace(run, { type: "request", id, until: run.time })!.spans;
}

function answers(run: Run): Returned[] {
  return run.events(1, run.world.lastEvent).filter((event) => event.type === "return");
}

function played(lines: string, seconds: number): Run {
  const run = open(lines);
  playTo(run, seconds);
  return run;
}

function timeIn({ phases }: Span, type: Phase["type"]): number {
  return phases.reduce((sum, one) => sum + (one.type === type ? one.end - one.start : 0), 0);
}

const FAULTY = {
  "a failover behind a cache": `add web users rate=40 writes=40% keys=20; add lb balancer; add api service instances=2 threads=2
    add hot cache; add db sql; wire web lb; wire lb api retries=1; wire api hot; wire api db timeout=300ms retries=1 backoff=20ms
    at 0.5s crash db.1; at 0.8s crash api.1; at 1.4s crash web; at 1.5s restart web`,
  "nested timeouts and a breaker": `add web users rate=40; add edge cdn size=5; add a service threads=3 calls=parallel; add b service threads=1 work=40ms
    add pay external work=30ms lost=20%; wire web edge timeout=150ms retries=1; wire edge a; wire a b timeout=120ms retries=1
    wire a pay timeout=100ms breaker=30% cooldown=200ms; at 0.6s pause b.1; at 1s resume b.1; at 1.2s partition a | b`,
  "queues, logs, and quorums": `add web users rate=30 writes=80%; add api service; add jobs queue; add feed log; add w worker threads=1 failures=20%
    add x worker ack=before; add kv quorum; add db raft; add names registry; wire web api; wire web names refresh=0s; wire api jobs retries=1 timeout=50ms
    wire api feed; wire jobs w; wire feed x; wire w kv; wire x db; at 0.5s pause jobs; at 0.7s resume jobs; at 1s crash db.1; at 1.3s crash w.1`,
};

describe.each(Object.entries(FAULTY))("with %s", (_name, lines) => {
  it("matches what each user saw, and nests every span or marks it as outliving its caller", () => {
    const run = played(lines, 2);
    const all = answers(run);
    const stride = testSize(6, 1);
    expect(all.length).toBeGreaterThan(30);
    for (const { time, data } of all.filter((_, i) => i % stride === 0)) {
      const spans = spansOf(run, data.op);
      expect(spans[0]).toMatchObject({
        start: data.began,
        end: time,
        outcome: data.outcome === "ok" ? "ok" : "failed",
      });
      const path: Span[] = [];
      for (const span of spans) {
        path[span.depth] = span;
        const moments = [span.start, ...span.phases.flatMap(({ start, end }) => [start, end])];
        expect(moments).toEqual(moments.toSorted((a, b) => a - b));
        const parent = path[span.depth - 1];
        if (parent === undefined) continue;
        expect(span.from).toBe(parent.node);
        expect(span.start).toBeGreaterThanOrEqual(parent.start);
        expect(span.outlives).toBe(span.end > parent.end);
        // A call outlives its parent only if that parent was given up on, or a message is involved.
        const isAsynchronous = [span, parent].some(({ marks }) => marks.includes("delivery"));
        if (span.outlives && !isAsynchronous) expect(parent.outcome).not.toBe("ok");
      }
    }
  });

  it("has one span for every call that was sent, apart from repeated redirects", () => {
    const run = played(lines, 0.45);
    const events = run.events(1, run.world.lastEvent);
    for (const { data } of answers(run).slice(0, 5)) {
      const called = events.flatMap((event) => {
        const message = event.type === "send" && (event.data.message as { request?: number });
        const isCall = event.type === "send" && event.data.message.type === "Call";
        return isCall && message && message.request === data.op ? event.peer! : [];
      });
      const spans = spansOf(run, data.op).filter(({ start, from }) => from && start <= run.time);
      expect(spans.map(({ node }) => node).toSorted()).toEqual(called.toSorted());
    }
  });
});

describe("a trace", () => {
  it("splits a hop into its time in the queue, at work, and waiting for a call", () => {
    const run = played(
      `add web users rate=100 shape=even; add api service threads=1 work=20ms timing=fixed
       add pay external work=5ms timing=fixed; wire web api; wire api pay; set network.latency 1ms`,
      0.1,
    );
    const [root, api, pay] = spansOf(run, answers(run)[1]!.data.op);
    // The first request holds the only thread for 27 ms, and the second one arrives 10 ms after it.
    expect([timeIn(api!, "queued"), timeIn(api!, "working"), timeIn(api!, "waiting")]).toEqual([
      17_000, 20_000, 7_000,
    ]);
    expect(timeIn(pay!, "working")).toBe(5_000);
    expect(root!.end - root!.start).toBe(46_000);
  });

  it("tells a cache miss from a hit", () => {
    const run = played(
      "add web users rate=10 shape=even keys=1 writes=0%; add api service; add hot cache; add db sql; wire web api; wire api hot; wire api db",
      1,
    );
    const path = ({ data }: Returned) =>
      spansOf(run, data.op).map(({ node, marks }) => [node, ...marks].join(" "));
    expect(path(answers(run)[0]!)).toEqual(["web", "api.1", "hot.1 miss", "db.1"]);
    expect(path(answers(run).at(-1)!)).toEqual(["web", "api.1", "hot.1 hit"]);
  });

  it("shows the timeout, the backoff, and the retry behind a double charge", () => {
    const run = open(
      `add web users rate=5 writes=100% action=append; add pay external work=150ms timing=fixed
       wire web pay timeout=100ms retries=1 backoff=30ms jitter=off`,
    );
    const { request } = playTo(run, 2).anomalies["double-charges"].first!;
    const [, first, second] = spansOf(run, request);
    expect(first).toMatchObject({ failure: { reason: "timeout" }, marks: ["abandoned"] });
    expect(second).toMatchObject({ retries: 1, start: first!.end + 30_000 });
    expect(second!.marks).toContain("charged-again");
  });

  it("follows a message through the backlog after the user has been answered", () => {
    const run = played(
      "add web users rate=50 writes=100%; add jobs queue; add w worker threads=1 work=50ms timing=fixed; wire web jobs; wire jobs w",
      2,
    );
    const [, stored, delivery] = spansOf(run, answers(run)[20]!.data.op);
    expect(stored!.outcome).toBe("ok");
    expect(delivery).toMatchObject({ node: "w.1", outlives: true, marks: ["delivery"] });
    expect(timeIn(delivery!, "queued")).toBeGreaterThan(300_000);
  });

  it("picks a typical and a slow request that agree with the live percentiles", () => {
    const run = open("add web users rate=300; add api service; wire web api");
    const { p50, p99 } = playTo(run, 2).recent;
    const latency = (type: "typical" | "slow") => {
      const { start, end } = trace(run, { type })!.spans[0]!;
      return (end - start) / 1_000;
    };
    expect(latency("typical") / p50!).toBeCloseTo(1, 1);
    expect(latency("slow") / p99!).toBeCloseTo(1, 1);
  });

  it("finishes the request of a message that is in flight, and has none for a heartbeat", () => {
    const run = played("add web users; add api service; wire web api latency=100ms", 1.05);
    const idOf = (type: string) =>
      [...run.world.packets.values()].find(({ message }) => message.type === type)!.id;
    const [root] = trace(run, { type: "message", id: idOf("Call") })!.spans;
    expect(root!.outcome).toBe("ok");
    expect(root!.end).toBeGreaterThan(run.time);
    expect(trace(run, { type: "message", id: idOf("Ready") })).toBeNull();
  });

  it("is null if no request was served", () => {
    expect(trace(played("add web users", 1), { type: "typical" })).toBeNull();
  });

  it("is the same from any checkpoint and in any slices, and leaves the run as it was", () => {
    const lines = "add web users rate=3000; add api service threads=200; wire web api";
    const [run, untouched] = [played(lines, 0.2), played(lines, 0.2)];
    const query = { type: "request", id: answers(run)[99]!.data.op, until: 0 } as const;
    const early = trace(run, query);
    for (const one of [run, untouched]) {
      act(one, "set api.work 10ms");
      one.seek(4 * SECOND);
    }
    expect(run.branch.checkpoints.count).toBeGreaterThan(1);
    expect(trace(run, query, () => () => true)).toEqual(early);
    expect(trace(run, { type: "slow" })!.spans).toHaveLength(2);
    expect([run.time, run.branch.end, run.hash()]).toEqual([
      untouched.time,
      untouched.branch.end,
      untouched.hash(),
    ]);
  });
});
