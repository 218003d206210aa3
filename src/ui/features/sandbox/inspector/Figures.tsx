import styles from "./Inspector.module.css";

/** A row of live figures, given as a formatted value for each label. */
export function Figures({ figures }: { readonly figures: Readonly<Record<string, string>> }) {
  return (
    <dl aria-label="The last two seconds" className={styles.figures}>
      {Object.entries(figures).map(([label, value]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
