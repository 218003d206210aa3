import { use, type ReactNode } from "react";
import { DownloadError } from "../../loading/download.ts";

/** Dispatches an `arrived` event whenever a lazy component's code has loaded. */
export const arrivals = new EventTarget();

/**
 * Returns a function that starts `load` once and then keeps returning its promise, as React's `use` requires. If files
 * are lost, it starts over when they have arrived. Call it inside a `LazyBoundary`.
 */
export function loadOnce<T>(load: () => Promise<T>): () => Promise<T> {
  let loading: Promise<T> | null = null;
  const forget = (error: unknown): never => {
    if (error instanceof DownloadError) void error.recovered().then(() => (loading = null));
    throw error;
  };
  return () => (loading ??= load().catch(forget));
}

/**
 * Replaces React's `lazy`, which remembers a failure forever and delays every component by up to 300 ms. Wrap the
 * result in a `LazyBoundary`. Its `fetch` method preloads the component, and rejects if the code can't be loaded.
 */
export function lazy<Component extends (props: never) => ReactNode>(
  load: () => Promise<{ readonly default: Component }>,
): Component & { fetch(): Promise<void> } {
  let Loaded: ((props: object) => ReactNode) | null = null;
  const fetch = loadOnce(async () => {
    Loaded = (await load()).default as unknown as typeof Loaded;
    arrivals.dispatchEvent(new Event("arrived"));
  });
  function Lazy(props: object) {
    // React requires `use` in every render. It doesn't suspend for a promise that is marked as fulfilled.
    use(Loaded ? Object.assign(fetch(), { status: "fulfilled" }) : fetch());
    return Loaded && <Loaded {...props} />;
  }
  return Object.assign(Lazy as unknown as Component, { fetch });
}
