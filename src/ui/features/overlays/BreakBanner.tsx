import { OctagonAlert, TriangleAlert } from "lucide-react";
import { useHasCauses, useLab, usePage, useRun, useWording } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import { highlightedNodes, violatedInvariant } from "./highlighted.ts";
import styles from "./Overlays.module.css";

/** Says which invariant violation or node error stopped the run. The user can ask why, rewind, or continue. */
export function BreakBanner() {
  const lab = useLab();
  const breakReason = useRun((run) => run.breakReason);
  const run = usePage((page) => page.shown);
  const wording = useWording();
  const invariants = usePage((page) => page.manifest?.invariants) ?? [];
  const isEmbedded = usePage((page) => page.embed !== null);
  const hasCauses = useHasCauses();
  if (!breakReason) return null;
  const violated = violatedInvariant(run);
  const title = invariants.find((invariant) => invariant.id === violated?.id)?.title;
  const involved = highlightedNodes(run);
  const violation = breakReason.type === "violation";
  const Icon = violation ? OctagonAlert : TriangleAlert;
  const head = violation
    ? title === undefined
      ? "Guarantee violated."
      : `Guarantee violated: ${title}.`
    : "Program error.";
  // If the message starts with the same text as the banner's heading, remove that text so that it doesn't appear twice.
  const message = breakReason[wording].startsWith(`${head} `)
    ? breakReason[wording].slice(head.length + 1)
    : breakReason[wording];
  return (
    <section role="alert" aria-label="The run has stopped" className={styles.banner}>
      <Icon aria-hidden="true" />
      <p>
        <strong>{head}</strong> {message}{" "}
        {involved.length > 0 && (
          <span className={styles.involved}>{`See ${involved.join(", ")}.`}</span>
        )}
      </p>
      <div className={styles.buttons}>
        {!isEmbedded && hasCauses && (
          <Button
            variant="act"
            small
            onClick={() =>
              violated
                ? lab.explanations.explainInvariant(violated.id)
                : lab.explanations.showCauses(breakReason.event)
            }
          >
            Why?
          </Button>
        )}
        {!isEmbedded && violated?.id === "linearizable" && (
          <Button small onClick={() => lab.explanations.showProof("linearizable")}>
            Show evidence
          </Button>
        )}
        <Button small onClick={() => void lab.playbackControls.step(-1)}>
          Rewind
        </Button>
        <Button small onClick={() => lab.playbackControls.play()}>
          Continue
        </Button>
      </div>
    </section>
  );
}
