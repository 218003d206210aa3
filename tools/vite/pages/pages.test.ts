import { createHash } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import sharp from "sharp";
import { expect, test } from "vitest";
import { readLessonFile } from "../lessons.ts";
import { notFoundDocument, pageDocument, previewPath, sitemap, type Site } from "./documents.ts";
import { listPages } from "./list.ts";
import { parseSiteUrl } from "./plugin.ts";
import { previewSvg, rasterize } from "./preview-image.ts";
import * as sources from "./sources.ts";

const TOKENS = readFileSync("src/ui/app/tokens.css", "utf8");
const gossip = readLessonFile("src/lessons/gossip/lesson.md");
const site: Site = {
  url: "https://example.org/course/",
  pages: listPages(sources, new Map([["gossip", gossip]])),
  shell: `<head><meta http-equiv="Content-Security-Policy" content="script-src 'self'"><title>Netsplit</title>
<script type="module" src="./assets/app.js"></script><link rel="stylesheet" href="./assets/app.css"></head><body></body>`,
  styles: "",
  overviewStyles: "",
  startScript: "start()",
  notFoundScript: "suggest()",
  shapes: sources.PICTURE_SHAPES,
};
const pageAt = (address: string) => site.pages.find((page) => page.address === address)!;

test("every page has its own title, description, and preview image", () => {
  for (const values of [
    site.pages.map(({ title }) => title),
    site.pages.map(({ description }) => description),
    site.pages.map(previewPath),
  ])
    expect(new Set(values).size).toBe(site.pages.length);
});

test("a lesson's page has its text, and links its terms to the glossary", () => {
  const html = pageDocument(pageAt("gossip"), site);
  expect(html).toContain(gossip.scenes.at(-1)!.title);
  const terms = [...html.matchAll(/href="\.\.\/glossary\/#(.*?)"/g)];
  expect(terms).not.toEqual([]);
  for (const [, id] of terms) expect(pageAt("glossary").body).toContain(`id="${id}"`);
});

test("only the metadata uses the site's URL, and every other URL is relative to the page", () => {
  const html = pageDocument(pageAt("sandbox?challenge=payments"), site);
  expect(html).toContain('rel="canonical" href="https://example.org/course/sandbox/payments/"');
  expect(html).toContain('content="https://example.org/course/previews/sandbox/payments.png"');
  expect(html).toContain('src="../../assets/app.js"');
  expect(html).toContain('href="../../glossary/"');
  expect(html.split("<body>")[1]).not.toContain("example.org");
  expect(sitemap(site)).toContain("<loc>https://example.org/course/sandbox/payments/</loc>");
  expect(notFoundDocument(site)).not.toMatch(/(href|src)="[./#]/);
});

test("the policy allows the inline script, and text can't become markup", () => {
  const html = pageDocument({ ...pageAt(""), title: '"><b>$&', description: '"><b>' }, site);
  expect(html).toContain(`'sha256-${createHash("sha256").update("start()").digest("base64")}'`);
  expect(html).toContain("<title>&quot;&gt;&lt;b&gt;$&amp; – Netsplit</title>");
  expect(html).not.toContain("<b>");
});

test("the site's URL gets a trailing slash, and an invalid one is rejected", () => {
  expect(parseSiteUrl("https://Me.github.io/netsplit")).toBe("https://me.github.io/netsplit/");
  for (const setting of ["/netsplit/", "me.github.io", "https://me.github.io/#/"])
    expect(() => parseSiteUrl(setting)).toThrow(/^SITE_URL is/);
});

test("no lesson's preview needs a font or a color that the rasterizer lacks", () => {
  for (const { id, title, chapter } of sources.lessons) {
    const page = { title, label: chapter, picture: sources.pictureOf(id)! };
    expect(previewSvg(page, site.shapes, TOKENS), id).not.toMatch(/<text|var\(|color-mix/);
  }
});

test("a preview is a 1200 by 630 PNG that shows its title", async () => {
  const cache = mkdtempSync(join(tmpdir(), "netsplit-previews-"));
  const [first, second] = await Promise.all(
    ["One", "Two"].map((title) =>
      rasterize(previewSvg({ ...pageAt("gossip"), title }, site.shapes, TOKENS), cache),
    ),
  );
  rmSync(cache, { recursive: true });
  expect(await sharp(first).metadata()).toMatchObject({ format: "png", width: 1200, height: 630 });
  expect(first!.equals(second!)).toBe(false);
});
