import { describe, expect, test } from "vitest";
import { randomFaults } from "../sim/random-faults.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import type { Task } from "../sdk/teaching/scenes.ts";
import { formatScript, formatStep } from "../sim/script-text.ts";
import type { VisualMetric } from "../sdk/view/visual-metric.ts";
import type { Plot } from "../sdk/view/plot.ts";
import { chatterLesson, chosenLesson } from "../sdk/testing/chatter-lesson.ts";
import { SECOND } from "../sim/time.ts";
import { scenario } from "../lessons/raft-election/scenario.ts";
import type { PacketFrame, Frame, NodeFrame, TraceRow } from "./messages/frame.ts";
import type { Reply, Request } from "./messages/index.ts";
import { Host } from "./host.ts";

const library = {
  ids: ["raft-election"],
  load: (id: string) => Promise.resolve(id === "raft-election" ? scenario : null),
};
const host = () => new Host(library, () => () => false);
const OPEN = {
  type: "open",
  script: "scenario raft-election\nseed 7\n",
  from: "start",
} as const;

/** Applies frames in order to rebuild the state that the page would hold. */
class Mirror {
  nodes = new Map<string, NodeFrame>();
  packets = new Map<number, PacketFrame>();
  rows: TraceRow[] = [];
  frame!: Frame;

  take(frame: Frame): void {
    if (frame.whole) {
      this.nodes = new Map();
      this.packets = new Map();
    }
    for (const node of frame.nodes) this.nodes.set(node.id, node);
    for (const { id } of frame.landed) this.packets.delete(id);
    for (const packet of frame.packets) this.packets.set(packet.id, packet);
    if (frame.rows)
      this.rows = [...this.rows.filter((row) => row.id < frame.rows!.from), ...frame.rows.added];
    this.frame = frame;
  }
}

async function openSession(script: string = OPEN.script) {
  const simulator = host();
  const mirror = new Mirror();
  const send = async (request: Request): Promise<Reply> => {
    const reply = await simulator.answer(request);
    if (reply.type === "frame" || reply.type === "opened") mirror.take(reply.frame);
    return reply;
  };
  const frame = async (request: Request): Promise<Frame> => {
    const reply = await send(request);
    if (reply.type !== "frame") throw new Error(JSON.stringify(reply));
    return reply.frame;
  };
  await send({ type: "open", script, from: "start" });
  return { send, frame, mirror };
}

test("a lesson opens with everything that the page needs", async () => {
  const reply = await host().answer(OPEN);
  if (reply.type !== "opened") throw new Error(JSON.stringify(reply));
  expect(reply.manifest.nodes.map((node) => node.id)).toEqual(["n1", "n2", "n3", "n4", "n5", "c1"]);
  expect(reply.manifest.links).toHaveLength(30);
  const states = reply.manifest.charts["server"]!.states.map((state) => state.id);
  expect(states).toEqual(["follower", "preCandidate", "candidate", "leader"]);
  const transitions = reply.manifest.charts["server"]!.transitions;
  expect(transitions).toContainEqual({
    from: "candidate",
    to: "leader",
    event: "",
    guard: "has majority",
    internal: false,
  });
  expect(transitions).toContainEqual({
    from: "follower",
    to: "preCandidate",
    event: "after electionTimeout",
    guard: "pre-vote",
    internal: false,
  });
  expect(reply.frame).toMatchObject({ whole: true, time: 0, end: 0, breakReason: null });
  expect(reply.frame.nodes).toHaveLength(6);
  expect(structuredClone(reply)).toEqual(reply);
});

