/**
 * Generates runs that ignore the protocol's fault model: random parameter values, one-way and partial partitions, slow
 * nodes, and wiped disks, some of which are never repaired. No check may blame the protocol for such a run unless the
 * protocol really guarantees the property, so every guaranteed violation is a bug in the protocol or in the check.
 */
import type { NodeId } from "../sim/behavior.ts";
import { formatInRange, numberOf, parseParameterValue, stepOf } from "../sim/parameter-range.ts";
import { between, drawAt, happens, pick, streamOf, type RandomValue } from "../sim/random.ts";
import { Run } from "../sim/run.ts";
import type { Scenario } from "../sim/scenario.ts";
import { scriptSchemaOf } from "../sim/script-schema.ts";
import { parseScript } from "../sim/script.ts";
import { areSettingsValid, startingSettings, type Parameter } from "../sim/settings.ts";
import { MILLISECOND, SECOND, formatDuration, type Micros } from "../sim/time.ts";
import { scenarioAt } from "../sim/variant.ts";

type Random = () => RandomValue;

/** Faults begin within this much simulated time. The run then continues for the scenario's recovery period. */
const FAULT_PERIOD: Micros = 15 * SECOND;

/** Returns the script of this seed's stress run. The same scenario and seed always give the same script. */
export function stressScript(scenario: Scenario, seed: number): string {
  const stream = streamOf(seed, "stress");
  let draws = 0;
  const random: Random = () => drawAt(stream, 0, draws++);
  const parameters = randomParameters(scenario, random);
  const variant = scenarioAt(scenario, parameters, seed);
  const steps: { readonly at: Micros; readonly line: string }[] = [];
  for (let left = between(random(), 1, 4); left > 0; left--) {
    const at = between(random(), 500, FAULT_PERIOD / MILLISECOND) * MILLISECOND;
    const { inject, repair } = randomFault(variant, random);
    const repairedAt = at + between(random(), 100, 8_000) * MILLISECOND;
    steps.push(...inject.map((line) => ({ at, line })));
    if (happens(random(), 0.7)) steps.push(...repair.map((line) => ({ at: repairedAt, line })));
  }
  steps.sort((a, b) => a.at - b.at);
  return [
    `scenario ${scenario.id}`,
    `seed ${seed}`,
    ...Object.entries(parameters).map(([id, value]) => `set ${id} ${value}`),
    ...steps.map(({ at, line }) => `at ${formatDuration(at)} ${line}`),
    `until ${formatDuration(steps.at(-1)!.at + 2 * variant.recovery + 10 * SECOND)}`,
  ].join("\n");
}

/** Changes about half of the parameters, skipping any change that the scenario rejects. */
function randomParameters(scenario: Scenario, random: Random): Record<string, string> {
  let parameters: Record<string, string> = {};
  for (const parameter of scenario.parameters) {
    if (happens(random(), 0.5)) continue;
    const next = { ...parameters, [parameter.id]: randomValue(parameter, random) };
    if (areSettingsValid(scenario, startingSettings(scenario, { parameters: next })))
      parameters = next;
  }
  return parameters;
}

/** Picks a listed value or a number in the parameter's range. It stays below any value that is marked as costly. */
function randomValue(parameter: Parameter, random: Random): string {
  const { range, values } = parameter;
  const cheap = values.filter(({ costly }) => !costly).map(({ value }) => value);
  if (!range || happens(random(), 0.25)) return pick(random(), cheap);
  const numbers = cheap.map(numberOf).filter((number) => !Number.isNaN(number));
  const min = numberOf(range.min);
  const max = cheap.length < values.length ? Math.max(min, ...numbers) : numberOf(range.max);
  const step = stepOf(range);
  const number = min + step * between(random(), 0, Math.floor((max - min) / step));
  const parsed = parseParameterValue(parameter, formatInRange(number, range));
  return "value" in parsed ? parsed.value : cheap[0]!;
}

/** The script lines that inject a fault, and those that repair it. */
export interface Fault {
  readonly inject: readonly string[];
  readonly repair: readonly string[];
}

