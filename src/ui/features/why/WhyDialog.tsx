import { useState } from "react";
import { explainBreak } from "../../store/explaining.ts";
import { useLab, usePage } from "../../components/lab-context.ts";
import { brokenInvariant } from "../overlays/highlighted.ts";
import { Button } from "../../components/Button.tsx";
import { Dialog } from "../../components/Dialog.tsx";
import { Part } from "../../components/LazyBoundary.tsx";
import { AskedWhy } from "./Why.tsx";
import styles from "./Why.module.css";

/** A dialog that explains why the current run violated an invariant. */
export function WhyDialog() {
  const lab = useLab();
  const run = usePage((page) => page.shown);
  const invariants = usePage((page) => page.manifest?.invariants) ?? [];
  const explained = usePage((page) => page.explained);
  const [broken] = useState(() => run.verdicts.find(({ id }) => id === explained));
  const [asked] = useState(() => (broken ? explainBreak(lab, broken.id) : null));
  const close = (): void => lab.overlays.setOverlay(null);
  const last =
    brokenInvariant(run)?.id === explained ? run.breakReason?.event : broken?.result.events?.at(-1);
  const title = invariants.find(({ id }) => id === broken?.id)?.title ?? "the guarantee";
  if (!asked) return null;
  return (
    <Dialog title={`Why “${title}” was violated`} onClose={close}>
      <Part fallback={<p role="status">Replaying the run without each possible cause…</p>}>
        <AskedWhy
          asked={asked}
          onShow={(fact) => {
            close();
            void lab.transport.visit(fact.event);
          }}
          onDone={close}
        />
      </Part>
      {last !== undefined && (
        <p className={styles.chain}>
          <Button
            look="plain"
            onClick={() => {
              close();
              lab.explanations.askWhy(last);
            }}
          >
            Show causal chain
          </Button>
        </p>
      )}
    </Dialog>
  );
}