test("accumulated deltas equal a full frame across interventions, seeks, steps, and branches", async () => {
  const { frame, mirror } = await openSession();
  const steps = randomFaults(scenario, 5, 12 * SECOND).map(formatStep);
  const compare = async () => {
    const kept = { nodes: mirror.nodes, packets: mirror.packets, rows: mirror.rows };
    const whole = await frame({ type: "seek", to: mirror.frame.time });
    expect([...kept.nodes.values()]).toEqual([...whole.nodes]);
    expect([...kept.packets.values()].toSorted((a, b) => a.id - b.id)).toEqual(
      [...whole.packets].toSorted((a, b) => a.id - b.id),
    );
    expect(kept.rows.map((row) => row.id)).toEqual(kept.rows.map((_, i) => i + 1));
  };
  await frame({ type: "act", text: steps.join("\n") });
  for (let time = 0; time <= 14; time += 0.37) {
    await frame({ type: "advance", to: time * SECOND });
    if (Math.round(time * 100) % 111 === 0) await compare();
  }
  await compare();
  await frame({ type: "seek", to: 4 * SECOND });
  await frame({ type: "act", text: "partition n1 n2 | n3 n4 n5" });
  for (let time = 4; time <= 8; time += 0.21) await frame({ type: "advance", to: time * SECOND });
  await compare();
  await frame({ type: "step", by: -1 });
  await frame({ type: "step", by: 1 });
  await compare();
  const first = mirror.frame.branches === null;
  await frame({ type: "branch", id: 1 });
  expect(first || mirror.frame.branches !== null).toBe(true);
  await compare();
  expect(mirror.rows.length).toBeGreaterThan(1_000);
});

test("the split-vote preset splits the vote, with or without pre-vote", async () => {
  for (const rule of ["on", "off"]) {
    for (let seed = 1; seed <= 60; seed++) {
      const { send, frame, mirror } = await openSession(
        `scenario raft-election\nseed ${seed}\nrule pre-vote ${rule}\n`,
      );
      await frame({ type: "seek", to: 12 * SECOND });
      const before = [...mirror.nodes.values()].find((node) => node.stateName === "leader");
      if (!before) continue;
      const term = before.view.badge!.epoch!;
      const reply = await send({ type: "preset", id: "split-vote" });
      expect(reply.type, JSON.stringify(reply)).toBe("frame");
      await frame({ type: "seek", to: 14.2 * SECOND });
      const lost = mirror.rows.filter(
        (row) =>
          row.time >= 12 * SECOND &&
          row.label === "election lost" &&
          row.expert.includes(`in term ${term + 1}. It can no longer`),
      );
      expect(lost.length, `seed ${seed}, pre-vote ${rule}`).toBeGreaterThanOrEqual(3);
    }
  }
});

test("a restart after voting elects two leaders in one term unless the vote is durable", async () => {
  for (const remembered of [true, false]) {
    let violations = 0;
    for (let seed = 1; seed <= 30; seed++) {
      const { frame } = await openSession(
        `scenario raft-election\nseed ${seed}\nset workload off\nrule durable-vote ${remembered ? "on" : "off"}\n`,
      );
      await frame({ type: "seek", to: 12 * SECOND });
      await frame({ type: "preset", id: "nap-after-voting" });
      const { breakReason } = await frame({ type: "advance", to: 14 * SECOND });
      if (breakReason?.expert.includes("Election Safety")) violations++;
    }
    expect(violations).toBe(remembered ? 0 : 30);
  }
});

describe("an invalid request is rejected with a message and leaves the run intact", () => {
  test("a malformed script or an unknown lesson", async () => {
    const simulator = host();
    await simulator.answer(OPEN);
    expect(await simulator.answer({ type: "open", script: "seed 7", from: "start" })).toMatchObject(
      {
        type: "refused",
        line: 0,
      },
    );
    expect(
      await simulator.answer({ type: "open", script: "scenario raft-electoin", from: "start" }),
    ).toEqual({
      type: "refused",
      why: "there is no scenario “raft-electoin”; did you mean “raft-election”?",
      line: 0,
    });
    expect(
      await simulator.answer({
        type: "open",
        script: "scenario raft-election\nat 2s crash n7",
        from: "start",
      }),
    ).toMatchObject({
      type: "refused",
      why: "there is no node “n7”; did you mean “n1”?",
      line: 2,
    });
    expect((await simulator.answer({ type: "seek", to: SECOND })).type).toBe("frame");
  });

  test("a request before any lesson is open", async () => {
    expect(await host().answer({ type: "advance", to: 1 })).toMatchObject({
      type: "refused",
      why: "no lesson is open yet",
    });
  });

  test("an intervention that has no effect, alone or next to a valid one", async () => {
    const { send, mirror } = await openSession();
    expect(await send({ type: "act", text: "restart n1" })).toMatchObject({
      type: "refused",
      why: "n1 is running; crash it before you restart it",
    });
    expect(await send({ type: "act", text: "crash n1; resume n2" })).toMatchObject({
      type: "frame",
      notice: "n2 is not paused",
    });
    expect(mirror.nodes.get("n1")!.status).toBe("crashed");
    expect(await send({ type: "preset", id: "split-vot" })).toMatchObject({
      type: "refused",
      why: "there is no preset “split-vot”; did you mean “split-vote”?",
    });
  });
});

