import { Check, X } from "lucide-react";
import { useStore } from "zustand";
import type { ComparisonRun } from "../../store/comparison-run.ts";
import type { Compared } from "../../store/slices/comparison.ts";
import type { Run } from "../../store/run.ts";
import { useRun } from "../../components/lab-context.ts";
import { MEASURES } from "../measures.ts";
import { ScrollRegion } from "../../components/ScrollRegion.tsx";
import { DESIGN_MEASURES } from "../sandbox/design-measures.ts";
import { shownVerdict } from "../verdicts/status.ts";
import styles from "./Compare.module.css";

/** Shows the counters and violated invariants of the two compared runs, one row per run. */
export function CompareTable(props: {
  readonly compared: Compared;
  readonly comparisonRun: ComparisonRun;
}) {
  const left = useRun((run) => run);
  const right = useStore(props.comparisonRun.shown);
  const isDesign = left.status !== null;
  const measures = isDesign
    ? DESIGN_MEASURES
    : MEASURES.map((one) => ({ ...one, of: (run: Run) => one.of(run.counters) }));
  return (
    <section aria-label="Two runs compared" className={styles.compare}>
      <ScrollRegion label="Results" className={styles.scroll}>
        <table>
          <thead>
            <tr>
              <th scope="col">{isDesign ? "Whole run" : <span className="hidden">Run</span>}</th>
              {measures.map(({ label, help }) => (
                <th key={label} scope="col" title={help}>
                  {label}
                </th>
              ))}
              {!isDesign && <th scope="col">guarantees</th>}
            </tr>
          </thead>
          <tbody>
            <tr>
              <th scope="row">{props.compared.left}</th>
              {measures.map(({ label, of }) => (
                <td key={label}>{of(left)}</td>
              ))}
              {!isDesign && (
                <td>
                  <Invariants run={left} />
                </td>
              )}
            </tr>
            <tr>
              <th scope="row">{props.compared.right}</th>
              {measures.map(({ label, of }) => (
                <td key={label} data-other={of(right) !== of(left)}>
                  {of(right)}
                </td>
              ))}
              {!isDesign && (
                <td>
                  <Invariants run={right} />
                </td>
              )}
            </tr>
          </tbody>
        </table>
      </ScrollRegion>
    </section>
  );
}

function Invariants({ run }: { readonly run: Run }) {
  const violated = violatedInvariants(run);
  const nameOf = (id: string): string => id.replaceAll("-", " ");
  if (violated.length === 0) {
    return (
      <span className={styles.holds}>
        <Check aria-hidden="true" /> none violated
      </span>
    );
  }
  return (
    <ul>
      {violated.map(({ id, guaranteed }) => (
        <li key={id} className={guaranteed ? styles.violated : styles.expected}>
          {guaranteed ? <X aria-hidden="true" /> : null}
          {guaranteed ? "violated" : "violated, but not guaranteed"}: {nameOf(id)}
        </li>
      ))}
    </ul>
  );
}

/**
 * Returns the invariants that a run has violated. Those that the system guarantees under the run's settings come first.
 */
function violatedInvariants(
  run: Run,
): readonly { readonly id: string; readonly guaranteed: boolean }[] {
  return run.verdicts
    .filter((verdict) => shownVerdict(verdict) === "violated")
    .map(({ id, guaranteed }) => ({ id, guaranteed }))
    .toSorted((a, b) => Number(b.guaranteed) - Number(a.guaranteed));
}
