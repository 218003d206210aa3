import { describe, expect, test } from "vitest";
import { createPlayer } from "./player.ts";

function setUp(reducedMotion = false, lagging = false) {
  let draw: ((wall: number) => void) | null = null;
  const requests: number[] = [];
  let answer = (): void => undefined;
  const player = createPlayer({
    display: {
      request: (next) => {
        draw = next;
        return 1;
      },
      cancel: () => {
        draw = null;
      },
    },
    end: () => null,
    waits: () => false,
    onFrame: () => undefined,
    time: () => 0,
    speed: () => 2,
    reducedMotion: () => reducedMotion,
    lagging: () => lagging,
    advance: (to) => {
      requests.push(to);
      return new Promise((resolve) => {
        answer = resolve;
      });
    },
  });
  return {
    player,
    requests,
    at: (wall: number): void => draw?.(wall),
    answer: async (): Promise<void> => {
      answer();
      await new Promise((resolve) => setTimeout(resolve));
    },
    idle: (): boolean => draw === null,
  };
}

describe("the player", () => {
  test("turns wall time into simulated time at its speed", () => {
    const { player, requests, at } = setUp();
    player.start();
    at(1_000);
    at(1_016);
    expect(requests).toEqual([32_000]);
  });

  test("sends no request while a reply is pending", async () => {
    const { player, requests, at, answer } = setUp();
    player.start();
    at(0);
    at(16);
    at(32);
    expect(requests).toHaveLength(1);
    await answer();
    at(48);
    expect(requests).toHaveLength(2);
  });

  test("limits the step size when an animation frame is late", () => {
    const { player, requests, at } = setUp();
    player.start();
    at(0);
    at(60_000);
    expect(requests).toEqual([100_000]);
  });

  test("takes fewer and longer steps on a slow device, without losing time", async () => {
    const { player, requests, at, answer } = setUp(false, true);
    player.start();
    for (const wall of [0, 35, 70, 105, 170]) {
      at(wall);
      await answer();
    }
    expect(requests).toEqual([140_000, 200_000]);
  });

  test("schedules nothing after it is stopped", () => {
    const { player, idle } = setUp();
    player.start();
    player.stop();
    expect(idle()).toBe(true);
  });

  test("advances in discrete steps with reduced motion", () => {
    const { player, requests, at } = setUp(true);
    player.start();
    at(0);
    at(100);
    at(240);
    expect(requests).toEqual([]);
    at(260);
    expect(requests).toEqual([500_000]);
  });
});
