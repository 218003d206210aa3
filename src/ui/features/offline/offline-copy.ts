/** Fills the offline cache: with what the user has opened, with what they'll need next, or with everything. */
import { download, keepTrying, readFile } from "../../../loading/download.ts";
import type { FetchedFiles } from "../../../loading/fetched-files.ts";
import { OfflineCache, START_PAGE } from "../../../loading/offline-cache.ts";
import {
  indexesOf,
  neverChanges,
  SITE_FILES,
  withImports,
  type SiteFiles,
} from "../../../loading/site-files.ts";
import { siteUrl } from "../../components/address.ts";

/** Whether the browser can run the site offline. It can't on an insecure connection or in some private windows. */
export const CAN_WORK_OFFLINE =
  import.meta.env.PROD && "serviceWorker" in navigator && "caches" in window;

export const offlineCache = new OfflineCache(siteUrl(""));

let release: Promise<SiteFiles> | undefined;

/** Returns the list of the site's files. Without a connection, it's the saved list. */
export function siteFiles(): Promise<SiteFiles> {
  return (release ??= keepTrying(() =>
    offlineCache.latestRelease().catch(async (error: unknown) => {
      const saved = CAN_WORK_OFFLINE && (await offlineCache.release());
      if (!saved) throw error;
      return saved;
    }),
  ));
}

/** The paths that this visit has found in the offline cache or added to it. */
const kept = new Set<string>();

/** Saves the files that aren't saved yet. Without an offline cache, they still go into the browser's HTTP cache. */
export async function keep(paths: readonly string[]): Promise<void> {
  if (!CAN_WORK_OFFLINE) return download(paths.map((path) => offlineCache.root + path));
  // This runs after every fetch, so listing the whole cache here would make downloading the site take quadratic time.
  const unchecked = [...new Set(paths)].filter((path) => !kept.has(path));
  const copies = await Promise.all(unchecked.map((path) => offlineCache.get(path)));
  await offlineCache.save(unchecked.filter((_, i) => !copies[i]));
  for (const path of unchecked) kept.add(path);
}

/** Saves what this visit has fetched so far, and goes on saving whatever it fetches later. */
export async function keepFetchedFiles(fetched: FetchedFiles): Promise<void> {
  await keepStartPage();
  // One attempt is enough, because a file that is lost didn't reach the page either.
  await followFetched(fetched, (paths) => keep(paths.filter(neverChanges)).catch(() => undefined));
}

/** Downloads the list of the site's files, and from then on saves everything that a fetched file can't run without. */
export async function keepImports(fetched: FetchedFiles): Promise<void> {
  const site = await siteFiles();
  if (!(await offlineCache.release())) await offlineCache.put(SITE_FILES, Response.json(site));
  await followFetched(fetched, (paths) => {
    const needed = withImports(site, indexesOf(site, new Set(paths)));
    // A file that is lost may never arrive, so only the first attempt is awaited.
    return new Promise((resolve) => {
      keepTrying(() => keep(needed), resolve).then(resolve, () => resolve());
    });
  });
}

/** Calls `handle` with the paths of the files that have been fetched, and again with each batch of new ones. */
function followFetched(
  fetched: FetchedFiles,
  handle: (paths: readonly string[]) => Promise<void>,
): Promise<void> {
  let handled = 0;
  const next = (): Promise<void> => {
    const urls = [...fetched.urls].slice(handled);
    handled += urls.length;
    return handle(urls.flatMap((url) => offlineCache.pathOf(url) ?? []));
  };
  fetched.subscribe(() => void next());
  return next();
}

/** Any of the site's pages can start the app, so the one that is already in the HTTP cache saves a download. */
async function keepStartPage(): Promise<void> {
  if (await offlineCache.get(START_PAGE)) return;
  const [navigation] = performance.getEntriesByType("navigation");
  const html = await keepTrying(() => readFile(navigation?.name ?? offlineCache.root));
  const atRoot = new TextDecoder().decode(html).replaceAll(/="(\.\.\/)+/g, '="./');
  await offlineCache.put(
    START_PAGE,
    new Response(atRoot, { headers: { "content-type": "text/html" } }),
  );
}
