import { describe, expect, test } from "vitest";
import { Run } from "../../sim/run.ts";
import type { Status } from "../measure/status.ts";
import { memoryOf } from "../parts/component.ts";
import { scenario } from "../scenario.ts";
import { open, play, playTo } from "../testing/play.ts";

/** Users send 100 messages per second for three seconds. */
const design = (broker: string, worker = "", wire = "") =>
  `add web users rate=100 writes=100% action=append keys=20 skew=0; add jobs ${broker}; add mail worker boot=100ms ${worker}; wire web jobs; wire jobs mail ${wire}; at 3s set web.rate 0`;
const bank = (wire = "") => `add bank external work=60ms timing=fixed; wire mail bank ${wire}`;

/** Puts the lines without a time first, and the others in order. */
function script(...parts: readonly string[]): string {
  const timeOf = (line: string) => Number(/^\s*at ([\d.]+)s/.exec(line)?.[1] ?? -1);
  const lines = parts.flatMap((part) => part.split(";"));
  return lines.sort((a, b) => timeOf(a) - timeOf(b)).join(";");
}
const finish = (...parts: readonly string[]) => play(script(...parts), 10);
const lost = ({ anomalies }: Status) => anomalies["lost-writes"];
const callsAt = ({ total }: Status, name: string) => total.components[name]!.calls;
const receivers = ({ recent }: Status) =>
  recent.flows.filter(({ from }) => from === "jobs").map(({ to }) => to);

/** Checks that every confirmed message was either processed or reported as lost. */
function expectAccounted(status: Status): void {
  expect(status.total.served).toBeGreaterThan(50);
  expect(status.messages!.processed + lost(status).count).toBe(status.total.served);
}

function expectAllProcessed(status: Status): void {
  expectAccounted(status);
  expect(lost(status).count).toBe(0);
}

