import { useLab, usePage } from "../../components/lab-context.ts";
import { Segmented } from "../../components/Segmented.tsx";
import styles from "./Sandbox.module.css";

/** Sets what a gesture on the canvas means. */
export function ModeSwitch() {
  const lab = useLab();
  const mode = usePage((page) => page.sandboxMode);
  return (
    <div className={styles.mode} data-mode={mode}>
      <Segmented
        prominent
        name="Mode"
        choices={[
          { value: "build", label: "Build", title: "Select, move, and wire components" },
          { value: "break", label: "Break", title: "Crash machines and cut wires" },
        ]}
        value={mode}
        onChange={(next) => lab.sandbox.setMode(next)}
      />
    </div>
  );
}
