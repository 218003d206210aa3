import { lazy, useState, type ComponentType } from "react";

/**
 * Like React's `lazy`, but adds a `fetch` method that preloads the component. A preloaded component renders
 * immediately, whereas `lazy` would still show its fallback for 300 ms. `fetch` rejects if the code can't be loaded.
 * Wrap the result in a `LazyBoundary`.
 */
export function lazyAhead(load: () => Promise<ComponentType>) {
  let loaded: ComponentType | null = null;
  const fetch = async () => ({ default: (loaded = await load()) });
  const Lazy = lazy(fetch);
  function Ahead() {
    // Choose between the loaded component and the lazy one only once per mount, because switching would reset the
    // component's state.
    const [Chosen] = useState(() => loaded ?? Lazy);
    return <Chosen />;
  }
  return Object.assign(Ahead, { fetch });
}
