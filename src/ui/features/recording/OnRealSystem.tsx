import { CassetteTape } from "lucide-react";
import { recordingsOf } from "../../../lessons/catalog/recordings.ts";
import { linkToRecording } from "../../store/routes.ts";
import styles from "./Recording.module.css";

interface OnRealSystemProps {
  readonly lesson: string;
  /** The title of the open recording, which is omitted from the list. */
  readonly except?: string;
}

/** Links to a lesson's real-world recordings. Renders nothing if it has none. */
export function OnRealSystem({ lesson, except }: OnRealSystemProps) {
  const recordings = recordingsOf(lesson).filter(({ title }) => title !== except);
  if (recordings.length === 0) return null;
  const heading = except === undefined ? "Real-world recordings" : "Other recordings";
  return (
    <nav aria-label={heading} className={styles.list}>
      <p>{heading}</p>
      {recordings.map(({ name, title, product, release }) => (
        <a key={name} href={linkToRecording(lesson, name)}>
          <CassetteTape aria-hidden="true" />
          <strong>{title}</strong>
          <small>{`${product} ${release}`}</small>
        </a>
      ))}
    </nav>
  );
}
