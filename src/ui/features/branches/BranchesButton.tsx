import { GitFork } from "lucide-react";
import { useLab, useRun } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";

/** How many futures this run has, once it has more than one; opens the list of them. */
export function BranchesButton() {
  const lab = useLab();
  const count = useRun((run) => run.branches.length);
  if (count < 2) return null;
  return (
    <Button
      look="plain"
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
