import { useEffect, useState } from "react";

/** How long to keep showing the user's choice if the simulation doesn't confirm it, in wall ms. */
const TIMEOUT = 800;

/**
 * Lets a control show the user's choice before the worker confirms it. The control goes back to showing `actual` when
 * `actual` changes or a timeout expires.
 */
export function useOptimisticValue<T>(actual: T): readonly [shown: T, choose: (value: T) => void] {
  const [chosen, setChosen] = useState<{ readonly value: T; readonly instead: T } | null>(null);
  useEffect(() => {
    if (!chosen) return;
    const timer = setTimeout(() => setChosen(null), TIMEOUT);
    return () => clearTimeout(timer);
  }, [chosen]);
  const isPending = chosen !== null && chosen.instead === actual;
  return [isPending ? chosen.value : actual, (value) => setChosen({ value, instead: actual })];
}
