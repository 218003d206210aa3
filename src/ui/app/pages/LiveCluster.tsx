import { Pause, Play } from "lucide-react";
import { useEffect, useRef, useState } from "react";
import { useStore } from "zustand";
import { LabContext, useLab, usePage } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import type { Lab } from "../../store/lab.ts";
import { healAll } from "../../store/scripts.ts";
import type { SceneView } from "../../store/slices/scene.ts";
import { CanvasView } from "../CanvasView.tsx";
import { describeService, END, SCRIPT, SPLIT } from "./live-cluster.ts";
import styles from "./LiveCluster.module.css";

/** The playback speed, in simulated seconds per wall second. */
const PACE = 0.8;

/** Node positions in percent. One straight line can separate the two users. */
const WIDE = {
  n1: [28, 26],
  n2: [28, 76],
  n3: [56, 20],
  n4: [56, 80],
  n5: [75, 50],
  c1: [8, 50],
  c2: [93, 50],
} as const;
const NARROW = {
  n1: [30, 30],
  n2: [70, 30],
  n3: [16, 64],
  n4: [84, 64],
  n5: [50, 68],
  c1: [30, 6],
  c2: [50, 93],
} as const;

function stagedAs(places: Readonly<Record<string, readonly [number, number]>>): SceneView {
  return {
    places: Object.entries(places).map(([id, [x, y]]) => ({ id, x: x / 100, y: y / 100 })),
    // Show each user's link to the nearest server and to the one that it falls back on.
    ways: new Set(["c1>n1", "n1>c1", "c1>n2", "n2>c1", "c2>n5", "n5>c2", "c2>n4", "n4>c2"]),
    span: { from: 0, to: 1 },
    since: null,
    rings: [],
    light: null,
    figures: [],
    shows: null,
    direct: true,
  };
}

let cluster: Lab | null = null;

interface LiveClusterProps {
  readonly narrow: boolean;
  /** Whether the visitor uses a touch screen. If so, dragging a finger scrolls the page, as it does in an embed. */
  readonly touch: boolean;
}

/** The live database on the home page. Visitors can crash its servers and partition its network. */
export function LiveCluster({ narrow, touch }: LiveClusterProps) {
  const lab = useLab();
  const dark = usePage((page) => page.dark);
  const reducedMotion = usePage((page) => page.reducedMotion);
  const [live] = useState(() => (cluster ??= lab.another()));
  const [paused, setPaused] = useState(false);
  const [visible, setVisible] = useState(true);
  const frame = useRef<HTMLDivElement>(null);
  const needsRun = useStore(live.live, ({ number, time }) => number === 0 || time >= END);
  // Opening a run pauses playback, so this counts the runs to start playing again after each one.
  const [opened, setOpened] = useState(needsRun ? 0 : 1);
  useEffect(() => {
    live.page.setState({
      route: { type: "scenes", lesson: "cap", at: null },
      staged: stagedAs(narrow ? NARROW : WIDE),
      embed: touch ? { theme: "auto" } : null,
      dark,
      reducedMotion,
    });
  }, [live, narrow, touch, dark, reducedMotion]);
  useEffect(() => {
    if (!needsRun) return;
    void live.loader
      .open({ script: SCRIPT, quiet: true })
      .then(() => setOpened((count) => count + 1));
  }, [live, needsRun]);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) =>
      setVisible(entries.at(-1)!.isIntersecting),
    );
    observer.observe(frame.current!);
    return () => observer.disconnect();
  }, []);
  useEffect(() => {
    if (opened === 0 || paused || !visible) return undefined;
    live.page.setState({ speed: PACE });
    live.playbackControls.play();
    return () => live.playbackControls.pause();
  }, [live, opened, paused, visible]);
  const service = useStore(live.live, describeService);
  const repair = useStore(live.live, healAll);
  return (
    <div ref={frame}>
      <div className={styles.canvas}>
        <LabContext value={live}>
          <CanvasView />
        </LabContext>
      </div>
      <div className={styles.status}>
        <p role="status">{service}</p>
        <Button
          disabled={opened === 0}
          onClick={() => void live.interventions.tryIntervene(repair ?? SPLIT)}
        >
          {repair === null ? "Split the network" : "Fix everything"}
        </Button>
        <Button aria-label={paused ? "Play" : "Pause"} onClick={() => setPaused(!paused)}>
          {paused ? <Play aria-hidden="true" /> : <Pause aria-hidden="true" />}
        </Button>
      </div>
    </div>
  );
}
