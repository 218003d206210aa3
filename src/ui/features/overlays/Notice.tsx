import { X } from "lucide-react";
import { useInPhase, useLab, usePage } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import styles from "./OverStage.module.css";

/** What is worth knowing of the run that was opened; it stays until it is closed. */
export function Notice() {
  const lab = useLab();
  const notice = usePage((page) => page.notice);
  const failed = useInPhase("failed");
  if (notice === null || failed) return null;
  return (
    <div role="status" className={styles.notice}>
      <p>{notice}</p>
      <Button
        look="plain"
        small
        aria-label="Dismiss"
        onClick={() => lab.page.setState({ notice: null })}
      >
        <X aria-hidden="true" />
      </Button>
    </div>
  );
}
