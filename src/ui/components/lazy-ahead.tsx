import { lazy, useState, type ComponentType } from "react";

/**
 * Creates a lazy component that can be prefetched and then renders immediately. React's `lazy` suspends once even if
 * the code has loaded, and then shows the fallback for 300 ms. Wrap the result in a `LazyBoundary` like any lazy
 * component. Its `fetch` method rejects if the code can't be loaded.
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