test("initial conditions count as the baseline, not as user interventions", async () => {
  const { frame, mirror } = await openSession(
    "scenario raft-election\nlatency all 100ms\ncrash n3\nat 1s latency n1-n2 20ms\n",
  );
  const unusual = () => mirror.frame.network!.conditions.filter(({ usual }) => usual !== null);
  expect(mirror.nodes.get("n3")!.status).toBe("crashed");
  expect(unusual()).toEqual([]);
  await frame({ type: "seek", to: 2 * SECOND });
  expect(unusual().map(({ from, to, usual }) => [from, to, usual!.latency])).toEqual([
    ["n1", "n2", "100ms"],
    ["n2", "n1", "100ms"],
  ]);
  const interventions = mirror.rows.filter(({ type }) => type === "intervention");
  expect(interventions.map(({ intervention }) => intervention)).toEqual(["latency"]);
  expect(mirror.frame.branches![0]!.interventions).toMatchObject([
    { text: "latency n1-n2 20ms", event: interventions[0]!.id },
  ]);
});

test("a saved script reopens at its end with the same hash, and warns on a mismatch", async () => {
  const { send, frame, mirror } = await openSession();
  await frame({ type: "seek", to: 5 * SECOND });
  await frame({ type: "act", text: "crash n1\nat 6s restart n1" });
  await frame({ type: "seek", to: 8 * SECOND });
  const recording = await send({ type: "record" });
  if (recording.type !== "recording") throw new Error(JSON.stringify(recording));
  const again = await host().answer({ type: "open", script: recording.text });
  if (again.type !== "opened") throw new Error(JSON.stringify(again));
  expect([again.frame.hash, again.frame.time, again.notice]).toEqual([
    mirror.frame.hash,
    8 * SECOND,
    null,
  ]);
  const forged = await host().answer({
    type: "open",
    script: recording.text.replace(/hash v2-\w{4}/, "hash v2-0000"),
  });
  expect(forged).toMatchObject({
    type: "opened",
    notice: expect.stringContaining("differs from the recording") as string,
  });
  const older = await host().answer({
    type: "open",
    script: recording.text.replace(/version \d+/, "version 99"),
  });
  expect(older).toMatchObject({
    type: "opened",
    notice: expect.stringContaining("version 99") as string,
  });
});

test("a violation stops the run and names both leaders, and stepping back undoes it", async () => {
  const script = formatScript({
    scenario: "raft-election",
    seed: 3,
    parameters: {},
    rules: { "one-vote-per-term": false },
    steps: randomFaults(scenario, 3, 30 * SECOND),
  });
  const { frame, mirror } = await openSession(script);
  const stopped = await frame({ type: "advance", to: 30 * SECOND });
  expect(stopped.breakReason).toMatchObject({ type: "violation" });
  expect(stopped.breakReason!.expert).toMatch(
    /^Guarantee violated: Election Safety\. (n\d) and (n\d) were both elected leader in term \d+\.$/,
  );
  expect(stopped.time).toBeLessThan(30 * SECOND);
  const result = mirror.frame.verdicts!.find((verdict) => verdict.id === "election-safety")!.result;
  expect(result.verdict).toBe("violated");
  expect(result.nodes).toHaveLength(2);
  const back = await frame({ type: "step", by: -1 });
  expect(back.verdicts!.map(({ result }) => result.verdict)).not.toContain("violated");
});