describe.each(["queue", "log partitions=16"])("%s", (broker) => {
  const slow = "instances=2 work=60ms timing=fixed";

  test("early acknowledgment loses messages in a crash", () => {
    const run = open(script(design(broker, `${slow} ack=before`), "at 1.5s crash mail.1"));
    playTo(run, 1.499999);
    const { busy } = memoryOf(run.world.node("mail.1"))!.load(0);
    const status = playTo(run, 10);
    expectAccounted(status);
    expect(lost(status).count).toBe(busy);
    expect(lost(status).first?.text).toMatch(
      /^jobs confirmed a message for topic\d+, but mail.1 crashed after acknowledging it and before finishing it\.$/,
    );
    expect(status.lostWrites).toEqual({ jobs: lost(status).count });
    expect(status.messages!.twice).toBe(0);
  });

  test("early acknowledgment loses a message whose processing fails", () => {
    const status = finish(design(broker, "ack=before"), bank(), "set bank.failures 20%");
    expectAccounted(status);
    expect(lost(status).first?.text).toContain("mail.1 failed after acknowledging it");
  });

  test("late acknowledgment repeats messages, which an idempotency key makes harmless", () => {
    const crash = (wire: string) =>
      finish(design(broker, "instances=2"), bank(wire), "at 2s crash mail.1");
    const [plain, keyed] = [crash(""), crash("idempotency=on")];
    expectAllProcessed(plain);
    expect(plain.messages!.twice).toBeGreaterThan(0);
    expect(plain.anomalies["double-charges"].count).toBe(plain.messages!.twice);
    expect(keyed.messages!.twice).toBeGreaterThan(0);
    expect(keyed.anomalies["double-charges"].count).toBe(0);
  });

  test("deduplication in memory lasts until a crash, and on disk it survives one", () => {
    // The broker misses the acknowledgments that are sent while it's down.
    const twice = (dedupe: string, ...more: string[]) =>
      finish(
        design(broker, `work=60ms timing=fixed dedupe=${dedupe}`),
        "at 1s crash jobs; at 2s restart jobs",
        ...more,
      ).messages!.twice;
    const reboot = "at 1.5s crash mail; at 1.6s restart mail";
    expect(twice("off")).toBeGreaterThan(0);
    expect(twice("memory")).toBe(0);
    expect(twice("memory", reboot)).toBe(twice("off"));
    expect(twice("disk", reboot)).toBe(0);
  });

  test("a broker's crash loses nothing, but a wiped disk loses the backlog", () => {
    const backlog = script(design(broker, "threads=1 work=15ms timing=fixed"), "at 2s crash jobs");
    expectAllProcessed(finish(backlog, "at 2.5s restart jobs"));
    const wiped = finish(backlog, "at 2.5s restart jobs wiped");
    expectAccounted(wiped);
    expect(lost(wiped).first?.text).toContain("its disk was erased");
  });

  test("a removed broker delivers its backlog if it can", () => {
    const removed = script(design(broker, "threads=1 work=15ms"), "at 2s remove jobs");
    expectAllProcessed(finish(removed));
    const stranded = finish(removed, "at 1s crash mail");
    expectAccounted(stranded);
    expect(lost(stranded).first?.text).toContain("but was removed");
  });

  test("a paused instance's messages go to another one after the timeout", () => {
    const run = open(
      script(design(broker, slow, "timeout=300ms"), "at 1s pause mail.1; at 6s resume mail.1"),
    );
    expectAllProcessed(playTo(run, 5.9));
    expect(playTo(run, 8).messages!.twice).toBeGreaterThan(0);
  });

  test("deliveries follow instances that come and go", () => {
    const run = open(
      script(
        design(broker),
        "at 3.1s set web.rate 100; at 1s set mail.instances 3; at 3s crash mail.1; at 6s restart mail.1; at 6s set mail.instances 2; at 9s set web.rate 0",
      ),
    );
    expect(receivers(playTo(run, 2.9))).toEqual(["mail.1", "mail.2", "mail.3"]);
    expect(receivers(playTo(run, 5.9))).toEqual(["mail.2", "mail.3"]);
    expect(receivers(playTo(run, 8.9))).toEqual(["mail.1", "mail.2"]);
    expectAllProcessed(playTo(run, 10));
  });

  test("autoscaled instances get deliveries", () => {
    const run = open(design(broker, "threads=1 autoscale=50% max=3"));
    expect(receivers(playTo(run, 3))).toContain("mail.2");
    expectAllProcessed(playTo(run, 12));
  });

  test("workers that are down or failing aren't called in a hot loop", () => {
    const down = finish(design(broker), "at 0.001s crash mail");
    expect(down.total.flows.find(({ to }) => to === "mail.1")?.rate ?? 0).toBeLessThan(1);
    expect(down.total.components["jobs"]!.waiting).toBe(down.total.served);
    const run = open(script(design(broker, "failures=100%"), "at 3s set mail.failures 0%"));
    // At most 16 deliveries fail per 100 ms.
    expect(callsAt(playTo(run, 3), "mail")).toBeLessThanOrEqual(16 * 30);
    expectAllProcessed(playTo(run, 8));
  });

  test("a producer's retries are stored once if they have an idempotency key", () => {
    const twice = (key: string) =>
      finish(
        design(broker),
        `set web>jobs.timeout 1ms; set web>jobs.latency 1ms; set web>jobs.retries 1; set web>jobs.idempotency ${key}`,
      ).messages!.twice;
    expect(twice("off")).toBeGreaterThan(200);
    expect(twice("on")).toBe(0);
  });

  test("rewinding gives the same hash and status", () => {
    const retention = { ...scenario.retention!, checkpointSpacing: 100 };
    const lines = script(
      design(broker, "instances=2 threads=1 dedupe=disk ack=before failures=10%", "timeout=200ms"),
      bank(),
      "at 1s crash mail.1; at 1.5s restart mail.1; at 2s crash jobs; at 2.5s restart jobs wiped",
    );
    const run = new Run({ ...scenario, retention }, open(lines).script);
    const status = playTo(run, 4);
    const hash = run.hash();
    for (const time of [2.2, 0.9, 1.7]) {
      playTo(run, time);
      expect(playTo(run, 4)).toEqual(status);
      expect(run.hash()).toBe(hash);
    }
  });

  test("the broker can be drawn while it's up and while it's down", () => {
    const run = open(design(broker, "threads=1"));
    playTo(run, 2);
    const { spec, state, disk } = run.world.node("jobs");
    const renderer = scenario.renderers[spec.kind]!;
    const { tapes } = renderer.view(state, spec);
    expect(tapes![0]!.entries.length).toBeGreaterThan(0);
    expect(renderer.down!(disk).tapes).toEqual(tapes);
  });
});

