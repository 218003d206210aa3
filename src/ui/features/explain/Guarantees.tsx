import { useLab, usePage, useRun } from "../../components/lab-context.ts";
import { shownVerdict, VERDICT_ICONS, verdictLabel } from "../verdicts/status.ts";
import styles from "./Pane.module.css";

/** Lists the system's guarantees, and whether each one has held in this run. */
export function Guarantees() {
  const lab = useLab();
  const guarantees = usePage((page) => page.manifest?.invariants) ?? [];
  const level = usePage((page) => page.level);
  const verdicts = useRun((run) => run.verdicts);
  if (guarantees.length === 0) return null;
  const isViolated = (id: string): number =>
    Number(verdicts.some((check) => check.id === id && shownVerdict(check) === "violated"));
  // Put violated guarantees first, so that they're visible without scrolling.
  const sorted = guarantees.toSorted((a, b) => isViolated(b.id) - isViolated(a.id));
  return (
    <section aria-label="Guarantees" className={styles.guarantees}>
      <h2>{level === "five" ? "Promises" : "Guarantees"}</h2>
      <ul>
        {sorted.map(({ id, title, eli5, source }) => {
          const check = verdicts.find((candidate) => candidate.id === id);
          const { result, guaranteed = true } = check ?? {};
          const verdict = shownVerdict(check);
          const Icon = VERDICT_ICONS[verdict];
          return (
            <li key={id} data-verdict={verdict} data-promised={guaranteed}>
              <Icon aria-hidden="true" />
              <p>
                <strong title={level === "five" ? title : eli5}>
                  {level === "five" ? eli5 : title}
                </strong>{" "}
                <span>
                  {verdictLabel(verdict, guaranteed, level)}
                  {verdict === "not-checked" &&
                    level !== "five" &&
                    result?.reason !== undefined &&
                    `, because ${result.reason}`}
                  {level === "expert" && ` · ${source}`}
                  {result?.verdict === "violated" && (
                    <>
                      {" · "}
                      <button type="button" onClick={() => lab.explanations.explainInvariant(id)}>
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