test("an error in protocol code stops the run and shows its cause, and stepping back undoes it", async () => {
  const nodes = scenario.nodes.map((node) => {
    if (node.id !== "n4") return node;
    const react: typeof node.behavior.react = (state, event) => {
      if (event.now > 6 * SECOND && event.type === "AppendEntries")
        throw new Error("index 7 is out of range");
      return node.behavior.react(state, event);
    };
    return { ...node, behavior: { ...node.behavior, react } };
  });
  const simulator = new Host(
    { ids: ["raft-election"], load: () => Promise.resolve({ ...scenario, nodes }) },
    () => () => false,
  );
  const mirror = new Mirror();
  for (const request of [OPEN, { type: "advance", to: 20 * SECOND }] as const) {
    const reply = await simulator.answer(request);
    if (reply.type !== "frame" && reply.type !== "opened") throw new Error(JSON.stringify(reply));
    mirror.take(reply.frame);
  }
  expect(mirror.frame.breakReason).toMatchObject({
    type: "error",
    expert: "n4 stopped: index 7 is out of range.",
  });
  expect(mirror.nodes.get("n4")!.status).toBe("crashed");
  const fault = mirror.rows.find((row) => row.type === "error")!;
  expect(mirror.rows.find((row) => row.id === fault.cause)).toMatchObject({
    type: "deliver",
    node: "n4",
  });
  const back = await simulator.answer({ type: "step", by: -1 });
  if (back.type !== "frame") throw new Error(JSON.stringify(back));
  mirror.take(back.frame);
  expect(mirror.nodes.get("n4")!.status).toBe("up");
});

test("the history lists client operations up to the playhead, including pending ones", async () => {
  const { send, frame } = await openSession();
  await frame({ type: "seek", to: 20 * SECOND });
  const reply = await send({ type: "history" });
  if (reply.type !== "history") throw new Error(JSON.stringify(reply));
  expect(reply.operations.length).toBeGreaterThan(4);
  for (const operation of reply.operations)
    expect(operation.returned === null).toBe(operation.outcome === null);
});

describe("undo, branches, chaos mode, and export", () => {
  test("undo and redo are labeled and restore the same hash", async () => {
    const { frame, send } = await openSession();
    const before = await frame({ type: "seek", to: 3 * SECOND });
    expect(before.undo).toEqual({ undo: null, redo: null });
    const after = await frame({ type: "act", text: "crash n1; cut n2>n3" });
    expect(after.undo).toEqual({ undo: "crash n1; cut n2>n3", redo: null });
    const undone = await frame({ type: "undo" });
    expect([undone.hash, undone.time]).toEqual([before.hash, before.time]);
    expect(undone.undo).toEqual({ undo: null, redo: "crash n1; cut n2>n3" });
    const redone = await frame({ type: "redo" });
    expect([redone.hash, redone.time]).toEqual([after.hash, after.time]);
    expect(await send({ type: "redo" })).toMatchObject({
      type: "refused",
      why: "there is nothing to redo",
    });
  });

  test("branches can be renamed, saved as scripts, and deleted", async () => {
    const { frame, send } = await openSession();
    await frame({ type: "seek", to: 6 * SECOND });
    await frame({ type: "seek", to: 3 * SECOND });
    const { branches } = await frame({ type: "act", text: "crash n1" });
    expect(branches?.map(({ label, current }) => [label, current])).toEqual([
      ["before you crash n1", false],
      ["after you crash n1", true],
    ]);
    const named = await frame({ type: "renameBranch", id: 1, name: "  all   is well " });
    expect(named.branches?.[0]).toMatchObject({ label: "all is well", name: "all is well" });
    const script = await send({ type: "lane-script", id: 2 });
    expect(script).toMatchObject({ type: "recording" });
    expect(script.type === "recording" && script.text).toContain("at 3s crash n1");
    expect((await frame({ type: "drop-lane", id: 1 })).branches).toHaveLength(1);
    expect(await send({ type: "drop-lane", id: 2 })).toMatchObject({ type: "refused" });
    expect(await send({ type: "branch", id: 9 })).toMatchObject({ type: "refused" });
  });

  test("chaos mode injects faults only in unplayed time and records them in the script", async () => {
    const { frame, send } = await openSession();
    await frame({ type: "advance", to: 2 * SECOND });
    await frame({ type: "chaos", level: 3 });
    const faulty = await frame({ type: "advance", to: 12 * SECOND });
    expect(faulty.undo.undo).not.toBeNull();
    const script = await send({ type: "lane-script", id: 1 });
    const lines = script.type === "recording" ? script.text.match(/^at .*$/gm)! : [];
    expect(lines.length).toBeGreaterThan(8);
    await frame({ type: "seek", to: SECOND });
    const again = await frame({ type: "advance", to: 12 * SECOND });
    expect(again.hash).toBe(faulty.hash);
    await frame({ type: "chaos", level: 0 });
    const calm = await frame({ type: "advance", to: 20 * SECOND });
    expect(calm.undo.undo).toBe(faulty.undo.undo);
  });

  test("previewing the previous step returns the same nodes as stepping back", async () => {
    const { frame, send } = await openSession();
    await frame({ type: "seek", to: 2 * SECOND });
    const before = await send({ type: "before" });
    const back = await frame({ type: "step", by: -1 });
    expect(before).toEqual({ type: "before", nodes: back.nodes });
  });

  test("an exported trace has a header with the script, then one line per event", async () => {
    const { frame, send } = await openSession();
    const { event, hash } = await frame({ type: "seek", to: 4 * SECOND });
    const reply = await send({ type: "export", as: "trace" });
    const lines = (reply.type === "export" ? reply.text : "").trimEnd().split("\n");
    const [header, ...events] = lines.map((line) => JSON.parse(line) as Record<string, unknown>);
    expect(header).toMatchObject({
      netsplit: "trace",
      version: 1,
      scenario: "raft-election",
      events: event,
    });
    expect(events.map(({ id }) => id)).toEqual(Array.from({ length: event }, (_, i) => i + 1));
    const again = await openSession(header!["script"] as string);
    expect((await again.frame({ type: "seek", to: 4 * SECOND })).hash).toBe(hash);
  });

  test("a ShiViz log has a description and a valid vector clock for each event", async () => {
    const { frame, send } = await openSession();
    await frame({ type: "seek", to: 4 * SECOND });
    await frame({ type: "act", text: "crash n2" });
    await frame({ type: "advance", to: 8 * SECOND });
    const reply = await send({ type: "export", as: "shiviz" });
    const text = reply.type === "export" ? reply.text : "";
    // This is the regular expression that ShiViz uses by default to parse a log.
    const found = [...text.matchAll(/(?<event>.*)\n(?<host>\S*) (?<clock>{.*})\n/g)];
    expect(`\n\n${found.map(([all]) => all).join("")}`).toBe(text);
    const seen: Record<string, number> = {};
    for (const { groups } of found) {
      const { host, clock: clockJson } = groups as { host: string; clock: string };
      const clock = JSON.parse(clockJson) as Record<string, number>;
      // Each host numbers its own events without gaps. Its vector clock never refers to an event that hasn't happened
      // yet.
      seen[host] = (seen[host] ?? 0) + 1;
      expect(clock[host]).toBe(seen[host]);
      for (const [other, count] of Object.entries(clock))
        expect(count).toBeLessThanOrEqual(seen[other] ?? 0);
    }
    expect(found.length).toBeGreaterThan(300);
  });
});

