import { useEffect, useState } from "react";
import type { NodeFrame } from "../../../worker/messages/frame.ts";
import { useLab, usePhase, useRun } from "../../components/lab-context.ts";

/**
 * Returns the nodes as they were one step before the playhead. Returns null during playback, when steps go by too
 * fast to read.
 */
export function usePreviousNodes(): ReadonlyMap<string, NodeFrame> | null {
  const lab = useLab();
  const paused = usePhase() !== "playing";
  // This string identifies the current moment of the run. The run's hash alone isn't enough, because two branches with
  // different node states can have the same hash.
  const hash = useRun(
    (run) => `${run.hash} ${run.step} ${run.branches.find(({ current }) => current)?.id}`,
  );
  const [found, setFound] = useState<{
    readonly hash: string;
    readonly nodes: ReadonlyMap<string, NodeFrame>;
  } | null>(null);
  useEffect(() => {
    if (!paused) return;
    let wanted = true;
    void lab.queries.before().then((nodes) => {
      if (wanted) setFound({ hash, nodes: new Map(nodes.map((node) => [node.id, node])) });
    });
    return () => {
      wanted = false;
    };
  }, [lab, paused, hash]);
  return paused && found?.hash === hash && found.nodes.size > 0 ? found.nodes : null;
}
