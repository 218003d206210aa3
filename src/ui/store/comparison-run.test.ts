import { expect, test } from "vitest";
import type { Frame } from "../../worker/messages/frame.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import type { Numbered, Reply, Request } from "../../worker/messages/index.ts";
import { ComparisonRun } from "./comparison-run.ts";
import type { WorkerLike } from "./port.ts";

/** A fake worker that moves to any requested time. It doesn't reply to `open` until the test calls `letOpen`. */
function slowToOpen() {
  let time = 0;
  let open: (() => void) | null = null;
  const frame = (): Frame =>
    ({ time, nodes: [], packets: [], landed: [], whole: true, counters: {} }) as unknown as Frame;
  const worker: WorkerLike = {
    onmessage: null,
    onerror: null,
    onmessageerror: null,
    terminate: () => undefined,
    postMessage(message) {
      const request = message as Numbered<Request>;
      const answer = (reply: Reply): void =>
        worker.onmessage?.({ data: { ...reply, request: request.request } } as MessageEvent);
      if (request.type === "open") {
        open = () => {
          time = request.at ?? 0;
          answer({
            type: "opened",
            start: "",
            manifest: {} as Manifest,
            frame: frame(),
            script: request.script,
            seed: 1,
            until: null,
            notice: null,
          });
        };
      } else if (request.type === "seek" || request.type === "advance") {
        time = request.to;
        queueMicrotask(() => answer({ type: "frame", frame: frame(), notice: null }));
      }
    },
  };
  return { worker, letOpen: () => open?.() };
}

test("catches up with a playhead that moved while the script was opening", async () => {
  const { worker, letOpen } = slowToOpen();
  const comparisonRun = new ComparisonRun(
    worker,
    () => 0,
    (why) => expect.unreachable(why),
  );
  const opened = comparisonRun.open("scenario cap\n", {}, 3_000_000);
  void comparisonRun.follow(9_000_000);
  letOpen();
  expect(await opened).toBeNull();
  expect(comparisonRun.live.getState().time).toBe(9_000_000);
});

test("opens at the playhead, without showing the run's beginning first", async () => {
  const { worker, letOpen } = slowToOpen();
  const comparisonRun = new ComparisonRun(
    worker,
    () => 0,
    (why) => expect.unreachable(why),
  );
  const times = new Set<number>();
  comparisonRun.live.subscribe(({ time }) => times.add(time));
  const opened = comparisonRun.open("scenario cap\n", {}, 3_000_000);
  letOpen();
  await opened;
  expect([...times]).toEqual([3_000_000]);
});
