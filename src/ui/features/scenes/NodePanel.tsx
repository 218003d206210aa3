import { X } from "lucide-react";
import { useLab, usePage } from "../../components/lab-context.ts";
import { NodeInspector } from "../inspect/NodeInspector.tsx";
import styles from "./NodePanel.module.css";

export interface NodePanelProps {
  readonly node: string;
  /** Whether to show buttons that act on the node, such as crashing it. An exercise provides its own tools instead. */
  readonly acts: boolean;
}

/**
 * Shows a node's state during a lesson. The panel floats over the canvas so that the lesson text doesn't move. In an
 * exercise, it sits below the task instead.
 */
export function NodePanel({ node, acts }: NodePanelProps) {
  const lab = useLab();
  const place = usePage(({ staged }) => staged?.places?.find(({ id }) => id === node));
  return (
    <section
      className={styles.panel}
      data-right={place && place.x < 0.5}
      aria-label={`Inspect ${node}`}
    >
      <button
        type="button"
        aria-label="Close"
        onClick={() => lab.page.setState({ selected: null })}
      >
        <X aria-hidden="true" />
      </button>
      <NodeInspector id={node} showsActions={acts} />
    </section>
  );
}
