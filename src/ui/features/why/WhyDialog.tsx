import { useState } from "react";
import { explainViolation } from "../../store/explain-violation.ts";
import { useLab, usePage } from "../../components/lab-context.ts";
import { violatedInvariant } from "../overlays/highlighted.ts";
import { Button } from "../../components/Button.tsx";
import { Dialog } from "../../components/Dialog.tsx";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";
import { AsyncWhy } from "./Why.tsx";
import styles from "./Why.module.css";

/** A dialog that explains why the current run violated an invariant. */
export function WhyDialog() {
  const lab = useLab();
  const run = usePage((page) => page.shown);
  const invariants = usePage((page) => page.manifest?.invariants) ?? [];
  const explained = usePage((page) => page.explained);
  const [violated] = useState(() => run.verdicts.find(({ id }) => id === explained));
  const [pending] = useState(() => (violated ? explainViolation(lab, violated.id) : null));
  const close = (): void => lab.overlays.setOverlay(null);
  const last =
    violatedInvariant(run)?.id === explained
      ? run.breakReason?.event
      : violated?.result.events?.at(-1);
  const title = invariants.find(({ id }) => id === violated?.id)?.title ?? "the guarantee";
  if (!pending) return null;
  return (
    <Dialog title={`Why “${title}” was violated`} onClose={close}>
      <LazyBoundary fallback={<p role="status">Replaying the run without each possible cause…</p>}>
        <AsyncWhy
          pending={pending}
          onShow={(fact) => {
            close();
            void lab.playbackControls.visit(fact.event);
          }}
          onDone={close}
        />
      </LazyBoundary>
      {last !== undefined && (
        <p className={styles.chain}>
          <Button
            variant="plain"
            onClick={() => {
              close();
              lab.explanations.showCauses(last);
            }}
          >
            Show causal chain
          </Button>
        </p>
      )}
    </Dialog>
  );
}
