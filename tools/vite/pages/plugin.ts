/**
 * Generates a real page for every entry of `list.ts`, with its preview image, plus `sitemap.xml` and `404.html`. Each
 * page is the app's `index.html` with that page's metadata and static text added.
 */
import { readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { runnerImport, type Plugin, type ResolvedConfig, type Rolldown } from "vite";
import type { SceneLesson } from "../../../src/sdk/teaching/scenes.ts";
import { pathOf } from "../../../src/ui/components/site-pages.ts";
import { notFoundDocument, pageDocument, previewPath, sitemap, type Site } from "./documents.ts";
import { listPages, type Sources } from "./list.ts";
import { previewSvg, rasterize } from "./preview-image.ts";
import { standaloneScript } from "../standalone-script.ts";

/** The URL at which `npm start` serves the site. */
const LOCAL_URL = "http://localhost:4173/";

/** Returns the site's URL with a trailing slash. @throws Error if the setting isn't a plain HTTP or HTTPS URL. */
export function parseSiteUrl(setting: string | undefined): string {
  if (!setting) return LOCAL_URL;
  if (!/^https?:\/\/[^?#]+$/.test(setting) || !URL.canParse(setting))
    throw new Error(
      `SITE_URL is “${setting}” but must be a URL such as https://example.github.io/netsplit/.`,
    );
  return new URL(setting).href.replace(/\/*$/, "/");
}

/** @param siteUrl The site's public URL. Only metadata, the sitemap, and the 404 page use it. */
export function staticPages(siteUrl: string | undefined): Plugin {
  let config: ResolvedConfig;
  let url: string;
  return {
    name: "netsplit:static-pages",
    apply: "build",
    configResolved(resolved) {
      config = resolved;
      url = parseSiteUrl(siteUrl);
    },
    generateBundle: {
      // Vite emits `index.html` in this same hook.
      order: "post",
      async handler(_, bundle) {
        const folder = join(config.root, "tools/vite/pages");
        const texts = new Map<string, SceneLesson>();
        for (const id of this.getModuleIds()) {
          if (!id.endsWith("/lesson.md")) continue;
          texts.set(basename(dirname(id)), this.getModuleInfo(id)!.meta["lesson"] as SceneLesson);
        }
        const { module: sources } = await runnerImport<Sources>(join(folder, "sources.ts"), {
          root: config.root,
          logLevel: "error",
        });
        const index = bundle["index.html"] as Rolldown.OutputAsset;
        const tokens = readFileSync(join(config.root, "src/ui/app/tokens.css"), "utf8");
        const site: Site = {
          url,
          pages: listPages(sources, texts),
          shell: String(index.source),
          styles: compact(tokens + readFileSync(join(folder, "static-page.css"), "utf8")),
          overviewStyles: compact(readFileSync(join(folder, "overview-page.css"), "utf8")),
          startScript: await standaloneScript(join(folder, "inline/start.ts")),
          notFoundScript: await standaloneScript(join(folder, "inline/not-found.ts")),
          shapes: sources.PICTURE_SHAPES.replaceAll(/<!--.*?-->|\n */g, ""),
        };
        const emit = (fileName: string, source: string | Uint8Array): void =>
          void this.emitFile({ type: "asset", fileName, source });
        for (const page of site.pages) {
          const html = pageDocument(page, site);
          if (page.address === "") index.source = html;
          else emit(`${pathOf(page.address)}index.html`, html);
        }
        emit("404.html", notFoundDocument(site));
        emit("sitemap.xml", sitemap(site));
        const cache = join(config.root, "node_modules/.cache/netsplit-previews");
        await Promise.all(
          site.pages.map(async (page) =>
            emit(previewPath(page), await rasterize(previewSvg(page, site.shapes, tokens), cache)),
          ),
        );
      },
    },
  };
}

/** Removes a stylesheet's comments and the spaces that it doesn't need. */
function compact(css: string): string {
  return css
    .replaceAll(/\/\*.*?\*\//gs, "")
    .replaceAll(/\s+/g, " ")
    .replaceAll(/ ?([{};]) ?|([:,]) /g, "$1$2");
}
