import styles from "./DataNote.module.css";

interface DataNoteProps {
  /** The metric value, table, or plot to comment on. */
  readonly of: { readonly stale?: boolean; readonly note?: string };
}

/** Says that a measurement has no recent data behind it, or why a value is missing. Renders nothing otherwise. */
export function DataNote({ of: { stale, note } }: DataNoteProps) {
  const text = [stale && "No recent data.", note].filter(Boolean).join(" ");
  return text === "" ? null : <small className={styles.note}>{text}</small>;
}
