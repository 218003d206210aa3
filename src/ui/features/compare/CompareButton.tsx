import { Columns2 } from "lucide-react";
import { useLab, usePage, useRecording } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";

/** Opens the compare dialog, or ends the comparison if one is active. */
export function CompareButton() {
  const lab = useLab();
  const compared = usePage((page) => page.compared !== null);
  // Recordings have their own compare button in `RecordingBar`.
  if (useRecording()) return null;
  return (
    <Button
      variant="plain"
      small
      aria-haspopup={compared ? undefined : "dialog"}
      aria-label={compared ? "Stop comparing" : "Compare two runs"}
      title={compared ? "Stop comparing" : "Compare this run with another one, side by side"}
      pressed={compared}
      onClick={() => (compared ? lab.comparison.compare(null) : lab.overlays.setOverlay("compare"))}
    >
      <Columns2 aria-hidden="true" />
      Compare
    </Button>
  );
}
