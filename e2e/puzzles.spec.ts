/** Tests the puzzles that are solved inside a beat's picture. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test, type Locator } from "@playwright/test";
import { thinned } from "../tools/vite/test-tiers.ts";
import { centerOf, dragWithMouse, swipe } from "./pages/drag.ts";
import { expectLegibleCloseUps, SCREENS } from "./pages/legibility.ts";
import { SOLUTIONS, type Move } from "./puzzle-solutions.ts";

const DRAWINGS = "src/ui/illustrations";

async function play(picture: Locator, move: Move): Promise<void> {
  if (typeof move === "string") return picture.getByRole("button", { name: move }).tap();
  const [name, value] = move;
  const handle = picture.getByRole("slider", { name });
  await handle.press("Home");
  // The right arrow raises the value, unless the track runs to the left.
  await handle.press("ArrowRight");
  const key = (await handle.getAttribute("aria-valuenow")) === "0" ? "ArrowLeft" : "ArrowRight";
  await handle.press("Home");
  let left = Number(await handle.getAttribute("aria-valuemax"));
  while (left-- > 0 && (await handle.getAttribute("aria-valuetext")) !== value)
    await handle.press(key);
  await expect(handle).toHaveAttribute("aria-valuetext", value);
}

test("every drawing with a puzzle has a tested solution", () => {
  const puzzles = readdirSync(DRAWINGS, { recursive: true, encoding: "utf8" })
    .filter(
      (file) =>
        file.endsWith(".tsx") &&
        readFileSync(`${DRAWINGS}/${file}`, "utf8").includes("kit/Cheer.tsx"),
    )
    .map((file) => file.replaceAll("\\", "/").replace(".tsx", ""));
  expect(Object.keys(SOLUTIONS).toSorted()).toEqual(puzzles.toSorted());
});

test.describe("on a phone", () => {
  test.use({ viewport: SCREENS.phone, hasTouch: true });

  for (const [drawing, [beat, ...moves]] of thinned(Object.entries(SOLUTIONS)))
    test(`${drawing} starts unsolved, and stays legible until it's solved`, async ({ page }) => {
      const picture = page.locator("#stage [data-illustration]");
      const puzzle = picture.locator("[data-puzzle]");
      await page.emulateMedia({ reducedMotion: "reduce" });
      await page.goto(`./#/${drawing.split("/")[0]}?scene=${beat}`);
      await expect(puzzle).toHaveAttribute("data-puzzle", "unsolved");
      await expect(page.getByText("Solve the puzzle to earn a star.")).toBeAttached();
      const explanation = page.getByRole("heading", { name: "Why that works" });
      const offers = await page.getByRole("button", { name: "Show the explanation" }).count();
      await expect(explanation).toHaveCount(0);
      // If an exercise follows the puzzle, it's announced only once the puzzle is solved.
      const preview = page.getByText("Up next: an exercise");
      await expect(preview).toBeHidden();
      for (const move of moves) {
        await play(picture, move);
        await expectLegibleCloseUps(page, `after ${String(move)}`);
      }
      await expect(puzzle).toHaveAttribute("data-puzzle", "solved");
      await expect(page.getByRole("banner")).toContainText(/1\/\d+ stars/);
      await expect(explanation).toHaveCount(offers);
      await expect(preview.filter({ visible: false })).toHaveCount(0);
      await page.setViewportSize(SCREENS.laptop);
      await expectLegibleCloseUps(page, "solved on a laptop");
    });

  test("a puzzle that starts over doesn't say that its unsolved picture works", async ({
    page,
  }) => {
    const [beat, ...moves] = SOLUTIONS["circuit-breaker/layers"]!;
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.goto(`./#/circuit-breaker?scene=${beat}`);
    await expect(page.getByRole("button", { name: "Exercise", exact: true })).toBeVisible();
    for (const move of moves) await play(page.locator("#stage [data-illustration]"), move);
    await expect(page.getByRole("heading", { name: "Why that works" })).toBeVisible();
    await page.reload();
    await expect(page.locator("[data-puzzle]")).toHaveAttribute("data-puzzle", "unsolved");
    await expect(page.getByRole("heading", { name: "The solution" })).toBeVisible();
  });
});

test("a puzzle keeps the focus between moves, and keeps its solution after a resize", async ({
  page,
}) => {
  const picture = page.locator("#stage [data-illustration]");
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./#/peer-to-peer?scene=9.8");
  const moves = ["peer 32", "peer 42", "peer 48", "Next file", "peer 32", "peer 38", "peer 48"];
  for (const name of moves) {
    await picture.getByRole("button", { name }).press("Space");
    await expect(picture.locator(":focus")).toHaveCount(1);
  }
  await expect(page.getByRole("alert").filter({ hasText: "Solved!" })).toBeAttached();
  await expect(page.getByRole("button", { name: "Replay slowly" })).toBeDisabled();

  await page.setViewportSize(SCREENS.phone);
  await expect(picture).toHaveAttribute("viewBox", "0 0 370 330");
  await expect(picture).toContainText(/Found\s*in\s*3\s*hops/);
});

test("leaving a puzzle right after solving it still earns its star", async ({ page }) => {
  const [beat, ...moves] = SOLUTIONS["two-generals/tcp"]!;
  const picture = page.locator("#stage [data-illustration]");
  await page.emulateMedia({ reducedMotion: "reduce" });
  // The celebration waits half a second, so this keeps it from ever starting.
  await page.addInitScript(() => {
    const setTimeout = window.setTimeout.bind(window);
    Object.assign(window, {
      setTimeout: (act: () => void, ms = 0) => (ms === 500 ? 0 : setTimeout(act, ms)),
    });
  });
  await page.goto(`./#/two-generals?scene=${beat}`);
  for (const name of moves) await picture.getByRole("button", { name: String(name) }).click();
  await expect(picture.locator("[data-puzzle]")).toHaveAttribute("data-puzzle", "solved");
  await expect(page.getByRole("banner")).toContainText(/0\/\d+ stars/);
  await page.getByRole("button", { name: "Back", exact: true }).click();
  await expect(page.getByRole("banner")).toContainText(/1\/\d+ stars/);
});

test("a stuck learner can read a puzzle's explanation, which doesn't earn its star", async ({
  page,
}) => {
  const explanation = page.getByRole("heading", { name: "The solution" });
  await page.goto("./#/api-gateway?scene=5.4");
  await page.getByRole("button", { name: "Show the explanation" }).click();
  await expect(explanation).toBeInViewport();
  await expect(page.getByRole("banner")).toContainText(/0\/\d+ stars/);
  await page.getByRole("button", { name: "Hide the explanation" }).press("Enter");
  await expect(explanation).toHaveCount(0);
});

test.describe("a drag in a puzzle", () => {
  test.use({ hasTouch: true, contextOptions: { reducedMotion: "reduce" } });

  test("earns the star only if it ends on the solution", async ({ page }) => {
    const picture = page.locator("#stage [data-illustration]");
    const puzzle = picture.locator("[data-puzzle]");
    const handle = picture.getByRole("slider", { name: "Dishes between checkpoints" });
    const thumb = () => centerOf(handle.locator("circle").first());
    await page.clock.install();
    await page.goto("./#/agents?scene=4.2");
    await handle.press("Home");
    const start = await thumb();
    await handle.press("End");
    const end = await thumb();

    await dragWithMouse(page, end, start);
    for (
      let { x } = start;
      x < end.x && (await puzzle.getAttribute("data-puzzle")) !== "solved";
      x += 8
    )
      await page.mouse.move(x, start.y);
    await expect(puzzle).toHaveAttribute("data-puzzle", "solved");
    await page.clock.runFor(2_000);
    await expect(page.getByRole("banner")).toContainText(/0\/\d+ stars/);
    await page.mouse.up();
    await expect(page.getByRole("banner")).toContainText(/1\/\d+ stars/);
  });

  test("makes its move, unless Escape cancels it", async ({ page }) => {
    const picture = page.locator("#stage [data-illustration]");
    await page.goto("./#/crdt?scene=3.5");
    const copy = await centerOf(picture.getByRole("button", { name: "Merge A’s copy" }));
    const replica = await centerOf(picture.getByText(/Replica\s*C/));
    await dragWithMouse(page, copy, replica);
    await page.keyboard.press("Escape");
    await page.mouse.up();
    await expect(picture).toContainText(/0\s*likes/);
    await dragWithMouse(page, copy, replica);
    await page.mouse.up();
    await expect(picture).toContainText(/2\s*likes/);
  });

  test("works with a finger, and doesn't swallow the next click", async ({ page }) => {
    const picture = page.locator("#stage [data-illustration]");
    const trail = (name: string) => picture.getByRole("button", { name: `event for ${name}` });
    await page.goto("./#/lamport-clocks?scene=5.3");
    await swipe(page, await centerOf(trail("Quinn")), await centerOf(trail("Rosa")));
    await expect(picture).toContainText(/Moves\s*left:\s*3/);
    await trail("Quinn").click();
    await expect(picture.getByRole("button", { name: "Send it to Paula" })).toBeVisible();
  });
});
