import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { createStore } from "zustand/vanilla";
import type { Manifest } from "../../worker/messages/manifest.ts";
import type {
  FaultBudget,
  Explored,
  SearchCall,
  SearchReply,
  DescribedCounterexample,
} from "../../worker/messages/searching.ts";
import { firstPage, type Page } from "./page.ts";
import type { WorkerLike } from "./port.ts";
import { emptyRun, type Run } from "./run.ts";
import {
  CounterexampleSearch,
  poolSize,
  type SearchDependencies,
} from "./counterexample-search.ts";

class FakeWorker implements WorkerLike {
  onmessage: WorkerLike["onmessage"] = null;
  onerror: WorkerLike["onerror"] = null;
  onmessageerror: WorkerLike["onmessageerror"] = null;
  readonly requests: SearchCall[] = [];
  postMessage(message: unknown): void {
    this.requests.push(message as SearchCall);
  }
  terminate(): void {}
  send(reply: SearchReply): void {
    this.onmessage?.({ data: reply } as MessageEvent);
  }
}

const FAULT_BUDGET: FaultBudget = {
  crashes: 1,
  cuts: 2,
  partitions: 0,
  pauses: 0,
  drops: 0,
  duplicates: 0,
  delays: 3,
  drifts: 0,
  fires: 0,
  requests: 0,
  betrayals: 0,
};
const EXPLORED: Explored = {
  runs: 8,
  states: 80,
  depth: 0,
  frontier: 0,
  steps: 800,
  complete: false,
};
const NOTHING: SearchReply = { type: "nothing", explored: EXPLORED };

function found(interventions: number): SearchReply {
  const script = `scenario cap\nseed ${8 + interventions}\nat 1s crash n1\nuntil 2s\nhash v2-0123456789abcdef\n`;
  const counterexample = {
    script,
    interventions,
    at: 2_000_000,
    eli5: "Oops.",
    expert: "It broke.",
  } as DescribedCounterexample;
  return { type: "found", found: counterexample, explored: EXPLORED };
}

/** Creates a fake lab that has a lesson open and logs the calls made to it. */
function fakeLab(cores: number) {
  const workers: FakeWorker[] = [];
  const calls: string[] = [];
  const page = createStore<Page>(() => ({
    ...firstPage(true, false),
    opened: 1,
    panel: "search",
    manifest: {
      scenario: "cap",
      parameters: [],
      rules: [{ id: "write-back" }],
    } as unknown as Manifest,
  }));
  const live = createStore<Run>(() => ({
    ...emptyRun(),
    time: 5_000_000,
    settings: { parameters: {}, rules: { "write-back": false } },
    branches: [{ id: 1, current: true, interventions: [] }] as unknown as Run["branches"],
  }));
  let playing = false;
  const lab: SearchDependencies = {
    page,
    live,
    searchers: {
      cores,
      make: () => {
        workers.push(new FakeWorker());
        return workers.at(-1)!;
      },
    },
    queries: {
      record: () => Promise.resolve({ text: "scenario cap\nseed 4\nuntil 5s\n", packed: "" }),
      branchScript: () => Promise.resolve("scenario cap\nseed 4\nat 1s heal\n"),
    },
    loader: {
      beginOpen: () => ({ open: (what) => lab.loader.open(what), hasLeft: () => false }),
      open: (what) => {
        if (!("script" in what)) throw new Error(JSON.stringify(what));
        const from = what.from ? ` from ${what.from}` : "";
        calls.push(`open${from} ${what.script.replaceAll("\n", "; ")}`);
        page.setState({ opened: page.getState().opened + 1 });
        return Promise.resolve(null);
      },
    },
    playbackControls: {
      get playing() {
        return playing;
      },
      seek: (to) => Promise.resolve(void calls.push(`seek ${to}`)),
      visit: (event) => Promise.resolve(void calls.push(`visit ${event}`)),
      play: () => {
        playing = true;
        calls.push("play");
      },
      pause: () => {
        playing = false;
        calls.push("pause");
      },
    },
    notifications: { toast: (text) => calls.push(`toast ${text}`) },
  };
  let now = 0;
  const search = new CounterexampleSearch(lab, () => now);
  const pass = (ms: number): void => {
    now += ms;
    vi.advanceTimersByTime(ms);
  };
  /** Prepares the search and supplies the lesson's default fault budget. */
  const prepare = (): void => {
    search.prepare();
    workers.splice(0)[0]!.send({ type: "usual", allowance: FAULT_BUDGET });
  };
  return { search, workers, calls, page, live, prepare, pass };
}

