import { GitFork } from "lucide-react";
import { useLab, useRun } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";

/** Shows the number of branches and opens the branches dialog. Hidden while the run has only one branch. */
export function BranchesButton() {
  const lab = useLab();
  const count = useRun((run) => run.branches.length);
  if (count < 2) return null;
  return (
    <Button
      variant="plain"
      small
      aria-haspopup="dialog"
      aria-label={`Branches (${count})`}
      title="Switch, rename, compare, or delete branches"
      onClick={() => lab.overlays.setOverlay("branches")}
    >
      <GitFork aria-hidden="true" />
      {count}
    </Button>
  );
}
