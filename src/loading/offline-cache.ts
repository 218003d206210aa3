/** The site's offline copy in the browser's Cache Storage. Both the page and the service worker use it. */
import { DownloadError } from "./download.ts";
import { neverChanges, SITE_FILES, type SiteFiles } from "./site-files.ts";

/** The page that can start the app at any address. */
export const START_PAGE = "index.html";
/** The name of an empty entry that records that the user asked for everything. */
const EVERYTHING = "wants-everything";
const PARALLEL_DOWNLOADS = 6;

export class OfflineCache {
  /** @param root The URL of the site's root, with a trailing slash. */
  constructor(readonly root: string) {}

  /** Opens the cache. Its name has the root in it, because all of a user's GitHub Pages sites share one origin. */
  #open(): Promise<Cache> {
    return caches.open(`netsplit ${this.root}`);
  }

  /** Returns a URL's path below the root, or null if it's outside the site. */
  pathOf(url: string): string | null {
    return url.startsWith(this.root) ? url.slice(this.root.length).split(/[?#]/)[0]! : null;
  }

  async paths(): Promise<Set<string>> {
    const requests = await (await this.#open()).keys();
    return new Set(requests.map(({ url }) => url.slice(this.root.length)));
  }

  async get(path: string): Promise<Response | undefined> {
    return (await this.#open()).match(this.root + path, { ignoreVary: true });
  }

  async put(path: string, response: Response): Promise<void> {
    await (await this.#open()).put(this.root + path, response);
  }

  async delete(path: string): Promise<void> {
    await (await this.#open()).delete(this.root + path, { ignoreVary: true });
  }

  /** Returns the file list of the release that the cache holds, or null if it's empty. */
  async release(): Promise<SiteFiles | null> {
    return ((await (await this.get(SITE_FILES))?.json()) as SiteFiles | undefined) ?? null;
  }

  async wantsEverything(): Promise<boolean> {
    return (await this.get(EVERYTHING)) !== undefined;
  }

  setWantsEverything(wants: boolean): Promise<void> {
    return wants ? this.put(EVERYTHING, new Response()) : this.delete(EVERYTHING);
  }

  /** Returns the file list of the server's release. @throws DownloadError if it doesn't arrive. */
  async latestRelease(): Promise<SiteFiles> {
    return (await (await this.#fetch(SITE_FILES)).json()) as SiteFiles;
  }

  /**
   * Downloads files into the cache, a few at a time. Files in the browser's HTTP cache aren't transferred again.
   *
   * @throws DownloadError if files were lost. The others stay in the cache.
   * @throws DOMException if the storage is full.
   */
  async save(
    paths: readonly string[],
    { onSaved, signal }: { onSaved?: (path: string) => void; signal?: AbortSignal } = {},
  ): Promise<void> {
    const queue = [...paths];
    const lost: string[] = [];
    const work = async (): Promise<void> => {
      // One lost file doesn't hold up the others, but several mean that the connection is gone.
      while (queue.length > 0 && lost.length < PARALLEL_DOWNLOADS && !signal?.aborted) {
        const path = queue.shift()!;
        const response = await this.#fetch(path).catch(() => null);
        if (response) {
          await this.put(path, response);
          onSaved?.(path);
        } else lost.push(this.root + path);
      }
    };
    await Promise.all(Array.from({ length: PARALLEL_DOWNLOADS }, work));
    if (lost.length > 0) throw new DownloadError(lost);
  }

  /** Fetches a whole file, so that a connection that breaks halfway counts as a lost file too. */
  async #fetch(path: string): Promise<Response> {
    const url = this.root + path;
    try {
      const response = await fetch(url, { cache: neverChanges(path) ? "default" : "no-cache" });
      const headers = { "content-type": response.headers.get("content-type") ?? "" };
      if (response.ok) return new Response(await response.arrayBuffer(), { headers });
    } catch {
      // A network error and an error status both mean that the file is lost.
    }
    throw new DownloadError([url]);
  }
}
