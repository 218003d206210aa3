import type { PseudocodeLine } from "../../../lessons/catalog/lesson-scenes.ts";
import styles from "./Pseudocode.module.css";

interface PseudocodeProps {
  readonly lines: readonly PseudocodeLine[];
  /** The lines to light, by index, and the node that is executing them. */
  readonly executing?: { readonly lines: readonly number[]; readonly node: string } | null;
}

/** Shows a lesson's pseudocode. */
export function Pseudocode({ lines, executing }: PseudocodeProps) {
  return (
    <ol className={styles.code} aria-label="Pseudocode">
      {lines.map(({ text }, i) => {
        const lit = executing?.lines.includes(i) ?? false;
        const indent = text.length - text.trimStart().length;
        return (
          // oxlint-disable-next-line react/no-array-index-key -- Lines can repeat, and they never move.
          <li key={i} aria-current={lit ? "step" : undefined}>
            <code style={{ paddingLeft: `${indent + 2}ch` }}>{text.trimStart()}</code>
            {lit && <span>{executing?.node}</span>}
          </li>
        );
      })}
    </ol>
  );
}
