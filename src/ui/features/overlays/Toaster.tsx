import { X } from "lucide-react";
import { useEffect } from "react";
import { useLab, usePage } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import styles from "./Overlays.module.css";

/** Returns how long a toast stays, in wall ms. Longer text stays longer. */
const toastDuration = (text: string): number => 4_000 + text.length * 60;

/** Shows temporary messages over the canvas, usually to explain why an action was rejected. */
export function Toaster() {
  const lab = useLab();
  const toast = usePage((page) => page.toast);
  useEffect(() => {
    if (!toast) return;
    const timer = setTimeout(() => lab.page.setState({ toast: null }), toastDuration(toast.text));
    return () => clearTimeout(timer);
  }, [toast, lab]);
  return (
    <div role="status">
      {toast && (
        <div key={toast.id} data-tone={toast.tone} className={styles.toast}>
          <span>{toast.text}</span>
          <Button
            variant="plain"
            small
            aria-label="Dismiss"
            onClick={() => lab.page.setState({ toast: null })}
          >
            <X aria-hidden="true" />
          </Button>
        </div>
      )}
    </div>
  );
}
