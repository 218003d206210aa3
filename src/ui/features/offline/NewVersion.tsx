import { RefreshCw } from "lucide-react";
import { useLab, usePage } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import styles from "./NewVersion.module.css";
import { reloadIntoRun } from "../../components/reload.ts";

/**
 * Offers to reload into a new version of the app. The run continues in the meantime and is restored after the reload.
 */
export function NewVersion() {
  const lab = useLab();
  const waits = usePage((page) => page.update);
  if (!waits) return null;
  return (
    <div role="status" className={styles.offer}>
      <RefreshCw aria-hidden="true" />
      <p>A new version is available. Reloading won’t lose your run.</p>
      <Button variant="act" small onClick={() => void reloadIntoRun(lab)}>
        Reload
      </Button>
      <Button variant="plain" small onClick={() => lab.page.setState({ update: false })}>
        Later
      </Button>
    </div>
  );
}
