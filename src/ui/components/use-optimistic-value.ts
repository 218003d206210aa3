import { useEffect, useState } from "react";

/** How long to show the user's choice without confirmation from the run, in wall ms. */
const TIMEOUT = 800;

/**
 * Shows the user's choice optimistically while the worker processes it. The run's actual value takes over when it
 * changes, and a rejected choice reverts after a timeout.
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
