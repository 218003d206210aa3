import { MainSetting } from "../features/lab/MainSetting.tsx";
import { useLab, usePage, useRecording } from "../components/lab-context.ts";
import { Button } from "../components/Button.tsx";
import { LazyBoundary } from "../components/LazyBoundary.tsx";
import { RecordingBar } from "../features/recording/lazy.ts";
import styles from "./Workspace.module.css";

/** The bar above the canvas. It appears only for a recording of a real system or a side-by-side comparison. */
export function RunBar({ narrow = false }: { readonly narrow?: boolean }) {
  const lab = useLab();
  const recording = useRecording();
  const compared = usePage((page) => page.compared !== null);
  if (recording)
    return (
      <LazyBoundary>
        <RecordingBar recording={recording} />
      </LazyBoundary>
    );
  if (!compared) return null;
  return (
    <div className={styles.runBar}>
      <MainSetting narrow={narrow} />
      <Button onClick={() => lab.comparison.compare(null)}>Stop comparing</Button>
    </div>
  );
}
