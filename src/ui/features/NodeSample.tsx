import styles from "./NodeSample.module.css";

interface NodeSampleProps {
  readonly shown: number;
  readonly all: number;
}

/**
 * Tells the user that a table or diagram lists only a sample of a large cluster. Renders nothing if all nodes are
 * listed.
 */
export function NodeSample({ shown, all }: NodeSampleProps) {
  if (shown >= all) return null;
  return (
    <small
      className={styles.note}
    >{`${shown} of ${all} nodes are listed. You can select any node on the canvas.`}</small>
  );
}