describe("parameters that are fixed at the start of a run", () => {
  const chosen = chosenLesson();
  const withPreset: LessonScenario = {
    ...chosen,
    presets: [{ id: "full", label: "Full disks", help: "", opens: ["set disk notes"] }],
  };
  const open = async (...lines: string[]) => {
    const simulator = new Host(
      { ids: ["chosen"], load: () => Promise.resolve(withPreset) },
      () => () => false,
    );
    const script = ["scenario chosen", ...lines].join("\n");
    const reply = await simulator.answer({ type: "open", script, from: "start" });
    return { simulator, reply };
  };

  test("the manifest has the variant's nodes, positions, and links", async () => {
    for (const talkers of ["2", "3", "5"]) {
      const { simulator, reply } = await open(`set talkers ${talkers}`);
      if (reply.type !== "opened") throw new Error(JSON.stringify(reply));
      const { manifest, frame } = reply;
      const count = Number(talkers);
      expect(manifest.nodes).toHaveLength(count);
      expect(new Set(manifest.nodes.map(({ place }) => place.x)).size).toBe(count);
      expect(manifest.links).toHaveLength(count * (count - 1));
      expect(frame.nodes.map(({ id }) => id)).toEqual(manifest.nodes.map(({ id }) => id));
      expect(manifest.parameters.filter((parameter) => parameter.atStart)).toHaveLength(2);
      expect(manifest.presets).toEqual([
        { id: "full", label: "Full disks", help: "", opens: ["set disk notes"] },
      ]);
      const act = await simulator.answer({ type: "act", text: `crash n${count}` });
      expect(act.type).toBe("frame");
      const past = await simulator.answer({ type: "act", text: `crash n${count + 1}` });
      expect(past).toMatchObject({ type: "refused" });
      const record = await simulator.answer({ type: "record" });
      expect(record).toMatchObject({ text: expect.stringContaining(`\nset talkers ${talkers}\n`) });
    }
  });

  test("setting only these parameters restarts the run, and mixing or scheduling them is rejected", async () => {
    const { simulator } = await open();
    await simulator.answer({ type: "advance", to: SECOND });
    expect(
      await simulator.answer({ type: "act", text: " set talkers 5; set disk notes;" }),
    ).toEqual({
      type: "restart",
      parameters: { talkers: "5", disk: "notes" },
    });
    for (const text of ["set talkers 5; crash n1", "at 5s set talkers 5"])
      expect(await simulator.answer({ type: "act", text }), text).toMatchObject({
        type: "refused",
        why: expect.stringContaining("talkers is chosen before the run starts"),
      });
    expect(await simulator.answer({ type: "act", text: "set talkers 11" })).toMatchObject({
      type: "refused",
      why: expect.stringContaining("there is no value of talkers “11”"),
    });
    expect(await simulator.answer({ type: "preset", id: "full" })).toMatchObject({
      type: "refused",
      why: "“Full disks” starts a new run; open its script instead",
    });
  });

  test("chaos mode targets the variant's nodes", async () => {
    const { simulator } = await open("set talkers 5", "seed 4");
    await simulator.answer({ type: "chaos", level: 3 });
    await simulator.answer({ type: "advance", to: 60 * SECOND });
    const record = await simulator.answer({ type: "record" });
    if (record.type !== "recording") throw new Error(record.type);
    expect(record.text).toMatch(/^at \S+ (crash|pause|cut|partition).*n5/m);
  });
});

