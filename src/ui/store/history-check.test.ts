import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import type {
  CheckerReply,
  CheckerRequest,
  ParsedHistoryInfo,
} from "../../worker/messages/checking.ts";
import { HistoryCheck } from "./history-check.ts";
import type { WorkerLike } from "./port.ts";

const UNDERSTOOD: ParsedHistoryInfo = {
  format: "Jepsen log",
  operations: 3,
  processes: 2,
  model: "register",
  note: "Taken as a register.",
  models: [],
  questions: ["linearizable"],
};

describe("checking a history", () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  function setUp() {
    const requests: CheckerRequest[] = [];
    const workers: WorkerLike[] = [];
    let ended = 0;
    const check = new HistoryCheck(() => {
      const worker: WorkerLike = {
        onmessage: null,
        onerror: null,
        onmessageerror: null,
        postMessage: (message) => void requests.push(message as CheckerRequest),
        terminate: () => void (ended += 1),
      };
      workers.push(worker);
      return worker;
    });
    const emit = (reply: CheckerReply): void =>
      workers.at(-1)?.onmessage?.({ data: reply } as MessageEvent);
    return { check, requests, emit, now: () => check.state.getState(), ended: () => ended };
  }

  test("parses the text once, after the user stops typing", () => {
    const { check, requests, emit, now } = setUp();
    check.write("a");
    check.write("ab");
    vi.advanceTimersByTime(250);
    expect(requests).toEqual([{ type: "read", text: "ab", parseOptions: {} }]);
    emit({ type: "read", ...UNDERSTOOD });
    expect(now()).toMatchObject({ busy: null, parsed: { format: "Jepsen log" } });
  });

  test("keeps a rejected text and reports the reason", () => {
    const { check, emit, now } = setUp();
    check.write("dear diary");
    vi.advanceTimersByTime(250);
    emit({ type: "refused", line: 1, sentence: "this is no history" });
    expect(now()).toMatchObject({
      text: "dear diary",
      busy: null,
      rejection: { line: 1, sentence: "this is no history" },
    });
  });

  test("terminates the worker on stop, and uses a new one for the next check", () => {
    const { check, requests, emit, now, ended } = setUp();
    check.write("a");
    vi.advanceTimersByTime(250);
    emit({ type: "read", ...UNDERSTOOD });
    check.check();
    emit({ type: "progress", placed: 1, of: 3 });
    expect(now()).toMatchObject({ busy: "checking", progress: { placed: 1, of: 3 } });
    const before = ended();
    check.stop();
    expect(ended()).toBe(before + 1);
    expect(now()).toMatchObject({ busy: null, stopped: true, result: null });
    check.check();
    expect(requests.at(-1)).toMatchObject({ type: "check", text: "a" });
  });

  test("rejects a file that is too large and keeps the current text", async () => {
    const { check, now } = setUp();
    check.write("mine");
    const file = { name: "huge.log", size: 60_000_000 } as File;
    await check.open(file);
    expect(now().text).toBe("mine");
    expect(now().rejection?.sentence).toBe(
      "huge.log is 60 MB, which is over the 50 MB limit for histories.",
    );
  });
});
