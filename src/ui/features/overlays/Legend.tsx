import type { Manifest } from "../../../worker/messages/manifest.ts";
import { usePage } from "../../components/lab-context.ts";
import { Mark } from "../../components/Mark.tsx";
import styles from "./Overlays.module.css";

/** Explains the lesson's node shapes and message glyphs. */
export function Legend() {
  return <LegendList legend={usePage((page) => page.manifest?.legend) ?? []} />;
}

export function LegendList({ legend }: Pick<Manifest, "legend">) {
  if (legend.length === 0) return null;
  const roles = legend.filter((entry) => entry.glyph === undefined);
  const messages = legend.filter((entry) => entry.glyph !== undefined);
  return (
    <ul aria-label="Legend" className={styles.legend}>
      {[...roles, ...(roles.length > 0 ? [null] : []), ...messages].map((entry) =>
        entry === null ? (
          <li key="between" aria-hidden="true" className={styles.separator} />
        ) : (
          <li key={entry.label}>
            <Mark {...entry} />
            {entry.label}
          </li>
        ),
      )}
    </ul>
  );
}
