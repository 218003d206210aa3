import { Columns2, Trash2 } from "lucide-react";
import { useState } from "react";
import type { LaneFrame } from "../../wire/frame.ts";
import { useLab, useRun } from "../lab-context.ts";
import { Button } from "../parts/Button.tsx";
import { Dialog } from "../parts/Dialog.tsx";
import { seconds } from "../times.ts";
import styles from "./Lanes.module.css";
import { plural } from "../../text/plural.ts";

/** Every future of this run: go over to it, name it, compare it, let it go. */
export function LanesDialog() {
  const lab = useLab();
  const played = useRun((run) => run.end);
  const told = useRun((run) => run.lanes);
  // How far a lane has been played is told when the lanes change; the present one plays on meanwhile.
  const lanes = told.map((lane) => (lane.current ? { ...lane, end: played } : lane));
  const end = Math.max(1, ...lanes.map((lane) => lane.end));
  return (
    <Dialog title="Branches" onClose={() => lab.overlays.setOverlay(null)}>
      <div className={styles.lanes}>
        <p>
          When you rewind and do something different, you create a new branch. You can switch back
          to the old one at any time.
        </p>
        <ul>
          {lanes.toReversed().map((lane) => (
            <LaneLine key={lane.id} lane={lane} end={end} />
          ))}
        </ul>
      </div>
    </Dialog>
  );
}

function LaneLine({ lane, end }: { readonly lane: LaneFrame; readonly end: number }) {
  const lab = useLab();
  const count = lane.interventions.length;
  return (
    <li aria-current={lane.current} aria-label={lane.label}>
      <Name key={lane.label} lane={lane} />
      <span className={styles.about}>
        {[
          lane.parent === null ? "from the start" : `branched at ${seconds(lane.from)}`,
          `played to ${seconds(lane.end)}`,
          count === 0 ? "no actions" : plural(count, "{n} action", "{n} actions"),
        ].join(", ")}
      </span>
      <span className={styles.bar} aria-hidden="true">
        <span
          style={{
            left: `${(lane.from / end) * 100}%`,
            width: `${((lane.end - lane.from) / end) * 100}%`,
          }}
        />
      </span>
      <span className={styles.buttons}>
        {lane.current ? (
          <strong>Current branch</strong>
        ) : (
          <>
            <Button
              small
              onClick={() => {
                void lab.lanes.switchLane(lane.id);
                lab.overlays.setOverlay(null);
              }}
            >
              Switch to branch
            </Button>
            <Button
              small
              onClick={() => {
                lab.comparison.compare({
                  beside: { lane: lane.id },
                  left: "this branch",
                  right: lane.label,
                });
                lab.overlays.setOverlay(null);
              }}
            >
              <Columns2 aria-hidden="true" />
              Compare
            </Button>
            <Button
              small
              look="plain"
              aria-label={`Delete branch: ${lane.label}`}
              title="Delete branch"
              onClick={() => void lab.lanes.dropLane(lane.id)}
            >
              <Trash2 aria-hidden="true" />
            </Button>
          </>
        )}
      </span>
    </li>
  );
}

/** Its name, to be written over; empty, it goes back to what started it. */
function Name({ lane }: { readonly lane: LaneFrame }) {
  const lab = useLab();
  const [name, setName] = useState(lane.label);
  const save = (): void => {
    if (name !== lane.label) void lab.lanes.nameLane(lane.id, name);
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        save();
      }}
    >
      <input
        aria-label={`Branch name: ${lane.label}`}
        title="Type to rename this branch"
        maxLength={60}
        value={name}
        onChange={(event) => setName(event.target.value)}
        onBlur={save}
      />
    </form>
  );
}
