import { useEffect, useState } from "react";
import { scenesLoader, type SceneLesson } from "../../../lessons/catalog/lesson-scenes.ts";
import { usePage } from "../../components/lab-context.ts";

/** Returns the pseudocode for the simulation in the lab, or undefined while it loads or if there is none. */
export function usePseudocode(): SceneLesson["pseudocode"] {
  const id = usePage(({ manifest }) =>
    manifest && !manifest.recording ? manifest.scenario : null,
  );
  const [loaded, setLoaded] = useState<{
    readonly id: string;
    readonly lesson: SceneLesson;
  } | null>(null);
  useEffect(() => {
    if (id === null) return;
    let wanted = true;
    // The lab works without the pseudocode, so a failed download only leaves out its tab.
    scenesLoader(id)?.().then(
      (lesson) => wanted && setLoaded({ id, lesson }),
      () => undefined,
    );
    return () => {
      wanted = false;
    };
  }, [id]);
  return loaded?.id === id ? loaded.lesson.pseudocode : undefined;
}
