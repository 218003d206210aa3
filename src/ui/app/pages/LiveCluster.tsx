import { useEffect, useState } from "react";
import { useStore } from "zustand";
import { LabContext, useLab, usePage } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import type { Lab } from "../../store/lab.ts";
import type { SceneView } from "../../store/slices/scene.ts";
import { CanvasView } from "../CanvasView.tsx";
import styles from "./LiveCluster.module.css";

/** Five Raft servers with n3 as the leader and no client requests. */
const SCRIPT = ["scenario raft-election", "seed 3", "set workload off", "until 3s", ""].join("\n");
const PACE = 0.4;

const WIDE = { n1: [57, 34], n2: [72, 18], n3: [87, 38], n4: [82, 80], n5: [62, 76] } as const;
const NARROW = { n1: [18, 40], n2: [50, 18], n3: [82, 40], n4: [72, 82], n5: [28, 82] } as const;

function stagedAs(places: Readonly<Record<string, readonly [number, number]>>): SceneView {
  return {
    places: Object.entries(places).map(([id, [x, y]]) => ({ id, x: x / 100, y: y / 100 })),
    ways: new Set(),
    span: { from: 0, to: 1 },
    since: null,
    rings: "all",
    light: null,
    figures: [],
    shows: null,
  };
}

let cluster: Lab | null = null;

/** The live cluster on the home page. Visitors can drag a line through it to partition the network. */
export function LiveCluster({ narrow }: { readonly narrow: boolean }) {
  const lab = useLab();
  const dark = usePage((page) => page.dark);
  const reducedMotion = usePage((page) => page.reducedMotion);
  const [live] = useState(() => (cluster ??= lab.another()));
  useEffect(() => {
    live.page.setState({
      route: { type: "scenes", lesson: "raft-election", at: null },
      staged: stagedAs(narrow ? NARROW : WIDE),
      ...{ dark, reducedMotion, tool: "partition", speed: PACE },
    });
  }, [live, narrow, dark, reducedMotion]);
  useEffect(() => {
    const begin = async (): Promise<void> => {
      if (live.page.getState().manifest === null)
        await live.loader.open({ script: SCRIPT, quiet: true });
      live.page.setState({ tool: "partition", speed: PACE });
      live.playbackControls.play();
    };
    void begin();
    return () => live.playbackControls.pause();
  }, [live]);
  return (
    <LabContext value={live}>
      <div className={styles.canvas}>
        <CanvasView />
      </div>
      <ClusterStatus live={live} />
    </LabContext>
  );
}

/** Describes the effect of the visitor's partition and offers a button to heal it. */
function ClusterStatus({ live }: { readonly live: Lab }) {
  const caption = useStore(live.page, ({ shown }) => shown.caption?.expert ?? "");
  const touched = useStore(live.page, ({ shown }) => shown.undo.undo !== null);
  const cut = useStore(live.page, ({ shown }) => shown.network.partition !== null);
  if (!touched) return null;
  return (
    <p className={styles.status} role="status">
      {caption}{" "}
      {cut && (
        <Button small onClick={() => void live.interventions.tryIntervene("heal")}>
          Heal the network
        </Button>
      )}
    </p>
  );
}