test("metrics return their plots at the playhead, and the manifest says that plots exist", async () => {
  const sent = (time: number, count: number): Plot => ({
    id: "sent",
    title: "Messages sent",
    x: { label: "time", unit: "ms" },
    y: { label: "messages", unit: "" },
    series: [
      { id: "sent", label: "sent", kind: "measured", shape: "line", points: [[time, count]] },
    ],
  });
  const metric: VisualMetric = {
    id: "sent",
    start: () => null,
    observe: () => null,
    read: () => [],
    plots: (_, world) => [sent(world.time / 1_000, world.counters.sent)],
  };
  const measured: LessonScenario = { ...chatterLesson(), metrics: [metric] };
  const simulator = new Host(
    { ids: ["chatter"], load: () => Promise.resolve(measured) },
    () => () => false,
  );
  const opened = await simulator.answer({
    type: "open",
    script: "scenario chatter",
    from: "start",
  });
  expect(opened).toMatchObject({ manifest: { plots: true } });
  await simulator.answer({ type: "advance", to: SECOND });
  const reply = await simulator.answer({ type: "plots" });
  if (reply.type !== "plots") throw new Error(JSON.stringify(reply));
  const [[time, count]] = reply.plots[0]!.series[0]!.points as [[number, number]];
  expect(time).toBe(1_000);
  expect(count).toBeGreaterThan(10);
});

test("a large cluster's hash is up to date both during playback and after a seek", async () => {
  const largeCluster = chatterLesson(160);
  const simulator = new Host(
    { ids: ["chatter"], load: () => Promise.resolve(largeCluster) },
    () => () => false,
  );
  const hashOf = async (request: Request): Promise<string> => {
    const reply = await simulator.answer(request);
    if (reply.type !== "frame") throw new Error(JSON.stringify(reply));
    return reply.frame.hash;
  };
  await simulator.answer({ type: "open", script: "scenario chatter", from: "start" });
  const begun = await hashOf({ type: "seek", to: 10_000 });
  const playing = await hashOf({ type: "advance", to: 50_000 });
  const rested = await hashOf({ type: "seek", to: 50_000 });
  expect(rested).not.toBe(begun);
  expect(playing).toBe(rested);
  await hashOf({ type: "seek", to: 0 });
  expect(await hashOf({ type: "seek", to: 50_000 })).toBe(rested);
});

