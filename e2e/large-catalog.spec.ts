/**
 * Builds the site with as many fake lessons as the full curriculum has, to check that the home page's lesson map stays
 * readable and navigable.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test as base } from "@playwright/test";
import { build, preview, type Plugin } from "vite";
import { axeViolations } from "./pages/scan.ts";

const COUNT = 70;

/** A Vite plugin that replaces the real lesson metadata with the fake catalog. */
function seventyLessons(): Plugin {
  return {
    name: "seventy-lessons",
    enforce: "pre",
    transform: {
      filter: { id: /\/src\/lessons\/catalog\/lessons\.ts$/ },
      handler(code) {
        const changed = code.replace("Object.values(found)", "seventy()");
        if (changed === code) throw new Error("The catalog has changed. Update this test.");
        return `import { seventy } from "../../ui/features/home/testing/large-catalog.ts";\n${changed}`;
      },
    },
  };
}

const test = base.extend<object, { site: string }>({
  site: [
    // oxlint-disable-next-line no-empty-pattern
    async ({}, provide) => {
      const outDir = mkdtempSync(join(tmpdir(), "netsplit-seventy-"));
      const configFile = "vite.config.ts";
      await build({
        configFile,
        logLevel: "error",
        build: { outDir, emptyOutDir: true },
        plugins: [seventyLessons()],
      });
      const server = await preview({
        configFile,
        logLevel: "error",
        build: { outDir },
        preview: { port: 0, host: "127.0.0.1" },
      });
      await provide(server.resolvedUrls!.local[0]!);
      await server.close();
      rmSync(outDir, { recursive: true });
    },
    { scope: "worker", timeout: 240_000 },
  ],
});

test("with 70 lessons, nothing overlaps, no title is cut off, and the arrow keys reach every lesson", async ({
  page,
  site,
}) => {
  await page.goto(`${site}#/`);
  await page.getByRole("radio", { name: "Map" }).check();
  const lessons = page.locator("[data-lesson]");
  await expect(lessons).toHaveCount(COUNT);

  const boxes = await lessons.evaluateAll((all) =>
    all.map((one) => {
      const { left, top, right, bottom } = one.getBoundingClientRect();
      const title = one.querySelector("span")!;
      return { left, top, right, bottom, cut: title.scrollHeight - title.clientHeight };
    }),
  );
  for (const [i, a] of boxes.entries()) {
    expect(a.cut).toBeLessThanOrEqual(1);
    for (const b of boxes.slice(i + 1))
      expect(a.right <= b.left || b.right <= a.left || a.bottom <= b.top || b.bottom <= a.top).toBe(
        true,
      );
  }

  // Find every lesson on the map that the four arrow keys can reach, using a breadth-first search.
  const reached = await page.evaluate(() => {
    const at = () => (document.activeElement as HTMLElement).dataset["lesson"]!;
    const go = (id: string) =>
      document.querySelector<HTMLElement>(`[data-lesson="${id}"]`)!.focus();
    document.querySelector<HTMLElement>('[data-lesson][tabindex="0"]')!.focus();
    const found = new Set([at()]);
    for (const id of found)
      for (const key of ["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown"]) {
        go(id);
        document.activeElement!.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
        found.add(at());
      }
    return found.size;
  });
  expect(reached).toBe(COUNT);
  // The focused lesson is scrolled into view.
  await expect(page.locator("[data-lesson]:focus")).toBeInViewport();

  expect(await axeViolations(page)).toEqual([]);
  const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  expect(wide).toBeLessThanOrEqual(0);
});
