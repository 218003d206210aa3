import { useLayoutEffect, useRef, useState } from "react";
import { extensions, splitLine, type Point } from "../../../illustrations/kit/strokes.ts";
import { useLab } from "../../../components/lab-context.ts";
import type { Lab } from "../../../store/lab.ts";
import { listenForLines } from "./listen-for-lines.ts";
import styles from "./PartitionLayer.module.css";
import { measureLine, noteOnBridges, refusalOf, type DrawnLine } from "./picture-partition.ts";

interface PartitionLayerProps {
  /** Called with the line of script once the run has accepted it. */
  readonly onPartition?: (script: string) => void;
}

/** Lets the user partition the network by drawing a line on the illustration that shares this layer's parent. */
export function PartitionLayer({ onPartition }: PartitionLayerProps) {
  const lab = useLab();
  const ref = useRef<SVGSVGElement>(null);
  const [line, setLine] = useState<DrawnLine | null>(null);
  useLayoutEffect(() => {
    const surface = ref.current!.parentElement!;
    // Nodes can move, so the partition comes from the line as the user last saw it.
    let shown: DrawnLine | null = null;
    return listenForLines(surface, {
      stroke(points) {
        const { manifest } = lab.page.getState();
        shown = points && manifest && measureLine(points, surface, manifest);
        setLine(shown);
      },
      drawn(shift) {
        if (shown)
          void partition(lab, shown, shift).then((script) => script && onPartition?.(script));
      },
    });
  }, [lab, onPartition]);
  const box = line?.box;
  return (
    <svg
      ref={ref}
      className={styles.layer}
      viewBox={box && `${box.x} ${box.y} ${box.width} ${box.height}`}
      aria-hidden="true"
      data-partition-layer
    >
      {line && <Preview line={line} />}
    </svg>
  );
}

/** Partitions the network along a line, or says why it can't. Returns the line of script if the run accepted it. */
async function partition(lab: Lab, line: DrawnLine, subdivides: boolean): Promise<string | null> {
  const { manifest, overTcp, staged } = lab.page.getState();
  const within = subdivides ? lab.live.getState().network.partition : null;
  const refusal = refusalOf(line, within);
  if (refusal !== null) lab.notifications.toast(refusal);
  if (refusal !== null || !line.sides || !manifest) return null;
  const script = splitLine(line.sides, within, overTcp);
  if (!(await lab.interventions.tryIntervene(script))) return null;
  // A lesson doesn't mention the nodes that its scene hides.
  const cast: readonly { readonly id: string }[] = staged?.places ?? manifest.nodes;
  const ids = cast.map(({ id }) => id);
  const note = noteOnBridges(line.sides, ids, manifest);
  if (note !== null) lab.notifications.toast(note);
  return script;
}

const pathOf = (points: readonly Point[]): string =>
  `M${points.map(({ x, y }) => `${x} ${y}`).join(" ")}`;

/** Draws the line as the canvas does, with a dot on each node that shows which side it's on. */
function Preview({ line: { points, box, spots, sides } }: { readonly line: DrawnLine }) {
  return (
    <>
      <path className={styles.extension} d={extensions(points, box).map(pathOf).join(" ")} />
      <path className={styles.band} d={pathOf(points)} />
      <path className={styles.line} d={pathOf(points)} />
      {spots.map(({ id, x, y }, i) => (
        <circle key={i} cx={x} cy={y} r={6} data-apart={sides?.[1].includes(id)} />
      ))}
    </>
  );
}
