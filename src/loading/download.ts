/** Downloads the site's files into the browser's cache, for the page and for the workers. */
import { nextAttempt } from "./retry.ts";

interface Downloads {
  /** The downloads in progress, by URL. */
  readonly pending: Map<string, Promise<unknown>>;
  /** The URLs of the modules that the page has preloaded, which need no download. */
  readonly preloaded: Set<string>;
}

// The page's startup script has its own copy of this module, and begins the first downloads before the app arrives.
const { pending, preloaded } = ((
  globalThis as { netsplitDownloads?: Downloads }
).netsplitDownloads ??= {
  pending: new Map(),
  preloaded: new Set(),
});

/** The error for files that didn't arrive. Unlike other errors, it can go away by itself. */
export class DownloadError extends Error {
  #recovered: Promise<void> | undefined;

  constructor(readonly urls: readonly string[]) {
    super(`Couldn’t download ${urls.join(", ")}`);
  }

  /** Keeps retrying the lost files, and resolves once they have all arrived. */
  recovered(): Promise<void> {
    return (this.#recovered ??= this.#retry());
  }

  async #retry(): Promise<void> {
    for (let lost = this.urls, failures = 1; lost.length > 0; failures++) {
      await nextAttempt(failures);
      lost = await findLost(lost);
    }
  }
}

/** Returns a file's contents. @throws DownloadError if it doesn't arrive in full. */
export async function readFile(url: string): Promise<ArrayBuffer> {
  const response = await fetch(url).catch(() => null);
  const contents = response?.ok && (await response.arrayBuffer().catch(() => null));
  if (!contents) throw new DownloadError([url]);
  return contents;
}

/**
 * Downloads files in parallel.
 *
 * @param urls Absolute URLs.
 * @throws DownloadError if any of them doesn't arrive in full.
 */
export async function download(urls: readonly string[]): Promise<void> {
  const lost = await findLost(urls);
  if (lost.length > 0) throw new DownloadError(lost);
}

/** Records that the browser is preloading a module that has arrived, so that importing it skips the download. */
export function markPreloaded(url: string): void {
  preloaded.add(url);
}

/**
 * Calls `load`, which imports or downloads something, until no file is lost. Other errors are passed on.
 *
 * @param onLost is called after each failure, so that the caller can tell the user.
 */
export async function keepTrying<T>(load: () => Promise<T>, onLost?: () => void): Promise<T> {
  for (;;) {
    try {
      return await load();
    } catch (error) {
      if (!(error instanceof DownloadError)) throw error;
      onLost?.();
      await error.recovered();
    }
  }
}

/** Resolves once no download is in progress. */
export async function downloadsSettled(): Promise<void> {
  while (pending.size > 0) await Promise.allSettled(pending.values());
}

async function findLost(urls: readonly string[]): Promise<string[]> {
  const needed = urls.filter((url) => !preloaded.has(url));
  const results = await Promise.allSettled(needed.map((url) => pending.get(url) ?? start(url)));
  return needed.filter((_, i) => results[i]!.status === "rejected");
}

function start(url: string): Promise<unknown> {
  const arrived = readFile(url).finally(() => pending.delete(url));
  pending.set(url, arrived);
  return arrived;
}

/** Downloads an SVG picture, retrying while it's lost, and returns it as a `data:` URL. */
export async function readSvg(url: string): Promise<string> {
  const file = await keepTrying(() => readFile(url));
  return `data:image/svg+xml,${encodeURIComponent(new TextDecoder().decode(file))}`;
}
