import { describe, expect, test } from "vitest";
import type { Frame } from "../../worker/messages/frame.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import type { Numbered, Reply, Request } from "../../worker/messages/index.ts";
import type { Lab } from "./lab.ts";
import { unpack } from "./link.ts";
import type { WorkerLike } from "./port.ts";
import { bareLab } from "./testing/bare-lab.ts";

const values = (...all: string[]) => all.map((value) => ({ value, label: value }));
const manifestOf = (servers: number): Manifest => ({
  scenario: "raft-election",
  version: 1,
  nodes: Array.from({ length: servers }, (_, i) => ({
    id: `n${i + 1}`,
    kind: "server",
    place: { x: 0.5, y: 0.5 },
  })),
  links: [],
  parameters: [
    { id: "servers", label: "Servers", help: "", atStart: true, values: values("5", "3") },
    { id: "start", label: "Start", help: "", atStart: true, values: values("empty", "figure-7") },
    { id: "workload", label: "Workload", help: "", values: values("on", "off") },
  ],
  rules: [{ id: "pre-vote", label: "pre-vote", eli5: "", expert: "", source: "" }],
  operations: [],
  keys: [],
  verbs: [],
  timers: [],
  byzantineBehaviors: [],
  chances: [],
  legend: [],
  presets: [
    { id: "figure-7", label: "Figure 7", help: "", opens: ["set start figure-7", "until 1s"] },
    { id: "lucky", label: "Lucky", help: "", opens: ["seed 99"] },
    { id: "split-vote", label: "Split vote", help: "" },
  ],
  invariants: [],
  charts: {},
  plots: false,
  pace: 1,
  records: [],
});

/** The page with a worker that keeps a script and believes everything but eleven servers. */
class Bench implements WorkerLike {
  onmessage: WorkerLike["onmessage"] = null;
  onerror: WorkerLike["onerror"] = null;
  onmessageerror: WorkerLike["onmessageerror"] = null;
  readonly asked: Request[] = [];
  /** Each address shown, and what stands before it now. */
  readonly addresses: { readonly hash: string; readonly before: string | undefined }[] = [];
  readonly lab: Lab;
  #script = "";
  #steps: string[] = [];

  constructor() {
    this.lab = bareLab(this, (hash, before) => this.addresses.push({ hash, before }));
  }

