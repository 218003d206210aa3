import { createLab, type Lab } from "../lab.ts";
import type { WorkerLike } from "../port.ts";

/** Creates a lab for tests that needs no DOM and uses `worker` for all of its workers. */
export function bareLab(
  worker: WorkerLike,
  showAddress: (hash: string, before?: string) => void = () => undefined,
  shownAddress: () => string | null = () => null,
): Lab {
  return createLab({
    makeWorker: () => worker,
    makeChecker: () => worker,
    makeSearcher: () => worker,
    cores: 1,
    display: { request: () => 0, cancel: () => undefined },
    now: () => 0,
    showAddress,
    shownAddress,
    dark: false,
    reducedMotion: true,
  });
}
