/** Applies one script line to a design. This is the only way that a design changes. */
import { EditError } from "../../sim/edit.ts";
import { unknownWord } from "../../sim/suggest.ts";
import {
  componentNamed,
  EMPTY_DESIGN,
  LIMITS,
  nodesOf,
  settingsOf,
  type Component,
  type Design,
  type Wire,
} from "./design.ts";
import { isKind, KINDS, NETWORK } from "./kinds.ts";
import { parseValue, valueOf, type SettingTable, type Values } from "./settings.ts";
import { unquote, wordsOf } from "./text.ts";
import { wireSettings, wiringProblem } from "./wires.ts";

const USAGE: Readonly<Record<string, string>> = {
  add: "add api service instances=3",
  wire: "wire api db timeout=200ms",
  unwire: "unwire api db",
  remove: "remove api",
  set: "set api.threads 32, or set api>db.timeout 200ms",
  place: "place api 400 200",
};

export const MAX_LABEL_LENGTH = 40;
const MAX_COORDINATE = 10_000;
/** Words that mean something else in scripts. */
const RESERVED = ["network", "all", "timers", "none", "timeout"];

/** Suggests a kind in place of an unknown one. Lessons do without it, because its dictionary is large. */
type KindMeantBy = (word: string) => string | undefined;
type Assignments = readonly (readonly [id: string, value: string])[];

/**
 * Returns the design after a line such as `add hot cache size=2000`. The given design is unchanged.
 * @throws EditError with one sentence that names the component, the problem, and what would be valid.
 */
export function applyEdit(design: Design, line: string, kindMeantBy?: KindMeantBy): Design {
  const [verb = "", first, second, ...rest] = wordsOf(line);
  if (verb === "remove" && first !== undefined && second === undefined)
    return remove(design, first);
  if (first !== undefined && second !== undefined) {
    if (verb === "add")
      return add(design, first, second, assignmentsIn(rest), kindMeantBy?.(second));
    if (verb === "wire") return wire(design, first, second, assignmentsIn(rest));
    if (verb === "unwire" && rest.length === 0) return unwire(design, first, second);
    if (verb === "set" && rest.length === 0 && first.includes("."))
      return set(design, first, second);
    if (verb === "place" && rest.length === 1) return place(design, first, second, rest[0]!);
  }
  throw new EditError(
    Object.hasOwn(USAGE, verb)
      ? `invalid “${verb}”; write ${USAGE[verb]}`
      : unknownWord("edit", verb, Object.keys(USAGE)),
  );
}

/** Builds a design from edit lines. @throws EditError */
export function designOf(lines: readonly string[], kindMeantBy?: KindMeantBy): Design {
  return lines.reduce((design, line) => applyEdit(design, line, kindMeantBy), EMPTY_DESIGN);
}

/**
 * Returns the first setting, such as `db.replicas`, that differs between two designs and can't change during a run.
 * Returns null if there is none.
 */
export function structuralChange(before: Design, after: Design): string | null {
  for (const { name, kind, values } of after.components) {
    const old = componentNamed(before, name);
    if (old === undefined || old.values === values) continue;
    const table: SettingTable = KINDS[kind].settings;
    const id = Object.keys(table).find(
      (id) => table[id]!.atStart && valueOf(table, values, id) !== valueOf(table, old.values, id),
    );
    if (id !== undefined) return `${name}.${id}`;
  }
  return null;
}

/** Returns whether a word can be a component's name. */
export function isValidName(name: string): boolean {
  return /^[A-Za-z]\w{0,23}$/.test(name) && !RESERVED.includes(name) && !(name in Object.prototype);
}

function add(
  design: Design,
  name: string,
  kind: string,
  assignments: Assignments,
  meant?: string,
): Design {
  if (!isValidName(name))
    throw new EditError(
      `“${name.slice(0, 40)}” can’t be a name; use up to 24 letters, digits, and underscores, start with a letter, and avoid keywords such as “network”`,
    );
  if (componentNamed(design, name))
    throw new EditError(`there is already a component named ${name}`);
  if (!isKind(kind)) throw new EditError(unknownKind(kind, meant));
  if (design.components.length >= LIMITS.components)
    throw new EditError(
      `${name} doesn’t fit; a design can have at most ${LIMITS.components} components`,
    );
  const component: Component = { name, kind, regions: [], values: {} };
  return configure({ ...design, components: [...design.components, component] }, name, assignments);
}

