import type { NodeId } from "./behavior.ts";
import { topicInfos, type TopicInfo } from "./byzantine.ts";
import { membersOf, type Scenario } from "./scenario.ts";
import { startingSettings, type Settings } from "./settings.ts";
import { scenarioAt, type Choices } from "./variant.ts";

/** The words that a script of one scenario may use. */
export interface ScriptSchema {
  readonly nodes: readonly NodeId[];
  readonly clients: readonly NodeId[];
  readonly parameters: Readonly<Record<string, readonly string[]>>;
  /** The knobs that are turned before the start. */
  readonly atStart: readonly string[];
  readonly rules: readonly string[];
  readonly timers: readonly string[];
  /** What may follow `to`, by the timer. */
  readonly receivers: ReadonlyMap<string, readonly string[]>;
  /** The arguments of each client operation. */
  readonly operations: Readonly<Record<string, readonly ("key" | "value")[]>>;
  readonly keys: readonly string[];
  /** Whom a client may be told to ask for an operation; nobody, where it chooses by itself. */
  servers(client: NodeId, f: string): readonly NodeId[];
  /** Who may betray, by the treachery. */
  readonly byzantineBehaviors: Readonly<Record<string, readonly NodeId[]>>;
  /** What can be lied about. */
  readonly topics: readonly TopicInfo[];
  /** Whether a direction exists. */
  linked(from: NodeId, to: NodeId): boolean;
  /** How a run starts that is given these settings and no others. */
  start(given: Partial<Settings>): Settings;
  /** Why nothing can run under these settings, in one sentence; null when it can. */
  validateSettings(settings: Settings): string | null;
  /** The words of a run with such choices at the start, and with this seed. */
  under(choices: Choices, seed?: number): ScriptSchema;
}

/** The words of a scenario as it stands; `under` others, those of its variants. */
export function scriptSchemaOf(scenario: Scenario): ScriptSchema {
  const specs = new Map(scenario.nodes.map((node) => [node.id, node]));
  const words: ScriptSchema = {
    nodes: scenario.nodes.map((node) => node.id),
    clients: scenario.nodes.filter((node) => node.kind === "client").map((node) => node.id),
    parameters: Object.fromEntries(
      scenario.parameters.map((parameter) => [
        parameter.id,
        parameter.values.map((value) => value.value),
      ]),
    ),
    atStart: scenario.parameters
      .filter((parameter) => parameter.atStart)
      .map((parameter) => parameter.id),
    rules: scenario.rules.map((rule) => rule.id),
    timers: scenario.timers,
    receivers: new Map(Object.entries(scenario.receivers ?? {})),
    operations: Object.fromEntries(
      scenario.operations.map((operation) => [operation.f, operation.arguments]),
    ),
    keys: scenario.keys,
    servers(client, f) {
      const spec = specs.get(client);
      const members = membersOf(scenario.nodes);
      return spec?.behavior.servers?.(f, { config: spec.config, members }) ?? [];
    },
    byzantineBehaviors: Object.fromEntries(
      (scenario.byzantineBehaviors ?? []).map(({ id, kinds }) => [
        id,
        scenario.nodes.filter((node) => kinds.includes(node.kind)).map((node) => node.id),
      ]),
    ),
    topics: topicInfos(scenario),
    linked(from, to) {
      const [a, b] = [specs.get(from), specs.get(to)];
      return a !== undefined && b !== undefined && a !== b && scenario.links(a, b) !== null;
    },
    start: (given) => startingSettings(scenario, given),
    validateSettings: (settings) => scenario.validateSettings?.(settings) ?? null,
    under(choices, seed) {
      const there = scenarioAt(scenario, choices, seed);
      return there === scenario ? words : scriptSchemaOf(there);
    },
  };
  return words;
}
