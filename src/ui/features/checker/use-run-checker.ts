import { useEffect } from "react";
import { useStore } from "zustand";
import { RunChecker, type Checked } from "../../store/run-checker.ts";
import type { Lab } from "../../store/lab.ts";
import { useLab } from "../../components/lab-context.ts";

/** One checker per lab, shared by all components that show its results. */
const checkers = new WeakMap<Lab, RunChecker>();

function checkerOf(lab: Lab): RunChecker {
  let checker = checkers.get(lab);
  if (!checker) checkers.set(lab, (checker = new RunChecker(lab)));
  return checker;
}

/**
 * Returns the check results for the run's history. The checker runs only while a component that uses this hook is
 * mounted.
 */
export function useRunChecker(): Checked {
  const checker = checkerOf(useLab());
  useEffect(() => checker.watch(), [checker]);
  return useStore(checker.checked);
}
