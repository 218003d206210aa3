import type { NodeId } from "./behavior.ts";
import { topicInfos, type TopicInfo } from "./byzantine.ts";
import { scenarioAfter } from "./edit.ts";
import type { Intervention } from "./intervention.ts";
import type { ParameterDomain } from "./parameter-range.ts";
import { membersOf, type Scenario } from "./scenario.ts";
import { startingSettings, type Settings } from "./settings.ts";
import { scenarioAt, type Choices } from "./variant.ts";
import { typedNamesOf, type DisplayNames, type TypedName } from "./typed-names.ts";

/** The names and values that are valid in one scenario's scripts. */
export interface ScriptSchema {
  readonly nodes: readonly NodeId[];
  /** The display names that a script can use in place of node IDs. */
  readonly names: readonly TypedName[];
  /** Names for sets of nodes. */
  readonly groups: ReadonlyMap<string, readonly NodeId[]>;
  /** Whether the scenario accepts edits. */
  readonly editable: boolean;
  /** Returns the schema after an intervention, which only an edit changes. @throws EditError */
  after(what: Intervention, running: boolean): ScriptSchema;
  readonly clients: readonly NodeId[];
  readonly parameters: Readonly<Record<string, ParameterDomain>>;
  /** The IDs of the parameters that can be set only before the run starts. */
  readonly atStart: readonly string[];
  readonly rules: readonly string[];
  readonly timers: readonly string[];
  /** Maps a timer's label to the recipients that are valid in `fire <node> <timer> to <recipient>`. */
  readonly receivers: ReadonlyMap<string, readonly string[]>;
  /** The arguments of each client operation. */
  readonly operations: Readonly<Record<string, readonly ("key" | "value")[]>>;
  readonly keys: readonly string[];
  /**
   * Returns the servers that are valid in `client … via <server>` for operation `f`. Empty if the client always chooses
   * the server itself.
   */
  servers(client: NodeId, f: string): readonly NodeId[];
  /** The nodes that can have each Byzantine behavior, by behavior ID. */
  readonly byzantineBehaviors: Readonly<Record<string, readonly NodeId[]>>;
  /** The topics that a Byzantine node can lie about. */
  readonly topics: readonly TopicInfo[];
  /** Returns whether there is a link from node `from` to node `to`. */
  linked(from: NodeId, to: NodeId): boolean;
  /** Returns the initial settings: the given ones, plus defaults for the rest. */
  start(given: Partial<Settings>): Settings;
  /** Returns a one-sentence error if the settings are invalid, otherwise null. */
  validateSettings(settings: Settings): string | null;
  /**
   * Returns the schema for a run that starts with these parameter values and this seed. Both can affect which nodes
   * exist.
   */
  under(choices: Choices, seed?: number): ScriptSchema;
}

/**
 * Builds the script schema of a scenario. Call the result's `under` method to get the schema for particular initial
 * settings.
 */
export function scriptSchemaOf(scenario: Scenario & DisplayNames): ScriptSchema {
  const specs = new Map(scenario.nodes.map((node) => [node.id, node]));
  const schema: ScriptSchema = {
    nodes: scenario.nodes.map((node) => node.id),
    names: typedNamesOf([...specs.keys()], scenario),
    groups: scenario.groups ?? new Map(),
    editable: scenario.edit !== undefined,
    after(what, running) {
      return what.type === "edit" ? scriptSchemaOf(scenarioAfter(scenario, what, running)) : this;
    },
    clients: scenario.nodes.filter((node) => node.kind === "client").map((node) => node.id),
    parameters: Object.fromEntries(
      scenario.parameters.map((parameter) => [parameter.id, parameter]),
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
      const variant = scenarioAt(scenario, choices, seed);
      return variant === scenario ? schema : scriptSchemaOf(variant);
    },
  };
  return schema;
}