/** A product or a synonym, such as “redis,” suggests the kind that it means instead of the one that it looks like. */
function unknownKind(word: string, meant: string | undefined): string {
  return meant
    ? `there is no kind of component “${word.slice(0, 40)}”; did you mean “${meant}”?`
    : unknownWord("kind of component", word, Object.keys(KINDS));
}

function remove(design: Design, name: string): Design {
  const removed = find(design, name);
  return {
    ...design,
    components: design.components
      .filter((component) => component !== removed)
      .map((one) =>
        one.regions.includes(name)
          ? { ...one, regions: one.regions.filter((region) => region !== name) }
          : one,
      ),
    wires: design.wires.filter(({ from, to }) => from !== name && to !== name),
  };
}

function wire(design: Design, from: string, to: string, assignments: Assignments): Design {
  const problem = wiringProblem(find(design, from).kind, find(design, to).kind);
  if (problem !== null) throw new EditError(`${from} can’t be wired to ${to}: ${problem}`);
  if (design.wires.some((other) => other.from === from && other.to === to))
    throw new EditError(`${from} is already wired to ${to}`);
  const back = pathBetween(design, to, from, new Set());
  if (back)
    throw new EditError(`that wire would make a cycle of calls: ${[from, ...back].join(" → ")}`);
  if (design.wires.length >= LIMITS.wires)
    throw new EditError(
      `the wire from ${from} to ${to} doesn’t fit; a design can have at most ${LIMITS.wires} wires`,
    );
  return configureWire(
    { ...design, wires: [...design.wires, { from, to, values: {} }] },
    from,
    to,
    assignments,
  );
}

function unwire(design: Design, from: string, to: string): Design {
  const removed = findWire(design, from, to);
  return { ...design, wires: design.wires.filter((other) => other !== removed) };
}

function set(design: Design, target: string, value: string): Design {
  const dot = target.lastIndexOf(".");
  const [owner, id] = [target.slice(0, dot), target.slice(dot + 1)];
  if (owner === "network")
    return { ...design, network: withValues(owner, NETWORK, design.network, [[id, value]]) };
  const arrow = owner.indexOf(">");
  return arrow < 0
    ? configure(design, owner, [[id, value]])
    : configureWire(design, owner.slice(0, arrow), owner.slice(arrow + 1), [[id, value]]);
}

function place(design: Design, name: string, x: string, y: string): Design {
  for (const word of [x, y])
    if (!/^-?\d+$/.test(word) || Math.abs(Number(word)) > MAX_COORDINATE)
      throw new EditError(
        `“${word.slice(0, 40)}” isn’t a position for ${name}; write a whole number from -${MAX_COORDINATE} to ${MAX_COORDINATE}`,
      );
  return replace(design, { ...find(design, name), place: { x: Number(x), y: Number(y) } });
}

function configure(before: Design, name: string, assignments: Assignments): Design {
  let design = before;
  let component = find(design, name);
  const { settings } = KINDS[component.kind];
  for (const [id, value] of assignments) {
    if (id === "label") component = withLabel(component, unquote(value).trim());
    else if (id === "region" && component.kind !== "region") {
      const regions = value === "none" ? [] : [...new Set(value.split("+"))];
      for (const region of regions) design = withRegion(design, region);
      component = { ...component, regions };
    } else if (Object.hasOwn(settings, id))
      component = {
        ...component,
        values: withValues(name, settings, component.values, [[id, value]]),
      };
    else throw new EditError(`${name}: ${unknownSetting(design, component, id)}`);
  }
  checkQuorums(component);
  design = replace(design, component);
  const nodes = design.components.reduce((sum, one) => sum + nodesOf(one).length, 0);
  if (nodes > LIMITS.nodes)
    throw new EditError(
      `with ${name}, the design would have ${nodes} nodes; the limit is ${LIMITS.nodes}`,
    );
  return design;
}

