import { Download, LocateFixed, Maximize2, ZoomIn, ZoomOut } from "lucide-react";
import { useEffect, useRef, useState } from "react";
import type { Lab } from "../../store/lab.ts";
import { exportFileName } from "../export/exports.ts";
import { save } from "../files/save.ts";
import { sampleNodes } from "../../store/sample-nodes.ts";
import { useLab, usePage } from "../../components/lab-context.ts";
import { NodeSample } from "../NodeSample.tsx";
import { Button } from "../../components/Button.tsx";
import { CausalSummary, type ConeCounts } from "./CausalSummary.tsx";
import styles from "./Spacetime.module.css";

/** The methods of the diagram that its toolbar uses. */
export interface Diagram {
  zoomBy(factor: number): void;
  fit(): void;
  setFollow(on: boolean): void;
  svg(): Promise<string>;
  destroy(): void;
}

/** The callbacks through which the diagram updates its toolbar. */
export interface DiagramListeners {
  cone(counts: ConeCounts | null): void;
  follows(on: boolean): void;
}

interface SpacetimeProps {
  /** Mounts a diagram of the lab's run in an element. */
  readonly mount: (element: HTMLElement, lab: Lab, listeners: DiagramListeners) => Diagram;
  /** The maximum number of nodes that the diagram draws. In a larger cluster, the other nodes are omitted. */
  readonly maxNodes: number;
}

/** The zoom factor for one click of a zoom button. */
const STEP = 1.6;

/** Shows the run's space-time (Lamport) diagram, with a toolbar and a summary of the selected event. */
export function Spacetime({ mount, maxNodes }: SpacetimeProps) {
  const lab = useLab();
  const nodeInfos = usePage((page) => page.manifest?.nodes) ?? [];
  const container = useRef<HTMLDivElement>(null);
  const diagram = useRef<Diagram | null>(null);
  const [follow, setFollow] = useState(true);
  const [cone, setCone] = useState<ConeCounts | null>(null);
  useEffect(() => {
    if (!container.current) return;
    const mounted = mount(container.current, lab, { cone: setCone, follows: setFollow });
    diagram.current = mounted;
    return () => {
      diagram.current = null;
      mounted.destroy();
    };
  }, [lab, mount]);
  const exportSvg = async (): Promise<void> => {
    if (!diagram.current) return;
    const svg = await diagram.current.svg();
    const { svgFile } = await import("../export/svg-file.ts");
    save(exportFileName(lab, "space-time.svg"), svgFile(svg));
    lab.notifications.toast("Space-time diagram saved.");
  };
  return (
    <div className={styles.spacetime}>
      <div className={styles.bar}>
        <div role="group" aria-label="Diagram controls" className={styles.tools}>
          <Button
            small
            variant="plain"
            aria-label="Zoom out"
            title="Zoom out ( − )"
            onClick={() => diagram.current?.zoomBy(STEP)}
          >
            <ZoomOut aria-hidden="true" />
          </Button>
          <Button
            small
            variant="plain"
            aria-label="Zoom in"
            title="Zoom in ( + )"
            onClick={() => diagram.current?.zoomBy(1 / STEP)}
          >
            <ZoomIn aria-hidden="true" />
          </Button>
          <Button
            small
            variant="plain"
            title="Zoom to fit ( 0 )"
            onClick={() => diagram.current?.fit()}
          >
            <Maximize2 aria-hidden="true" />
            Zoom to fit
          </Button>
          <Button
            small
            variant="plain"
            pressed={follow}
            title="Keep the playhead in view"
            onClick={() => diagram.current?.setFollow(!follow)}
          >
            <LocateFixed aria-hidden="true" />
            Follow
          </Button>
        </div>
        <CausalSummary counts={cone} />
        <NodeSample shown={sampleNodes(nodeInfos, maxNodes, null).length} all={nodeInfos.length} />
        <Button
          small
          variant="plain"
          className={styles.save ?? ""}
          onClick={() => void exportSvg()}
        >
          <Download aria-hidden="true" />
          Export SVG
        </Button>
      </div>
      <div ref={container} className={styles.place} />
    </div>
  );
}
