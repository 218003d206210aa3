import { keepTrying } from "../../../loading/download.ts";
import type { FetchedFiles } from "../../../loading/fetched-files.ts";
import type { Lab } from "../../store/lab.ts";
import { firstMinuteEnds } from "./first-minute.ts";
import { CAN_WORK_OFFLINE, keepFetchedFiles, keepImports, offlineCache } from "./offline-copy.ts";
import type { PrepareCanvas } from "./prefetch-lessons.ts";
import { registerServiceWorker } from "./service-worker.ts";

/**
 * Starts the background work that makes the site work offline. Call it once the page is idle.
 *
 * @param beganAtLesson Whether the visit began at a lesson. The page has then fetched each of that lesson's files
 * itself, so the large list of the site's files can wait.
 */
export async function startOffline(
  lab: Lab,
  fetched: FetchedFiles,
  beganAtLesson: boolean,
  prepareCanvas: PrepareCanvas,
): Promise<void> {
  const minute = firstMinuteEnds(lab);
  void minute
    .then(() => keepTrying(() => import("./prefetch-lessons.ts")))
    .then(({ prefetchLessons }) => prefetchLessons(lab, prepareCanvas));
  if (!CAN_WORK_OFFLINE) return;
  try {
    await keepFetchedFiles(fetched);
    if (!beganAtLesson) await keepImports(fetched);
    await registerServiceWorker(lab);
    if (await offlineCache.wantsEverything())
      void (await keepTrying(() => import("./download-everything.ts"))).downloadEverything();
    if (!beganAtLesson) return;
    await Promise.race([minute, leavesLessons(lab)]);
    await keepImports(fetched);
  } catch {
    // The browser can refuse storage in a private window or on a full disk. The app still works online.
  }
}

/** Resolves once the page shows anything but a lesson. */
function leavesLessons({ page }: Lab): Promise<void> {
  return new Promise((resolve) => {
    const check = (): void => {
      if (page.getState().route.type === "scenes") return;
      unsubscribe();
      resolve();
    };
    const unsubscribe = page.subscribe(check);
    check();
  });
}
