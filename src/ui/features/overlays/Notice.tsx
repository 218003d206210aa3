import { X } from "lucide-react";
import { useInPhase, useLab, usePage } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import styles from "./Overlays.module.css";

/** Shows a notice about the run that was just opened, until the user dismisses it. */
export function Notice() {
  const lab = useLab();
  const notice = usePage((page) => page.notice);
  const failed = useInPhase("failed");
  if (notice === null || failed) return null;
  return (
    <div role="status" className={styles.notice}>
      <p>{notice}</p>
      <Button
        variant="plain"
        small
        aria-label="Dismiss"
        onClick={() => lab.page.setState({ notice: null })}
      >
        <X aria-hidden="true" />
      </Button>
    </div>
  );
}
