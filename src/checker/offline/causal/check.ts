/**
 * Builds a complete checker from a consistency condition that assumes we know which write each read saw. The checker
 * searches for a matching of reads to writes that satisfies the condition. If there is none, it minimizes the evidence
 * and describes the violation.
 */
import type { Checker } from "../checker.ts";
import { orderOfAll } from "../linearizable/check.ts";
import { startingAs } from "../../models/starting.ts";
import { BudgetTracker } from "../order/budget.ts";
import { outOfBudget } from "../../describe.ts";
import type { Consistency, Verdict } from "../../verdict.ts";
import { accessesOf, whyNotRegisters, NOBODY, type Accesses } from "./accesses.ts";
import { evidenceOf } from "./witness.ts";
import { Limits } from "./limits.ts";
import type { Pattern, Sources } from "./pattern.ts";
import { explain, type Condition } from "./sources.ts";
import { describe } from "./describe.ts";

/**
 * The maximum number of reads and writes to check. The limit exists because checking each process has quadratic cost.
 */
const MAX_ACCESSES = 20_000;
/** A history counts as expensive to check if it has more reads and writes than this and writes a value twice. */
const LONG = 500;
/** Expensive histories get a quick linearizability check first. This is its budget, in search states per operation. */
const SHORTCUT = 10;

export function checker(consistency: Consistency, condition: Condition): Checker {
  const nothingFromThinAir: Condition = (accesses, sources, limits) =>
    thinAirRead(accesses, sources) ?? condition(accesses, sources, limits);
  return {
    consistency,
    applies: (history) => whyNotRegisters(history),
    check: (history, model, budget) => {
      const accesses = accessesOf(history);
      if (isCostly(accesses)) {
        // Try a shortcut first. A linearizable history satisfies every model checked here, and linearizability is quick
        // to confirm.
        const tracker = new BudgetTracker(budget).atMost(SHORTCUT * history.operations.length);
        if (orderOfAll(history.operations, startingAs(model, history), tracker))
          return { consistency, answer: "yes", eli5: "", expert: "", explored: tracker.explored };
      }
      if (accesses.list.length > MAX_ACCESSES) return tooLong(consistency, accesses);
      const limits = new Limits(budget);
      const explained = explain(accesses, nothingFromThinAir, limits);
      const { answer } = explained;
      const { explored } = limits;
      if (answer === "yes") return { consistency, answer, eli5: "", expert: "", explored };
      if (answer === "unknown") return spent(consistency, accesses, limits);
      const evidence = evidenceOf(history, accesses, explained, nothingFromThinAir, budget);
      return {
        consistency,
        answer,
        evidence: evidence.ids,
        ...describe(history, consistency, evidence),
        explored,
      };
    },
  };
}

/** Looks for a read of a value that was never written, which every consistency model forbids. */
function thinAirRead({ list }: Accesses, sources: Sources): Pattern | null {
  const read = list.findIndex((access, index) => !access.writes && sources[index] === NOBODY);
  return read < 0 ? null : { name: "ThinAirRead", accesses: [read], read };
}

function tooLong(consistency: Consistency, { list }: Accesses): Verdict {
  return {
    consistency,
    answer: "unknown",
    eli5: "The history is too long to check.",
    expert: `The history has ${list.length} reads and writes; the limit for checking ${consistency} is ${MAX_ACCESSES}.`,
    explored: 0,
  };
}

function repeatsValues({ list }: Accesses): boolean {
  return list.some(({ candidates }) => candidates.length > 1);
}

function isCostly(accesses: Accesses): boolean {
  return accesses.list.length > (repeatsValues(accesses) ? LONG : MAX_ACCESSES);
}

function spent(
  consistency: Consistency,
  accesses: Accesses,
  { explored, reached }: Limits,
): Verdict {
  const { eli5, expert } = outOfBudget(reached === "memory");
  const hint = repeatsValues(accesses)
    ? " Values were written more than once; unique values make this check much cheaper."
    : "";
  return {
    consistency,
    answer: "unknown",
    eli5,
    expert: expert + hint,
    explored,
  };
}
