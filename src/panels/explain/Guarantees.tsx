import { useLab, usePage, useRun } from "../lab-context.ts";
import { VERDICT_ICONS, verdictLabel } from "../verdicts/status.ts";
import styles from "./Pane.module.css";

/** Lists the system's guarantees, and whether each one has held in this run. */
export function Guarantees() {
  const lab = useLab();
  const guarantees = usePage((page) => page.manifest?.promises) ?? [];
  const level = usePage((page) => page.level);
  const verdicts = useRun((run) => run.verdicts);
  if (guarantees.length === 0) return null;
  const isViolated = (id: string): number =>
    Number(verdicts.some((check) => check.id === id && check.finding.verdict === "violated"));
  // A long list scrolls, so the violated ones come first.
  const sorted = guarantees.toSorted((a, b) => isViolated(b.id) - isViolated(a.id));
  return (
    <section aria-label="Guarantees" className={styles.guarantees}>
      <h2>Guarantees</h2>
      <ul>
        {sorted.map(({ id, title, simple, source }) => {
          const { finding, promised = true } = verdicts.find((check) => check.id === id) ?? {};
          const verdict = finding?.verdict ?? "unknown";
          const Icon = VERDICT_ICONS[verdict];
          return (
            <li key={id} data-verdict={verdict} data-promised={promised}>
              <Icon aria-hidden="true" />
              <p>
                <strong title={level === "five" ? title : simple}>
                  {level === "five" ? simple : title}
                </strong>{" "}
                <span>
                  {verdictLabel(verdict, promised)}
                  {level === "expert" && ` · ${source}`}
                  {verdict === "violated" && (
                    <>
                      {" · "}
                      <button type="button" onClick={() => lab.explanations.explainPromise(id)}>
                        Why?
                      </button>
                    </>
                  )}
                </span>
              </p>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
