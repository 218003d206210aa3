import { Button } from "../../components/Button.tsx";
import { useLab, usePage } from "../../components/lab-context.ts";
import styles from "./Pane.module.css";

/** Explains why a lab that was entered from a scene has faults that the learner didn't cause, and offers a new run. */
export function ContinuedRun({ lesson }: { readonly lesson: string }) {
  const lab = useLab();
  const isContinued = usePage((page) => page.continued === page.opened);
  if (!isContinued) return null;
  return (
    <section aria-label="Continued run" className={styles.continued}>
      <p>This run continues the lesson’s scene, with its settings and any faults.</p>
      <Button small onClick={() => void lab.loader.open({ freshLab: lesson })}>
        Start fresh
      </Button>
    </section>
  );
}
