import type { FaultExplanation, LabGuide } from "../../sdk/teaching/lab-guide.ts";
import type { ActiveFault } from "./active-faults.ts";
import type { RunSnapshot } from "./activity.ts";
import type { Manifest } from "./manifest.ts";

/** Returns the first of a lab guide's explanations whose conditions all hold at the playhead. */
export function findExplanation(
  { explanations }: Pick<LabGuide, "explanations">,
  run: RunSnapshot,
  nodes: Manifest["nodes"],
  faults: readonly ActiveFault[],
): FaultExplanation | undefined {
  const { parameters, rules } = run.settings;
  // A rule can share its ID with a parameter, as a timeout does with its length.
  const valueOf = (id: string): string => (rules[id] === false ? "off" : (parameters[id] ?? "on"));
  const kinds = new Map(nodes.map(({ id, kind }) => [id, kind]));
  const stopped = nodes.filter(({ id }) => run.nodes.get(id)?.status !== "up");
  const count = (among: typeof nodes, wanted: string): number =>
    among.filter(({ kind }) => kind === wanted).length;
  const hasFault = {
    none: faults.length === 0,
    crash: stopped.length > count(stopped, "client"),
    network: faults.some(({ type }) => type === "network"),
  };
  const isCut = (a: string, b: string): boolean =>
    run.network.cut.some(({ from, to }) => kinds.get(from) === a && kinds.get(to) === b);
  const isInRange = (limits: NonNullable<FaultExplanation["metric"]>): boolean => {
    const value = run.metricValues.find(({ id }) => id === limits.id)?.value ?? NaN;
    return (limits.atLeast ?? -Infinity) <= value && value <= (limits.atMost ?? Infinity);
  };
  return explanations.find(
    ({ settings = {}, fault, down, noMajority, cut, metric }) =>
      Object.entries(settings).every(([id, value]) => valueOf(id) === value) &&
      (!fault || hasFault[fault]) &&
      (!down || count(stopped, down) > 0) &&
      (!noMajority || count(stopped, noMajority) >= Math.max(1, count(nodes, noMajority) / 2)) &&
      (!cut || isCut(cut[0], cut[1]) || isCut(cut[1], cut[0])) &&
      (!metric || isInRange(metric)),
  );
}
