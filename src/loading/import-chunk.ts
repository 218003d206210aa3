/**
 * Runs every `import()` of a build, in the page and in the workers. It replaces Vite's preload helper (see
 * `tools/vite/chunks.ts`).
 *
 * A browser may remember a failed import until the page is reloaded, and then everything that depends on the lost file
 * fails too. So this helper first downloads all of the chunk's files with `fetch`, which can be repeated, and imports
 * the chunk only when they're in the cache. That also fetches them in parallel instead of level by level.
 */
import { download, DownloadError } from "./download.ts";

/** The URLs of the files that are already in use. */
const loaded = new Set<string>();
const styleSheets = new Map<string, Promise<void>>();

/**
 * @param run Performs the native import. Its source names the chunk, so the build doesn't list that name twice.
 * @param files The chunk's static imports and their style sheets, relative to `base`.
 * @throws DownloadError if a file is lost. The call can then be repeated.
 */
export async function importChunk<T>(
  run: () => Promise<T>,
  files: readonly string[] | undefined,
  base: string,
): Promise<T> {
  const chunk = /import\(["`](\.\/[^"`]+)/.exec(String(run))?.slice(1) ?? [];
  const urls = [...chunk, ...(files ?? [])].map((file) => new URL(file, base).href);
  const missing = urls.filter((url) => !loaded.has(url));
  await download(missing);
  const sheets = missing.filter((url) => url.endsWith(".css")).map(addStyleSheet);
  const [module] = await Promise.all([run(), ...sheets]);
  for (const url of missing) loaded.add(url);
  return module;
}

function addStyleSheet(href: string): Promise<void> {
  const added =
    styleSheets.get(href) ??
    new Promise<void>((resolve, reject) => {
      const link = Object.assign(document.createElement("link"), {
        rel: "stylesheet",
        crossOrigin: "",
        href,
      });
      link.addEventListener("load", () => resolve());
      link.addEventListener("error", () => {
        link.remove();
        styleSheets.delete(href);
        reject(new DownloadError([href]));
      });
      document.head.append(link);
    });
  styleSheets.set(href, added);
  return added;
}
