/**
 * Measures how often an illustration is redrawn while a beat plays, at full speed and on a CPU that is four times slower.
 * The baseline is the rate of the panels, which is 5 per second, or 1 on a device that can't keep up.
 */
import { openBuilt } from "./browser.ts";
import { report } from "./report.ts";

/** The last beat is a toy, which has two runs with heavy traffic and plays by itself. A still moment lowers the rate. */
const BEATS = [
  "two-generals?scene=1.1",
  "quorum?scene=3.2",
  "scatter-gather?scene=1.1",
  "microservices?scene=4.3",
];
/** The longest that each beat is watched, in wall ms. */
const DURATION = 5_000;

const measured = await openBuilt("pictures");
const { address, page, session } = measured;
for (const rate of [1, 4])
  for (const beat of BEATS) {
    await page.goto("about:blank");
    await page.goto(`${address}#/${beat}`);
    await page.locator("#stage [data-illustration]").first().waitFor();
    await session.send("Emulation.setCPUThrottlingRate", { rate });
    if (beat !== BEATS.at(-1)) await page.getByRole("button", { name: /^Replay/ }).click();
    await page.waitForFunction(() => window.netsplit.state().playing);
    const { redraws, frames } = await page.evaluate(countRedraws, DURATION);
    report(`${beat}, CPU ${rate}× slower: picture`, redraws, "redraws/s");
    report(`${beat}, CPU ${rate}× slower: page`, frames, "frames/s");
    await session.send("Emulation.setCPUThrottlingRate", { rate: 1 });
  }
await measured.close();

/** Runs in the page. Returns its frames per wall second, and how many of them have a changed picture. */
async function countRedraws(duration: number) {
  let [redraws, frames, hasChanged] = [0, 0, false];
  const changes = { subtree: true, childList: true, attributes: true, characterData: true };
  new MutationObserver(() => (hasChanged = true)).observe(
    document.querySelector("#stage [data-illustration]")!,
    changes,
  );
  const start = performance.now();
  while (performance.now() - start < duration && window.netsplit.state().playing) {
    await new Promise(requestAnimationFrame);
    frames++;
    redraws += Number(hasChanged);
    hasChanged = false;
  }
  const seconds = (performance.now() - start) / 1_000;
  return { redraws: redraws / seconds, frames: frames / seconds };
}
