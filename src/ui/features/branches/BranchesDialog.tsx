import { Columns2, Trash2 } from "lucide-react";
import { useState } from "react";
import type { BranchFrame } from "../../../worker/messages/frame.ts";
import { useLab, useRun } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import { Dialog } from "../../components/Dialog.tsx";
import { seconds } from "../times.ts";
import styles from "./Branches.module.css";
import { plural } from "../../../sim/text/plural.ts";

/** Lists the run's branches, with controls to switch to, rename, compare, or delete each one. */
export function BranchesDialog() {
  const lab = useLab();
  const played = useRun((run) => run.end);
  const reported = useRun((run) => run.branches);
  // Use the live end time for the current branch. The end time from the worker goes stale during playback.
  const branches = reported.map((branch) => (branch.current ? { ...branch, end: played } : branch));
  const end = Math.max(1, ...branches.map((branch) => branch.end));
  return (
    <Dialog title="Branches" onClose={() => lab.overlays.setOverlay(null)}>
      <div className={styles.branches}>
        <p>
          When you rewind and do something different, you create a new branch. You can switch back
          to the old one at any time.
        </p>
        <ul>
          {branches.toReversed().map((branch) => (
            <BranchLine key={branch.id} branch={branch} end={end} />
          ))}
        </ul>
      </div>
    </Dialog>
  );
}

function BranchLine({ branch, end }: { readonly branch: BranchFrame; readonly end: number }) {
  const lab = useLab();
  const count = branch.interventions.length;
  return (
    <li aria-current={branch.current} aria-label={branch.label}>
      <Name key={branch.label} branch={branch} />
      <span className={styles.about}>
        {[
          branch.parent === null ? "from the start" : `branched at ${seconds(branch.from)}`,
          `played to ${seconds(branch.end)}`,
          count === 0 ? "no actions" : plural(count, "{n} action", "{n} actions"),
        ].join(", ")}
      </span>
      <span className={styles.bar} aria-hidden="true">
        <span
          style={{
            left: `${(branch.from / end) * 100}%`,
            width: `${((branch.end - branch.from) / end) * 100}%`,
          }}
        />
      </span>
      <span className={styles.buttons}>
        {branch.current ? (
          <strong>Current branch</strong>
        ) : (
          <>
            <Button
              small
              onClick={() => {
                void lab.branches.switchBranch(branch.id);
                lab.overlays.setOverlay(null);
              }}
            >
              Switch to branch
            </Button>
            <Button
              small
              onClick={() => {
                lab.comparison.compare({
                  beside: { branch: branch.id },
                  left: "this branch",
                  right: branch.label,
                });
                lab.overlays.setOverlay(null);
              }}
            >
              <Columns2 aria-hidden="true" />
              Compare
            </Button>
            <Button
              small
              variant="plain"
              aria-label={`Delete branch: ${branch.label}`}
              title="Delete branch"
              onClick={() => void lab.branches.dropBranch(branch.id)}
            >
              <Trash2 aria-hidden="true" />
            </Button>
          </>
        )}
      </span>
    </li>
  );
}

/**
 * A text field for renaming a branch of the run. Clearing it restores the default name, which describes the
 * intervention that started the branch.
 */
function Name({ branch }: { readonly branch: BranchFrame }) {
  const lab = useLab();
  const [name, setName] = useState(branch.label);
  const save = (): void => {
    if (name !== branch.label) void lab.branches.nameBranch(branch.id, name);
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        save();
      }}
    >
      <input
        aria-label={`Branch name: ${branch.label}`}
        title="Type to rename this branch"
        maxLength={60}
        value={name}
        onChange={(event) => setName(event.target.value)}
        onBlur={save}
      />
    </form>
  );
}