describe("the search on the page", () => {
  beforeEach(() => vi.useFakeTimers());
  afterEach(() => vi.useRealTimers());

  test("leaves one core for the page and uses between one and eight workers", () => {
    expect([1, 2, 4, 9, 64, Number.NaN].map(poolSize)).toEqual([1, 1, 3, 8, 8, 1]);
  });

  test("gives each worker its share and uses the current settings", async () => {
    const { search, workers, prepare } = fakeLab(4);
    prepare();
    search.choose({ seed: 7 });
    await search.start();
    const script = "scenario cap\nseed 7\nrule write-back off\n";
    const order = { method: "both", script, from: 0, seed: 7, allowance: FAULT_BUDGET };
    expect(workers.map((worker) => worker.requests[0])).toMatchObject(
      [0, 1, 2].map((index) => ({ ...order, share: { index, of: 3 } })),
    );
  });

  test("uses one worker for an exhaustive search from the current time", async () => {
    const { search, workers, prepare } = fakeLab(4);
    prepare();
    search.choose({ method: "exhaustive" });
    await search.start();
    expect(workers).toHaveLength(3);
    search.choose({ from: "now" });
    await search.start();
    expect(workers.slice(3).map((worker) => worker.requests[0])).toMatchObject([
      { method: "exhaustive", from: 5_000_000, share: { index: 0, of: 1 } },
    ]);
  });

  test("keeps the run so far when searching from the current time", async () => {
    const { search, workers, prepare, calls } = fakeLab(2);
    prepare();
    search.choose({ from: "now" });
    await search.start();
    expect(calls).toEqual(["pause"]);
    expect(workers[0]!.requests[0]).toMatchObject({
      method: "both",
      script: "scenario cap\nseed 4\nuntil 5s\n",
      from: 5_000_000,
    });
  });

  test("keeps its progress when it is stopped early", async () => {
    const { search, workers, prepare, pass } = fakeLab(2);
    prepare();
    await search.start();
    const progress = { phase: "walks", explored: EXPLORED, best: null } as const;
    workers[0]!.send({ type: "progress", progress });
    pass(1_000);
    expect(search.state.getState().progress?.explored.runs).toBe(8);
    search.stop();
    expect(workers[0]!.requests.at(-1)).toEqual({ type: "stop" });
    workers[0]!.send({ type: "nothing", explored: { ...EXPLORED, runs: 11 } });
    const { phase, stopped, progress: kept } = search.state.getState();
    expect({ phase, stopped, runs: kept?.explored.runs }).toEqual({
      phase: "over",
      stopped: true,
      runs: 11,
    });
  });

  test("stops when it reaches the time limit", async () => {
    const { search, workers, prepare, pass } = fakeLab(2);
    prepare();
    search.choose({ seconds: 3 });
    await search.start();
    pass(2_900);
    expect(workers[0]!.requests).toHaveLength(1);
    pass(400);
    expect(workers[0]!.requests.at(-1)).toEqual({ type: "stop" });
    workers[0]!.send(NOTHING);
    expect(search.state.getState()).toMatchObject({ phase: "over", stopped: false, found: null });
  });

  test("plays a counterexample from the start, and can restore the user's own run", async () => {
    const { search, workers, calls, prepare } = fakeLab(2);
    search.watch();
    prepare();
    await search.start();
    workers[0]!.send(found(1));
    expect(search.state.getState()).toMatchObject({ phase: "over", found: { interventions: 1 } });
    await search.show();
    await search.show({ event: 12, at: 0 });
    expect(calls).toEqual([
      "open from start scenario cap; seed 9; at 1s crash n1; until 2s; hash v2-0123456789abcdef; ",
      "seek 0",
      "play",
      "pause",
      "visit 12",
    ]);
    calls.length = 0;
    await search.back();
    expect(calls).toEqual(["open scenario cap; seed 4; at 1s heal; ", "pause", "seek 5000000"]);
    expect(search.state.getState().own).toBeNull();
    expect(search.showing).toBe(false);
  });

  test("pauses at a violation unless the run has already halted there", async () => {
    const { search, workers, calls, live, prepare } = fakeLab(2);
    prepare();
    await search.start();
    workers[0]!.send(found(1));
    await search.show();
    calls.length = 0;
    live.setState({ time: 1_999_999 });
    expect(calls).toEqual([]);
    live.setState({ time: 2_000_400 });
    expect(calls).toEqual(["pause", "seek 2000000"]);
    await search.show();
    calls.length = 0;
    live.setState({ time: 2_000_000, breakReason: {} as Run["breakReason"] });
    expect(calls).toEqual([]);
  });

  test("replaces the first counterexample with a second one and keeps the user's own run", async () => {
    const { search, workers, calls, page, prepare } = fakeLab(2);
    prepare();
    await search.start();
    workers[0]!.send(found(2));
    await search.show();
    const { own } = search.state.getState();
    search.findShorter();
    workers[1]!.send(found(1));
    expect(search.showing).toBe(false);
    await search.show();
    expect(calls.filter((item) => item.startsWith("open"))).toHaveLength(2);
    expect(search.state.getState().own).toEqual(own);
    // Simulate the user opening another run. The search should now save that run as the one to return to.
    page.setState({ opened: page.getState().opened + 1 });
    expect(search.showing).toBe(false);
    await search.show();
    expect(search.state.getState().own).not.toBe(own);
  });

  test("reopens a counterexample that the user has changed", async () => {
    const { search, workers, calls, live, prepare } = fakeLab(2);
    prepare();
    await search.start();
    workers[0]!.send(found(1));
    await search.show();
    const { own } = search.state.getState();
    live.setState({
      branches: [{ id: 2, current: true, interventions: [] }] as unknown as Run["branches"],
    });
    expect(search.showing).toBe(false);
    await search.show();
    expect(calls.filter((item) => item.startsWith("open"))).toHaveLength(2);
    expect(search.state.getState().own).toEqual(own);
  });

  test("ignores parameters that a random walk changed, but uses the current rules", async () => {
    const { search, workers, live, prepare } = fakeLab(2);
    prepare();
    live.setState({ settings: { parameters: { mode: "CP" }, rules: { "write-back": true } } });
    await search.start();
    workers[0]!.send(found(1));
    await search.show();
    live.setState({ settings: { parameters: { mode: "AP" }, rules: { "write-back": false } } });
    expect(search.settings).toEqual({ parameters: { mode: "CP" }, rules: { "write-back": false } });
    await search.back();
    expect(search.settings.parameters).toEqual({ mode: "AP" });
  });

  test("searches for a shorter counterexample and keeps the current one until it finds one", async () => {
    const { search, workers, prepare } = fakeLab(2);
    prepare();
    await search.start();
    workers[0]!.send(found(5));
    search.findShorter();
    const [first, second] = workers;
    expect(second!.requests[0]).not.toEqual(first!.requests[0]);
    second!.send(found(5));
    expect(search.state.getState()).toMatchObject({ phase: "searching" });
    second!.send(found(2));
    expect(search.state.getState()).toMatchObject({ phase: "over", found: { interventions: 2 } });
  });

  test("reports invalid options and keeps the user's choices", async () => {
    const { search, workers, prepare } = fakeLab(4);
    prepare();
    search.choose({ allowance: { ...FAULT_BUDGET, crashes: -1 } });
    await search.start();
    workers[0]!.send({ type: "refused", why: "crashes: “-1” is not a valid limit" });
    expect(search.state.getState()).toMatchObject({
      phase: "ready",
      rejection: "Crashes: “-1” is not a valid limit",
      choices: { allowance: { crashes: -1 } },
    });
  });

  test("adds one message for each worker that crashes", async () => {
    const { search, workers, prepare } = fakeLab(3);
    prepare();
    search.choose({ method: "walks" });
    await search.start();
    workers[0]!.onerror?.({ message: "out of memory" } as ErrorEvent);
    expect(search.state.getState().workerErrors).toEqual([
      "A search worker stopped working (out of memory). The other one is still running.",
    ]);
    expect(search.state.getState().phase).toBe("searching");
    workers[1]!.onerror?.({ message: "out of memory" } as ErrorEvent);
    expect(search.state.getState().workerErrors[1]).toContain(
      "No workers are left, but the results so far are saved.",
    );
    expect(search.state.getState().phase).toBe("over");
  });

  test("shows a toast for a result only if no view is watching", async () => {
    const { search, workers, calls, prepare } = fakeLab(2);
    prepare();
    const leave = search.watch();
    await search.start();
    workers[0]!.send(found(3));
    expect(calls).toEqual([]);
    leave();
    leave();
    search.findShorter();
    workers[1]!.send(found(2));
    expect(calls).toEqual(["toast Found a counterexample. It broke."]);
  });

  test("resets and cancels the search when another lesson is opened", async () => {
    const { search, workers, page, prepare } = fakeLab(2);
    prepare();
    expect(search.state.getState().choices?.allowance).toEqual(FAULT_BUDGET);
    search.prepare();
    expect(workers).toHaveLength(0);
    await search.start();
    const manifest = { ...page.getState().manifest!, scenario: "raft-election" };
    page.setState({ manifest });
    expect(search.state.getState()).toMatchObject({ phase: "ready", choices: null });
    workers[0]!.send(found(1));
    expect(search.state.getState().found).toBeNull();
    search.prepare();
    expect(workers[1]!.requests[0]).toMatchObject({ type: "usual" });
  });
});
