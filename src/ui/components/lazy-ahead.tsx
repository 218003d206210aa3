import { lazy, useState, type ComponentType } from "react";

/**
 * A lazy component that can be fetched before it is wanted, and is then drawn at once. React's `lazy` suspends once even when the code is
 * there, and then keeps the fallback for 300 ms. It stands in a `Part` like any lazy one. `fetch` rejects when the code cannot be loaded.
 */
export function lazyAhead(load: () => Promise<ComponentType>) {
  let loaded: ComponentType | null = null;
  const fetch = async () => ({ default: (loaded = await load()) });
  const Lazy = lazy(fetch);
  function Ahead() {
    // Another type of component would lose its state: the choice holds while it is mounted.
    const [Chosen] = useState(() => loaded ?? Lazy);
    return <Chosen />;
  }
  return Object.assign(Ahead, { fetch });
}
