import { useInPhase, usePage, useRecording } from "../panels/lab-context.ts";
import { AlarmBanner } from "../panels/over-stage/AlarmBanner.tsx";
import { Cover } from "../panels/over-stage/Cover.tsx";
import { Legend } from "../panels/over-stage/Legend.tsx";
import { Readings } from "../panels/over-stage/Readings.tsx";
import { Toaster } from "../panels/over-stage/Toaster.tsx";
import { RecordingTag } from "../panels/recording/RecordingTag.tsx";
import { InHand } from "../panels/toolbar/InHand.tsx";
import styles from "./App.module.css";
import { MenuOnStage } from "./MenuOnStage.tsx";
import { StageView } from "./StageView.tsx";

/** The stage with what lies over it. */
export function StageBox({ legend = true }: { readonly legend?: boolean }) {
  const loading = useInPhase("loading");
  const recording = useRecording();
  // A presentation tells of a violation in its caption, and has the numbers of two runs under their stages.
  const presenter = usePage((page) => page.presenter);
  const compared = usePage((page) => page.compared !== null);
  return (
    <>
      {!presenter && <AlarmBanner />}
      <div id="stage" aria-busy={loading} tabIndex={-1} className={styles.stageBox}>
        {!(presenter && compared) && <Readings />}
        {recording && <RecordingTag recording={recording} />}
        <StageView />
        <InHand />
        {legend && <Legend />}
        <Cover />
        <Toaster />
        <MenuOnStage />
      </div>
    </>
  );
}
