/** Determines which of a toy's outcomes its runs have produced. docs/writing-lessons.md lists the measurements. */
import type { Comparison, ToyOutcome } from "../../lessons/catalog/lesson-scenes.ts";
import { numberOf } from "../../worker/messages/parameter-range.ts";
import type { Run } from "./run.ts";

/** What a toy's conditions can refer to, by a name such as `bottom.violated.agreement`. */
export type Measurements = Readonly<Record<string, unknown>>;

/** Measures a toy's runs at their playheads. `figure` is the ID of the figure on the stage, if there is one. */
export function measureToy(figure: string | null, top: Run, bottom?: Run): Measurements {
  const picture = top.figures[figure ?? ""];
  return {
    ...Object.fromEntries(top.metricValues.map(({ id, value }) => [id, value])),
    set: Object.fromEntries(
      Object.entries(top.settings.parameters).map(([id, value]) => [id, numberOf(value)]),
    ),
    violated: Object.fromEntries(
      top.verdicts.map(({ id, result }) => [id, result.verdict === "violated"]),
    ),
    picture: picture?.type === "illustration" ? picture.facts : picture,
    ...(bottom && { bottom: measureToy(figure, bottom) }),
  };
}

/** Returns a measurement, with 1 for true and 0 for false, or null if the run doesn't have it. */
export function readMeasurement(measurements: Measurements, name: string): unknown {
  let value: unknown = measurements;
  for (const key of name.split("."))
    value = value && Object.hasOwn(value, key) ? (value as Measurements)[key] : null;
  return typeof value === "boolean" ? Number(value) : (value ?? null);
}

function holds([name, operator, operand]: Comparison, measurements: Measurements): boolean {
  const left = readMeasurement(measurements, name);
  const right =
    operand && typeof operand === "object" ? readMeasurement(measurements, operand.name) : operand;
  if (operator === "=") return left === right;
  if (operator === "!=") return left !== right;
  if (typeof left !== "number" || typeof right !== "number") return false;
  return left === right ? operator.endsWith("=") : left < right === operator.startsWith("<");
}

/** Returns the index of the first outcome whose conditions all hold, or -1 if there is none. */
export function findOutcome(outcomes: readonly ToyOutcome[], measurements: Measurements): number {
  return outcomes.findIndex(({ conditions }) =>
    conditions.every((one) => holds(one, measurements)),
  );
}
