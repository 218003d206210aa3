import type { Log } from "../../../../worker/messages/frame.ts";
import { colors } from "./colors.ts";
import styles from "./LogLines.module.css";

/** Shows log lines, aligned in columns. */
export function LogLines({ figure: { lines } }: { readonly figure: Log }) {
  return (
    <ol className={styles.log}>
      {lines.map(({ node, level, text, tag, epoch }, i) => (
        <li key={i} style={colors({ tone: level === "error" ? "traitor" : "candidate" })}>
          <span className={styles.tag} style={colors({ epoch })}>
            {tag}
          </span>
          <span className={styles.level}>{level}</span>
          <b>{node}</b>
          <span>{text}</span>
        </li>
      ))}
    </ol>
  );
}
