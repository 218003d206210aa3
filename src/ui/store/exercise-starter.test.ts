import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { ExerciseStarter } from "./exercise-starter.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const TEXT = { title: "Crash one.", watch: null };

function armed(...solution: readonly string[]) {
  const play = vi.fn<() => void>();
  const starter = new ExerciseStarter(play);
  starter.arm({ ...TEXT, solution, pace: null }, 1_000_000);
  return { play, starter };
}

test("a run that needs a move right away waits for it, and then starts", () => {
  const { play, starter } = armed("at 1s crash n1");
  vi.advanceTimersByTime(60_000);
  expect(play).not.toHaveBeenCalled();
  starter.moved(1);
  vi.advanceTimersByTime(1_000);
  expect(play).toHaveBeenCalledOnce();
});

test("a jump along the timeline ends the countdown until the next move", () => {
  const [play, onCountdown] = [vi.fn<() => void>(), vi.fn<(isRunning: boolean) => void>()];
  const starter = new ExerciseStarter(play, onCountdown);
  const task = { ...TEXT, solution: ["at 1s crash n1", "at 2s crash n2"], pace: null };
  starter.arm(task, 1_000_000);
  starter.moved(1);
  expect(onCountdown).toHaveBeenLastCalledWith(true);
  starter.waitForMove(task);
  expect(onCountdown).toHaveBeenLastCalledWith(false);
  vi.advanceTimersByTime(60_000);
  expect(play).not.toHaveBeenCalled();
  starter.moved(2);
  expect(onCountdown).toHaveBeenLastCalledWith(true);
});

test("a run whose move comes later starts without one", () => {
  const { play } = armed("at 3s crash n1");
  vi.advanceTimersByTime(5_000);
  expect(play).toHaveBeenCalledOnce();
});

test("a long task gets more time for reading, but only the first time", () => {
  const { play, starter } = armed();
  const task = { ...TEXT, watch: "word ".repeat(30), solution: ["at 3s crash n1"], pace: null };
  starter.arm(task, 0);
  vi.advanceTimersByTime(11_000);
  expect(play).not.toHaveBeenCalled();
  vi.advanceTimersByTime(2_000);
  expect(play).toHaveBeenCalledOnce();
  starter.arm(task, 0);
  vi.advanceTimersByTime(4_000);
  expect(play).toHaveBeenCalledTimes(2);
});

test("a solution with several moves leaves time between them", () => {
  const { play, starter } = armed("at 1s crash n1", "at 1s crash n2", "at 1.1s crash n3");
  starter.moved(1);
  vi.advanceTimersByTime(3_000);
  starter.moved(2);
  vi.advanceTimersByTime(3_000);
  expect(play).not.toHaveBeenCalled();
  starter.cancel();
  vi.advanceTimersByTime(60_000);
  expect(play).not.toHaveBeenCalled();
});

test.each([
  ["the last move", "at 1s crash n2", 2],
  ["a move that the next one has to wait for", "at 2s restart n1", 1],
])("the run starts promptly after %s", (_, second, count) => {
  const { play, starter } = armed("at 1s crash n1", second);
  starter.moved(count);
  vi.advanceTimersByTime(1_000);
  expect(play).toHaveBeenCalledOnce();
});

test("a turn-based run answers the first move immediately", () => {
  const { play, starter } = armed();
  starter.arm(
    { ...TEXT, solution: ["at 1s deliver m1", "at 1.001s deliver m2"], pace: 0.001 },
    1_000_000,
  );
  starter.moved(1);
  vi.advanceTimersByTime(1);
  expect(play).toHaveBeenCalledOnce();
});
