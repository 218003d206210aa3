import { useEffect } from "react";
import { useStore } from "zustand";
import { RunChecker, type Checked } from "../../store/run-checker.ts";
import type { Lab } from "../../store/lab.ts";
import { useLab } from "../../components/lab-context.ts";

/** One judge for each laboratory, no matter who looks at what it says. */
const checkers = new WeakMap<Lab, RunChecker>();

function checkerOf(lab: Lab): RunChecker {
  let checker = checkers.get(lab);
  if (!checker) checkers.set(lab, (checker = new RunChecker(lab)));
  return checker;
}

/** What is known of the run's history; it is judged for as long as somebody looks. */
export function useRunChecker(): Checked {
  const checker = checkerOf(useLab());
  useEffect(() => checker.watch(), [checker]);
  return useStore(checker.checked);
}
