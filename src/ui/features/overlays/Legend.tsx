import type { Manifest } from "../../../worker/messages/manifest.ts";
import { usePage } from "../../components/lab-context.ts";
import { ChildWords } from "../../components/ChildWords.tsx";
import { Mark } from "../../components/Mark.tsx";
import styles from "./Overlays.module.css";

const MAX_ENTRIES = 5;
/** With more nodes than this, the canvas may have no room to write their roles. */
const MANY_NODES = 24;

/** Explains the colors that the canvas doesn't label. */
export function Legend() {
  return (
    <ChildWords>
      <LegendList manifest={usePage((page) => page.manifest)} />
    </ChildWords>
  );
}

/** Explains the dots in a lesson's scene that has too many nodes to name. */
export function SceneLegend() {
  const crowded = usePage(
    ({ staged, manifest }) =>
      staged?.shows === null && (staged.places ?? manifest?.nodes ?? []).length > MANY_NODES,
  );
  return crowded ? <Legend /> : null;
}

/** Bodies and messages carry their own labels, so only the colors of values, and of roles among many nodes, remain. */
export function legendOf(manifest: Manifest | null | undefined): Manifest["legend"] {
  const crowded = (manifest?.nodes.length ?? 0) > MANY_NODES;
  return (manifest?.legend ?? [])
    .filter(({ value, glyph }) => value !== undefined || (crowded && glyph === undefined))
    .slice(0, MAX_ENTRIES);
}

export function LegendList({ manifest }: { readonly manifest: Manifest | null | undefined }) {
  const legend = legendOf(manifest);
  if (legend.length === 0) return null;
  return (
    <ul aria-label="Legend" className={styles.legend}>
      {legend.map((entry) => (
        <li key={entry.label}>
          <Mark {...entry} />
          {entry.label}
        </li>
      ))}
    </ul>
  );
}