test("acting after a rewind keeps the faults that an exercise has scheduled", async () => {
  const script = "scenario raft-election\nseed 7\nat 3s crash n1\n";
  const task: Task = {
    script,
    opens: 0,
    tools: ["cut"],
    goals: [],
    where: [],
    never: [{ after: 0, events: ["n1 CRASHES"] }],
    until: 4 * SECOND,
    ends: 4 * SECOND,
    acts: 0,
    pace: null,
    solution: [],
    hints: [],
  };
  const { frame } = await openSession(script);
  await frame({ type: "follow", what: { type: "task", task } });
  await frame({ type: "seek", to: 2 * SECOND });
  await frame({ type: "seek", to: SECOND });
  const { followed } = await frame({ type: "act", text: "cut n2-n3" });
  expect(followed).toMatchObject({ unfit: null, actions: 1 });
  // A frame includes the status only if it has changed, so the exercise is still unsolved.
  expect((await frame({ type: "seek", to: 4 * SECOND })).followed).toBeUndefined();
});

test("taking back a move removes it and the moves just before it, but keeps the script's faults", async () => {
  const { frame } = await openSession("scenario raft-election\nseed 7\nat 3s crash n1\n");
  for (const [seconds, text] of [
    [1, "cut n2-n3"],
    [1.95, "cut n2-n4"],
    [2, "cut n2-n5"],
  ] as const) {
    await frame({ type: "seek", to: seconds * SECOND });
    await frame({ type: "act", text });
  }
  await frame({ type: "seek", to: 4 * SECOND });
  const takeBack = async () => {
    const { time, branches } = await frame({
      type: "take-back",
      margin: 100_000,
      earliest: SECOND,
    });
    const { interventions } = branches!.find(({ current }) => current)!;
    return [time / SECOND, ...interventions.map(({ text }) => text)];
  };
  expect(await takeBack()).toEqual([1.9, "cut n2-n3", "crash n1"]);
  expect(await takeBack()).toEqual([1, "crash n1"]);
});

test("a script that opens at an earlier time has the rows of the whole run", async () => {
  const script = "scenario raft-election\nuntil 20s\n";
  const [whole, early] = [
    await host().answer({ type: "open", script }),
    await host().answer({ type: "open", script, at: 1_000_000 }),
  ];
  if (whole.type !== "opened" || early.type !== "opened") throw new Error("a script was refused");
  expect(early.frame.time).toBe(1_000_000);
  expect(early.frame.rows).toEqual(whole.frame.rows);
});

describe("a preloaded script", () => {
  const request = { type: "open", script: "scenario raft-election\nuntil 20s\n" } as const;

  /** Returns a host whose slices end as soon as they can, and a count of the slices that opening a script takes. */
  function slicingHost() {
    const counted = { slices: 0 };
    const counting = () => Promise.resolve(++counted.slices > 0);
    return { counted, own: new Host(library, () => () => true, counting) };
  }

  test("opens without being played again, and only once", async () => {
    const { counted, own } = slicingHost();
    await own.preload(request, () => Promise.resolve());
    const expected = await host().answer(request);
    expect(await own.answer(request)).toEqual(expected);
    expect(counted.slices).toBe(0);
    await own.answer({ type: "act", text: "crash n1" });
    expect(await own.answer(request)).toEqual(expected);
    expect(counted.slices).toBeGreaterThan(0);
  });

  test("can be opened while it's still playing", async () => {
    const { own } = slicingHost();
    void own.preload(request, () => new Promise((resolve) => setTimeout(resolve)));
    expect(await own.answer(request)).toEqual(await host().answer(request));
  });

  test("leaves the open run alone until it's opened", async () => {
    const own = host();
    await own.answer({ type: "open", script: "scenario cap\nuntil 1s\n" });
    const before = await own.answer({ type: "record" });
    await own.preload(request, () => Promise.resolve());
    expect(await own.answer({ type: "record" })).toEqual(before);
    await own.answer(request);
    expect(await own.answer({ type: "record" })).not.toEqual(before);
  });

  test("isn't used to open the script from its start", async () => {
    const own = host();
    await own.preload(request, () => Promise.resolve());
    const fromStart = { ...request, from: "start" } as const;
    expect(await own.answer(fromStart)).toEqual(await host().answer(fromStart));
  });
});