  postMessage(message: unknown): void {
    const request = message as Numbered<Request>;
    this.asked.push(request);
    const reply: Numbered<Reply> = { ...this.#answer(request), request: request.request };
    queueMicrotask(() => this.onmessage?.({ data: reply } as MessageEvent));
  }

  terminate(): void {}

  /** What has been opened. */
  get opened(): string[] {
    return this.asked.flatMap((request) =>
      request.type === "open" ? [request.script.trim()] : [],
    );
  }

  #answer(request: Request): Reply {
    switch (request.type) {
      case "open": {
        if (request.script.includes("set servers 11"))
          return { type: "refused", why: "there is no value “11”", line: 3 };
        this.#script = request.script;
        this.#steps = [];
        const servers = Number(/^set servers (\d+)/m.exec(request.script)?.[1] ?? 5);
        return {
          type: "opened",
          start: "",
          manifest: manifestOf(servers),
          frame: this.#frame(),
          script: request.script,
          seed: 7,
          until: null,
          notice: null,
        };
      }
      case "act": {
        const [, parameter, value] = /^set (servers|start) (\S+)$/.exec(request.text) ?? [];
        if (parameter && value) return { type: "restart", parameters: { [parameter]: value } };
        this.#steps.push(`at 1s ${request.text}`);
        return { type: "frame", frame: this.#frame(), notice: null };
      }
      case "record":
        return { type: "recording", text: [this.#script.trim(), ...this.#steps].join("\n") };
      default:
        return { type: "frame", frame: this.#frame(), notice: null };
    }
  }

  #frame(): Frame {
    const all = [this.#script, ...this.#steps].join("\n");
    const set = [...all.matchAll(/set (\S+) (\S+)/g)].map(([, id, value]) => [id!, value!]);
    const off = [...all.matchAll(/rule (\S+) off/g)].map(([, id]) => [id!, false]);
    return {
      number: 1,
      whole: true,
      time: 0,
      step: 0,
      event: 0,
      end: 0,
      hash: "",
      nodes: [],
      packets: [],
      landed: [],
      network: null,
      settings: { parameters: Object.fromEntries(set), rules: Object.fromEntries(off) },
      metricValues: null,
      figures: null,
      verdicts: null,
      caption: null,
      rows: null,
      branches: [
        {
          id: 1,
          label: "",
          name: null,
          parent: null,
          from: 0,
          end: 0,
          current: true,
          interventions: this.#steps.map((text) => ({ at: 0, text, type: "", event: null })),
        },
      ],
      undo: { undo: null, redo: null },
      breakReason: null,
      counters: {},
    };
  }
}

async function opened(): Promise<Bench> {
  const bench = new Bench();
  await bench.lab.opening.open({ lesson: "raft-election", seed: 7 });
  return bench;
}

const runIn = (hash: string): Promise<string> => unpack(/run=(.*)$/.exec(hash)![1]!);

describe("a knob that is chosen before the start", () => {
  test("starts the run anew with seed and settings kept, and a way back to the one before", async () => {
    const bench = await opened();
    const { lab } = bench;
    await lab.interventions.act("rule pre-vote off");
    await lab.interventions.act("crash n5");
    lab.selection.select({ type: "node", id: "n5" });
    expect(await lab.interventions.act("set servers 3")).toBeNull();
    expect(bench.opened.at(-1)).toBe(
      "scenario raft-election\nseed 7\nset servers 3\nrule pre-vote off",
    );
    expect(lab.page.getState().manifest?.nodes).toHaveLength(3);
    expect(lab.page.getState().selected).toBeNull();
    expect(lab.page.getState().toast?.text).toBe(
      "Started a new run (Servers: 3). Undo takes you back.",
    );
    const [{ hash, before } = { hash: "", before: "" }] = bench.addresses;
    expect(await runIn(hash)).toContain("set servers 3");
    expect(await runIn(before!)).toContain("at 1s crash n5");
    expect(lab.opening.address).toBe(hash);
    // The choices add up, whether or not hands have done anything since.
    await lab.interventions.act("set start figure-7");
    expect(bench.opened.at(-1)).toContain("set servers 3\nset start figure-7\nrule pre-vote off");
    expect(lab.page.getState().toast?.text).toBe(
      "Started a new run (Start: figure-7). Undo takes you back.",
    );
  });

  test("what is selected stays where it still stands", async () => {
    const { lab } = await opened();
    lab.selection.select({ type: "node", id: "n2" });
    await lab.interventions.act("set start figure-7");
    expect(lab.page.getState().selected).toEqual({ type: "node", id: "n2" });
  });

  test("a refused choice leaves what is open as it is, and says why without a line number", async () => {
    const bench = await opened();
    expect(await bench.lab.interventions.act("set servers 11")).toEqual({
      why: "There is no value “11”",
      line: 0,
    });
    expect(bench.addresses).toEqual([]);
    expect(bench.lab.page.getState().manifest?.nodes).toHaveLength(5);
  });

  test("other lines act on the run as ever", async () => {
    const bench = await opened();
    for (const line of ["set workload off", "crash n1; set workload on"]) {
      await bench.lab.interventions.act(line);
      expect(bench.asked.at(-1)).toMatchObject({ type: "act", text: line });
    }
    expect(bench.opened).toHaveLength(1);
  });
});

describe("a run that the lesson sets up", () => {
  test("takes the open one's place, from the lesson's own settings and with its seed", async () => {
    const bench = await opened();
    const { lab } = bench;
    await lab.interventions.act("rule pre-vote off");
    await lab.interventions.preset("figure-7");
    expect(bench.opened.at(-1)).toBe(
      "scenario raft-election\nseed 7\nset start figure-7\nuntil 1s",
    );
    expect(await runIn(bench.addresses[0]!.before!)).toContain("rule pre-vote off");
    expect(lab.page.getState().toast?.text).toMatch(/^Started a new run \(Figure 7\)/);
    await lab.interventions.preset("lucky");
    expect(bench.opened.at(-1)).toBe("scenario raft-election\nseed 7\nseed 99");
  });

  test("a trouble acts on the run as ever", async () => {
    const bench = await opened();
    await bench.lab.interventions.preset("split-vote");
    expect(bench.asked.at(-1)).toMatchObject({ type: "preset", id: "split-vote" });
    expect(bench.opened).toHaveLength(1);
  });
});
