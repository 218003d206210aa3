/** Drags with a mouse or a finger. */
import type { Locator, Page } from "@playwright/test";
import type { Point } from "./lab.ts";

const STEPS = 6;

export async function centerOf(part: Locator): Promise<Point> {
  await part.waitFor();
  const { x, y, width, height } = (await part.boundingBox())!;
  return { x: x + width / 2, y: y + height / 2 };
}

/** Presses the mouse button and moves. The caller releases it. */
export async function dragWithMouse({ mouse }: Page, from: Point, to: Point): Promise<void> {
  await mouse.move(from.x, from.y);
  await mouse.down();
  await mouse.move(to.x, to.y, { steps: STEPS });
}

/** Touches the screen, moves, and lifts the finger. */
export async function swipe(page: Page, from: Point, to: Point): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const touch = (type: "touchStart" | "touchMove" | "touchEnd", touchPoints: Point[]) =>
    session.send("Input.dispatchTouchEvent", { type, touchPoints });
  await touch("touchStart", [from]);
  for (let i = 1; i <= STEPS; i++)
    await touch("touchMove", [
      { x: from.x + ((to.x - from.x) * i) / STEPS, y: from.y + ((to.y - from.y) * i) / STEPS },
    ]);
  await touch("touchEnd", []);
  await session.detach();
}
