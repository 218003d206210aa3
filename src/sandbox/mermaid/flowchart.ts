/**
 * Writes a design as a Mermaid flowchart. Each fact appears once, and in the picture if Mermaid can draw it, so a manual
 * edit can't be overruled by a hidden copy.
 */
import { componentNamed, sizeOf, type Component, type Design } from "../design/design.ts";
import { isBroker, isStore, KINDS, type Kind } from "../design/kinds.ts";
import type { Values } from "../design/settings.ts";
import { designLines } from "../design/text.ts";
import { escapeLabel } from "./labels.ts";
import { SCRIPT_COMMENT } from "./source.ts";

/** The words that Mermaid doesn't accept as IDs. */
const KEYWORD =
  /^(?:end|graph|flowchart|subgraph|style|linkStyle|class|classDef|click|call|href|default|interpolate|accTitle|accDescr)$/;
const SETTINGS_PER_LINE = 3;

/** Returns a flowchart that imports as the same design. */
export function flowchartOf(design: Design): string {
  const rest = designLines(design).filter((line) => /^(?:set|place) /.test(line));
  const statements = statementsOf(design, (_, kind, values) => {
    const words = Object.entries(values).map(([id, value]) => `${id}=${value}`);
    return [...(kind === null ? [] : [`kind=${kind}`]), ...words];
  });
  const comments = ["design", ...rest].map((line) => `${SCRIPT_COMMENT} ${line}`);
  return `${["flowchart LR", ...[...statements, ...comments].map((line) => `  ${line}`)].join("\n")}\n`;
}

/** Returns a flowchart for a preview, which names the kinds in words and leaves out most settings. */
export function sketchOf(design: Design): string {
  const statements = statementsOf(design, (name, kind) => {
    if (kind === null || kind === "region") return [];
    const size = sizeOf(componentNamed(design, name)!);
    return [`<i>${KINDS[kind].label}${size > 1 ? ` × ${size}` : ""}</i>`];
  });
  return ["flowchart TB", ...statements].join("\n");
}

/** Returns the words under a component's title, or on a wire if `kind` is null. */
type Caption = (name: string, kind: Kind | null, values: Values) => readonly string[];

function statementsOf(design: Design, caption: Caption): string[] {
  const named = (name: string) => componentNamed(design, name)!;
  const titleOf = (component: Component) => escapeLabel(component.label ?? idOf(component));
  const members = design.components.filter(({ kind }) => kind !== "region");
  // The boxes come before the subgraphs, because the order of components decides the order of the run's nodes.
  const boxes = members.map((component) => {
    const { name, kind, regions, values } = component;
    const words = caption(name, kind, {
      ...values,
      ...(regions.length > 1 && { region: regions.join("+") }),
    });
    return idOf(component) + shapeOf(kind, [titleOf(component), ...linesOf(words)].join("<br/>"));
  });
  const subgraphs = design.components
    .filter(({ kind }) => kind === "region")
    .flatMap((region) => [
      `subgraph ${idOf(region)} ["${[titleOf(region), ...caption(region.name, "region", region.values)].join(" ")}"]`,
      ...members
        .filter(({ regions }) => regions.length === 1 && regions[0] === region.name)
        .map((member) => `  ${idOf(member)}`),
      "end",
    ]);
  const arrows = design.wires.map(({ from, to, values }) => {
    const text = linesOf(caption(from, null, values)).join("<br/>");
    const line = isBroker(named(from).kind) ? "-.->" : "-->";
    return `${idOf(named(from))} ${line}${text && `|"${text}"|`} ${idOf(named(to))}`;
  });
  // Without a semicolon, “direction” and an “LR” at the start of the next line would be one statement.
  return [...boxes, ...subgraphs, ...arrows].map((line) => line.replace(/direction$/, "$&;"));
}

/** An import removes the underscores. A title that is the same as its box's ID means that there is no label. */
function idOf({ name, label }: Component): string {
  return KEYWORD.test(name) || label === name ? `__${name}` : name;
}

function linesOf(words: readonly string[]): string[] {
  return words.flatMap((_, i) =>
    i % SETTINGS_PER_LINE === 0 ? words.slice(i, i + SETTINGS_PER_LINE).join(" ") : [],
  );
}

function shapeOf(kind: Kind, text: string): string {
  if (isStore(kind)) return `[("${text}")]`;
  if (isBroker(kind)) return `[["${text}"]]`;
  if (kind === "users") return `(["${text}"])`;
  if (kind === "cdn" || kind === "gateway" || kind === "balancer") return `{{"${text}"}}`;
  return kind === "cache" ? `("${text}")` : `["${text}"]`;
}
