import { expect } from "@playwright/test";
import type { SceneLesson } from "../../src/sdk/teaching/scenes.ts";
import { splitIntoSegments } from "../../src/sdk/teaching/stops.ts";
import { findIllustrationProblems } from "../pages/illustrations.ts";
import type { Reader } from "../pages/reader.ts";

/** The moments at which a picture is measured, as fractions of a beat's simulated time. */
const MOMENTS = [0.25, 0.5, 0.75];

/** Measures the pictures at a time in simulated µs. A second run can take a moment to catch up. */
async function expectLegibleAt({ page }: Reader, time: number, where: string): Promise<void> {
  await page.evaluate(async (to) => {
    await window.netsplit.seek(to);
    await new Promise(requestAnimationFrame);
  }, time);
  if ((await findIllustrationProblems(page)).length === 0) return;
  await expect
    .soft(async () => expect(await findIllustrationProblems(page)).toEqual([]), where)
    .toPass({ timeout: 5_000, intervals: [250, 1_000] });
}

/** Checks that nothing overlaps in the middle of any beat of the open lesson. It ends on the opening card. */
export async function checkMotion(
  reader: Reader,
  lesson: string,
  track: SceneLesson,
  where: string,
): Promise<void> {
  for (const [s, scene] of track.scenes.entries()) {
    let beats = 0;
    for (const { opens, parts } of splitIntoSegments(scene)) {
      let start = opens;
      for (const { caption, skipped } of parts.filter((part) => part.type === "beat")) {
        const beat = `${s + 1}.${++beats}`;
        if (skipped) continue;
        await reader.goTo(lesson, beat);
        const { time: end } = await reader.waitForBeat(caption);
        for (const moment of end > start ? MOMENTS : []) {
          const time = Math.round(start + moment * (end - start));
          await expectLegibleAt(reader, time, `${100 * moment}% into beat ${beat} ${where}`);
        }
        start = end;
      }
    }
  }
  await reader.goTo(lesson, "start");
  await reader.waitForBeat(track.opening.caption);
}