function unknownSetting(design: Design, { name, kind }: Component, id: string): string {
  const owner = design.wires.find(
    ({ from, to }) =>
      (from === name || to === name) &&
      Object.hasOwn(wireSettings(find(design, from).kind, find(design, to).kind), id),
  );
  if (owner) return `“${id}” is a wire’s setting; did you mean “${owner.from}>${owner.to}.${id}”?`;
  const common = kind === "region" ? ["label"] : ["label", "region"];
  return unknownWord("setting", id, [...Object.keys(KINDS[kind].settings), ...common]);
}

function withLabel({ label: _, ...component }: Component, label: string): Component {
  if (label.length > MAX_LABEL_LENGTH)
    throw new EditError(
      `the label of ${component.name} has ${label.length} characters; the limit is ${MAX_LABEL_LENGTH}`,
    );
  return label === "" ? component : { ...component, label };
}

/** Returns a design that has this region, adding it if necessary. */
function withRegion(design: Design, name: string): Design {
  const known = componentNamed(design, name);
  if (known && known.kind !== "region") throw new EditError(`${name} is a component, not a region`);
  return known ? design : add(design, name, "region", []);
}

/** Checks R and W against N. A store with fewer than N nodes keeps every key on all of them. */
function checkQuorums(component: Component): void {
  if (component.kind !== "quorum") return;
  const { nodes, n, r, w } = settingsOf(component, "quorum");
  const copies = Math.min(nodes, n);
  for (const [id, value] of Object.entries({ r, w }))
    if (value > copies)
      throw new EditError(
        `${component.name}.${id} is ${value}, which is more than the number of copies of each key; the nearest valid value is ${copies}`,
      );
}

function configureWire(design: Design, from: string, to: string, assignments: Assignments): Design {
  const old = findWire(design, from, to);
  const table = wireSettings(find(design, from).kind, find(design, to).kind);
  const changed = { ...old, values: withValues(`${from}>${to}`, table, old.values, assignments) };
  return { ...design, wires: design.wires.map((other) => (other === old ? changed : other)) };
}

function withValues(
  owner: string,
  table: SettingTable,
  before: Values,
  assignments: Assignments,
): Values {
  const values = { ...before };
  for (const [id, text] of assignments) {
    if (!Object.hasOwn(table, id))
      throw new EditError(`${owner}: ${unknownWord("setting", id, Object.keys(table))}`);
    const parsed = parseValue(`${owner}.${id}`, table[id]!, text);
    if ("error" in parsed) throw new EditError(parsed.error);
    values[id] = parsed.value;
  }
  return values;
}

function assignmentsIn(words: readonly string[]): Assignments {
  return words.map((word) => {
    const equals = word.indexOf("=");
    if (equals < 1)
      throw new EditError(`“${word.slice(0, 40)}” isn’t a setting; write it like “threads=16”`);
    return [word.slice(0, equals), word.slice(equals + 1)];
  });
}

/** Returns the names along a chain of wires, including both ends, or null if there is no such chain. */
function pathBetween(design: Design, from: string, to: string, seen: Set<string>): string[] | null {
  if (from === to) return [to];
  seen.add(from);
  for (const next of design.wires) {
    const rest = next.from === from && !seen.has(next.to) && pathBetween(design, next.to, to, seen);
    if (rest) return [from, ...rest];
  }
  return null;
}

function find(design: Design, name: string): Component {
  const found = componentNamed(design, name);
  if (found) return found;
  const names = design.components.map((component) => component.name);
  throw new EditError(
    names.length > 0
      ? unknownWord("component", name, names)
      : `there is no component “${name.slice(0, 40)}”; add it first`,
  );
}

function findWire(design: Design, from: string, to: string): Wire {
  for (const name of [from, to]) find(design, name);
  const found = design.wires.find((other) => other.from === from && other.to === to);
  if (!found) throw new EditError(`there is no wire from ${from} to ${to}`);
  return found;
}

function replace(design: Design, changed: Component): Design {
  return {
    ...design,
    components: design.components.map((one) => (one.name === changed.name ? changed : one)),
  };
}