test("a queue with several workers reorders messages, and a log doesn't", () => {
  const outOfOrder = (broker: string, worker: string, ...more: string[]) =>
    finish(design(broker, `instances=3 ${worker}`), ...more).messages!.outOfOrder;
  const faults =
    "at 1s crash mail.1; at 1.5s restart mail.1; at 2s pause mail.2; at 5s resume mail.2";
  expect(outOfOrder("queue", "")).toBeGreaterThan(5);
  expect(outOfOrder("log", "failures=10%", faults)).toBe(0);
  expect(outOfOrder("log", "ack=before")).toBe(0);
});

test("a log's groups each get everything, while a queue's wires share it", () => {
  const second = "add audit worker; wire jobs audit";
  const log = finish(design("log"), second);
  expect([callsAt(log, "mail"), callsAt(log, "audit")]).toEqual([
    log.total.served,
    log.total.served,
  ]);
  expect(log.messages).toMatchObject({ processed: 2 * log.total.served, twice: 0 });
  const queue = finish(design("queue"), second);
  expectAllProcessed(queue);
  expect(Math.abs(callsAt(queue, "mail") - callsAt(queue, "audit"))).toBeLessThanOrEqual(1);
});

test("the delivery delay runs from storing a message to finishing it", () => {
  expect(finish(design("queue", "work=30ms timing=fixed")).messages!.p99Delay).toBeCloseTo(
    30.25,
    0,
  );
});

describe("a queue", () => {
  test.each([
    ["", 2],
    ["prefetch=5", 5],
  ])("fills an instance up to its prefetch: “%s”", (wire, prefetch) => {
    const run = open(design("queue", "threads=2 work=100ms", wire));
    const held = Array.from({ length: 20 }, (_, i) => {
      playTo(run, i / 10);
      const load = memoryOf(run.world.node("mail.1"))?.load(0);
      return load ? load.busy + load.waiting : 0;
    });
    expect(Math.max(...held)).toBe(prefetch);
  });

  test("redelivers a job before younger ones", () => {
    const status = finish(
      design("queue", "threads=1 work=15ms timing=fixed"),
      "set web.keys 1; at 1s crash mail; at 1.5s restart mail",
    );
    expectAllProcessed(status);
    expect(callsAt(status, "mail")).toBe(status.total.served + 1);
    expect(status.messages!.outOfOrder).toBe(0);
  });

  test("rejects jobs when it's full", () => {
    const { total } = finish(design("queue capacity=60"), "at 0.001s crash mail");
    expect(total.served).toBe(60);
    expect(total.failures).toMatchObject([{ reason: "backlog-full", node: "jobs" }]);
  });

  test("sets a job aside at the delivery limit", () => {
    const status = finish(design("queue deliveries=3", "failures=100%"));
    expect(status.messages!.deadLetters).toBe(status.total.served);
    expect(callsAt(status, "mail")).toBe(3 * status.total.served);
    expect(lost(status).count).toBe(0);
  });
});

describe("a log's retention", () => {
  test("leaves a group that was away only the newest messages", () => {
    const status = finish(
      design("log partitions=1 retention=100"),
      "at 0.001s crash mail; at 4s restart mail",
    );
    expectAccounted(status);
    expect(status.messages!.processed).toBe(100);
    expect(lost(status).first?.text).toContain(
      "at the retention limit before mail had processed it",
    );
  });

  test("costs a slow group exactly the messages that it never processes", () => {
    const status = finish(design("log partitions=1 retention=5", "failures=10%", "latency=10ms"));
    expectAccounted(status);
    expect(lost(status).count).toBeGreaterThan(100);
  });
});
