import { Hand } from "lucide-react";
import { listHeldItems, isAnythingHeld } from "../../store/held-items.ts";
import { useLab, useRun } from "../../components/lab-context.ts";
import styles from "./Hold.module.css";

/** On a phone, shows the number of pending messages and timers, and opens the list of them. */
export function HoldBar() {
  const lab = useLab();
  const held = useRun(isAnythingHeld);
  const count = useRun((run) => (isAnythingHeld(run) ? listHeldItems(run, null).length : 0));
  if (!held) return null;
  return (
    <button
      type="button"
      aria-haspopup="dialog"
      className={styles.bar}
      onClick={() => lab.page.setState({ sheet: "hold" })}
    >
      <Hand aria-hidden="true" />
      {`Pending messages (${count})`}
    </button>
  );
}
