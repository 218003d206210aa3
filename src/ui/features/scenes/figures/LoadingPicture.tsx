import styles from "./Figures.module.css";

/** Stands in for a picture that is still downloading. It appears only if the wait is long enough to notice. */
export function LoadingPicture() {
  return (
    <p className={styles.loading} data-loading-figure="picture">
      Loading…
    </p>
  );
}
