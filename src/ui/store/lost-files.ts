/** Retries what a lesson or a run can't open without, and tells the user in the meantime. */
import type { StoreApi } from "zustand/vanilla";
import { keepTrying } from "../../loading/download.ts";
import { nextAttempt } from "../../loading/retry.ts";
import { capitalized, type Rejection } from "./rejection.ts";
import type { NotificationsSlice } from "./slices/notifications.ts";

type Page = Pick<StoreApi<NotificationsSlice>, "getState"> & {
  setState(change: Pick<NotificationsSlice, "missing">): void;
};

/** Returns the sentence for a request that was rejected because files were lost. */
function retrying({ why }: Pick<Rejection, "why">): string {
  return `${capitalized(why).replace(/\.$/, "")}. Retrying…`;
}

/** Calls `load` until its files arrive. The page shows `why` from the first failure until then. */
export async function loadReporting<T>(
  page: Page,
  why: string,
  load: () => Promise<T>,
): Promise<T> {
  const missing = retrying({ why });
  try {
    return await keepTrying(load, () => page.setState({ missing }));
  } finally {
    if (page.getState().missing === missing) page.setState({ missing: null });
  }
}

/**
 * Repeats a request to the worker for as long as it's rejected because files were lost, and returns the last result.
 *
 * @param isWanted returns false once the user has moved on, which ends the attempts.
 * @param onLost gets the sentence to show after each failure.
 */
export async function repeatWhileLost<T extends object | null>(
  attempt: () => Promise<T>,
  isWanted: () => boolean,
  onLost: (sentence: string) => void,
): Promise<T> {
  for (let failures = 1; ; failures++) {
    const result = await attempt();
    if (!isLost(result) || !isWanted()) return result;
    onLost(retrying(result));
    await nextAttempt(failures);
    if (!isWanted()) return result;
  }
}

/** Like {@link repeatWhileLost}, but the page shows the sentence until the attempts end. */
export async function repeatReporting<T extends object | null>(
  page: Page,
  attempt: () => Promise<T>,
  isWanted: () => boolean,
): Promise<T> {
  let missing: string | undefined;
  const result = await repeatWhileLost(attempt, isWanted, (sentence) =>
    page.setState({ missing: (missing = sentence) }),
  );
  if (page.getState().missing === missing) page.setState({ missing: null });
  return result;
}

function isLost(result: object | null): result is Rejection {
  return (result as Rejection | null)?.isLost === true;
}