/** Lists the ways in which one node can fail, by name. A partial partition cuts its link to `neighbor`. */
export function faultsOf(
  scenario: Scenario,
  node: NodeId,
  neighbor = neighborsOf(scenario, node)[0],
): Readonly<Record<string, Fault>> {
  const neighbors = neighborsOf(scenario, node);
  const specs = new Map(scenario.nodes.map((spec) => [spec.id, spec]));
  const servers = neighbors.filter((id) => specs.get(id)!.kind !== "client");
  // On a ring, links go only one way, so the nodes that send to this one aren't its neighbors.
  const senders = scenario.nodes
    .filter(
      (from) =>
        from.id !== node &&
        from.kind !== "client" &&
        scenario.links(from, specs.get(node)!) !== null,
    )
    .map(({ id }) => id);
  const cut = (links: readonly string[]): Fault => ({
    inject: links.map((link) => `cut ${link}`),
    repair: links.map((link) => `heal ${link}`),
  });
  return {
    crash: { inject: [`crash ${node}`], repair: [`restart ${node}`] },
    "wiped disk": { inject: [`crash ${node}`], repair: [`restart ${node} wiped`] },
    pause: { inject: [`pause ${node}`], repair: [`resume ${node}`] },
    slow: { inject: [`slow ${node} 500ms`], repair: [`slow ${node} 0ms`] },
    ...(neighbor !== undefined && {
      isolated: cut(neighbors.map((id) => `${node}-${id}`)),
      "partial partition": cut([`${node}-${neighbor}`]),
      "one-way cut": cut([`${node}>${neighbor}`]),
    }),
    ...(servers.length > 0 && {
      "can’t receive from servers": cut(senders.map((id) => `${id}>${node}`)),
      "can’t send to servers": cut(servers.map((id) => `${node}>${id}`)),
    }),
  };
}

function neighborsOf(scenario: Scenario, node: NodeId): readonly NodeId[] {
  const self = scenario.nodes.find(({ id }) => id === node)!;
  return scenario.nodes
    .filter((other) => other !== self && scenario.links(self, other) !== null)
    .map(({ id }) => id);
}

function randomFault(scenario: Scenario, random: Random): Fault {
  if (happens(random(), 0.1))
    return { inject: [`loss all ${between(random(), 1, 30)}%`], repair: ["loss all 0%"] };
  if (happens(random(), 0.1))
    return { inject: [`latency all ${between(random(), 1, 600)}ms`], repair: [] };
  const { id } = pick(random(), scenario.nodes);
  const neighbors = neighborsOf(scenario, id);
  const neighbor = neighbors.length === 0 ? undefined : pick(random(), neighbors);
  return pick(random(), Object.values(faultsOf(scenario, id, neighbor)));
}

/**
 * Plays a script to its `until` time and describes the first problem, or returns null. A problem is a violation of a
 * guaranteed invariant, an exception in protocol code, or a metric that isn't a finite number.
 *
 * @param maxSteps - Ends the run early, so that a heavy workload can't use up the whole time budget.
 */
export function findProblem(scenario: Scenario, text: string, maxSteps = 150_000): string | null {
  const script = parseScript(text, scriptSchemaOf(scenario));
  const run = new Run(scenario, script);
  while (run.time < script.until! && run.world.steps < maxSteps) {
    const stop = run.advance(Math.min(script.until!, run.time + SECOND / 10));
    const event = stop && run.event(stop.event);
    if (event?.type === "error") return `${event.node} threw: ${event.data.error}`;
    if (event?.type === "verdict")
      return `${event.data.monitor} is violated at ${formatDuration(event.time)}: ${event.data.result.expert}`;
  }
  const { world } = run;
  const broken = run.scenario.metrics
    .flatMap((metric, i) => metric.read(world.metrics[i], world))
    .find(({ value }) => value !== null && !Number.isFinite(value));
  return broken ? `the metric ${broken.id} is ${broken.value}` : null;
}
