/**
 * Reads a diagram with Mermaid's own parser. Mermaid has no public way to get a graph, so this file reads its internal
 * databases, and `parse.test.ts` pins their shapes. The caller supplies Mermaid, because it needs a DOM.
 */
import { nearest } from "../../sim/suggest.ts";
import {
  DIAGRAM_LIMITS,
  DiagramError,
  type Arrow,
  type Box,
  type Diagram,
  type Named,
  type Shape,
} from "./diagram.ts";
import { readLabel, shorten } from "./labels.ts";
import { lineOf, sourceOf, type Source } from "./source.ts";
import { syntaxError } from "./syntax-error.ts";

/** The parts of Mermaid's default export that importing uses. */
export interface Mermaid {
  parse(text: string): Promise<unknown>;
  readonly mermaidAPI: { getDiagramFromText(text: string): Promise<{ readonly db: unknown }> };
}

type Graph = Pick<Diagram, "boxes" | "groups" | "arrows">;

/** Mermaid takes any text that has a word such as `C4Container` for C4, so this letter hides those words from it. */
const HIDDEN_C4 = "C4ª";

/** Labels end up as plain text, so the browser never needs to parse a link, an image, or a style in one. */
const TAG_WITH_ATTRIBUTES = /<[a-z]+ +[\w-]+=[^<>[\]\n]*>/gi;

/**
 * Parses text that holds a flowchart, an architecture diagram, or a C4 diagram, possibly inside Markdown. Wait for one
 * call to finish before making another, because Mermaid has only one database for C4.
 * @throws DiagramError if the text isn't such a diagram or is too large. Any other error means that Mermaid didn't load.
 */
export async function parseDiagram(text: string, mermaid: Mermaid): Promise<Diagram> {
  const source = sourceOf(text);
  const { syntax, lines, comments, notes } = source;
  const first = lines.findIndex((line) => line !== "");
  const code = lines.slice(first).join("\n").replaceAll(TAG_WITH_ATTRIBUTES, "<span>");
  const safe = syntax === "flowchart" ? code.replaceAll(/C4(?=Co|D)/g, HIDDEN_C4) : code;
  try {
    await mermaid.parse(safe);
  } catch (error) {
    const message = String((error as { message?: unknown }).message);
    if (/dynamically imported|module script|preload/i.test(message)) throw error;
    throw syntaxError(source, first, message);
  }
  const { db } = await mermaid.mermaidAPI.getDiagramFromText(safe);
  const read = { flowchart: readFlowchart, architecture: readArchitecture, c4: readC4 }[syntax];
  return { ...read(db as never, source), comments, notes };
}

function checkSize(boxes: number, arrows: number): void {
  if (boxes > DIAGRAM_LIMITS.boxes)
    throw new DiagramError(
      `This diagram has ${boxes} boxes and groups, and the limit is ${DIAGRAM_LIMITS.boxes}.`,
    );
  if (arrows > DIAGRAM_LIMITS.arrows)
    throw new DiagramError(`This diagram is over the limit of ${DIAGRAM_LIMITS.arrows} arrows.`);
}

function named(source: Source, id: string, text: string, group: string | undefined): Named {
  const label = readLabel(text);
  const line = lineOf(source, [id], text.slice(0, 12));
  return { ...label, title: label.title || id, id, line, group: group ?? null };
}

function arrow(source: Source, from: string, to: string, directed: boolean, text = ""): Arrow {
  return { from, to, directed, label: readLabel(text), line: lineOf(source, [from, to], text) };
}

interface FlowchartDb {
  getVertices(): Map<string, { id: string; text?: string | number; type?: string; icon?: string }>;
  getEdges(): { start: string; end: string; type: string; stroke: string; text: string }[];
  getSubGraphs(): { id: string; title: string; nodes: string[] }[];
}

const FLOWCHART_SHAPES: readonly (readonly [Shape, RegExp])[] = [
  ["cylinder", /^(?:cyl|cylinder|db|database|datastore|data-store|lin-cyl|disk|lined-cylinder)$/],
  ["pipe", /^(?:das|h-cyl|horizontal-cylinder)$/],
  ["person", /^person$/],
  ["diamond", /^(?:diam|diamond|decision|question)$/],
  ["junction", /^(?:junction|f-circ|filled-circle|fork|join)$/],
];

function readFlowchart(db: FlowchartDb, source: Source): Graph {
  const show = (text: string | number) => String(text).replaceAll(HIDDEN_C4, "C4");
  const subgraphs = db.getSubGraphs();
  // An arrow to a subgraph also creates a vertex with the subgraph's ID.
  const vertices = [...db.getVertices().values()].filter(({ id }) =>
    subgraphs.every((subgraph) => subgraph.id !== id),
  );
  checkSize(vertices.length + subgraphs.length, db.getEdges().length);
  const read = (id: string, text: string | number): Named => {
    const parent = subgraphs.find(({ nodes }) => nodes.includes(id))?.id;
    return named(source, show(id), show(text), parent && show(parent));
  };
  return {
    boxes: vertices.map(({ id, text = id, type = "", icon = "" }) => ({
      ...read(id, text),
      shape: FLOWCHART_SHAPES.find(([, pattern]) => pattern.test(type))?.[0] ?? "plain",
      technology: readLabel(show(icon)).title,
    })),
    groups: subgraphs.map(({ id, title }) => read(id, title)),
    arrows: db
      .getEdges()
      .filter(({ stroke }) => stroke !== "invisible")
      .map(({ start, end, type, text }) =>
        arrow(source, show(start), show(end), !/^double|open$/.test(type), show(text)),
      ),
  };
}

interface ArchitectureItem {
  id: string;
  title?: string;
  icon?: string;
  in?: string;
}

interface ArchitectureDb {
  getServices(): ArchitectureItem[];
  getJunctions(): ArchitectureItem[];
  getGroups(): ArchitectureItem[];
  getEdges(): {
    lhsId: string;
    rhsId: string;
    lhsInto?: boolean;
    rhsInto?: boolean;
    lhsGroup?: boolean;
    rhsGroup?: boolean;
    title?: string;
  }[];
}

function readArchitecture(db: ArchitectureDb, source: Source): Graph {
  const [services, junctions, groups] = [db.getServices(), db.getJunctions(), db.getGroups()];
  checkSize(services.length + junctions.length + groups.length, db.getEdges().length);
  const read = (item: ArchitectureItem) => named(source, item.id, item.title ?? "", item.in);
  const box = (item: ArchitectureItem, shape: Shape): Box => ({
    ...read(item),
    shape,
    technology: item.icon ?? "",
  });
  // An edge from `api{group}` starts at the border of the group around `api`.
  const end = (id: string, atGroup = false) =>
    (atGroup ? services.find((service) => service.id === id)?.in : undefined) ?? id;
  return {
    boxes: [
      ...services.map((item) => box(item, "plain")),
      ...junctions.map((item) => box(item, "junction")),
    ],
    groups: groups.map(read),
    arrows: db.getEdges().map(({ lhsInto = false, rhsInto = false, title, ...edge }) => {
      const [left, right] = [end(edge.lhsId, edge.lhsGroup), end(edge.rhsId, edge.rhsGroup)];
      const [from, to] = lhsInto && !rhsInto ? [right, left] : [left, right];
      return { ...arrow(source, edge.lhsId, edge.rhsId, lhsInto !== rhsInto, title), from, to };
    }),
  };
}

/** C4's text is a string, `{ text }`, or `{ text: { label } }`, depending on where a named argument was written. */
type C4Text = string | undefined | { readonly [key: string]: C4Text };

interface C4Item {
  alias: string;
  label: C4Text;
  techn?: C4Text;
  descr?: C4Text;
  typeC4Shape?: C4Text;
  parentBoundary: string;
}

interface C4Db {
  getC4ShapeArray(): C4Item[];
  getBoundaries(): C4Item[];
  getRels(): { type: string; from: C4Text; to: C4Text; label: C4Text }[];
}

const C4_SHAPES: readonly (readonly [Shape, RegExp])[] = [
  ["person", /person/],
  ["cylinder", /_db$/],
  ["pipe", /_queue$/],
  ["foreign", /^external/],
];

function readC4(db: C4Db, source: Source): Graph {
  const textOf = (value: C4Text): string => {
    if (typeof value === "object") return textOf(Object.values(value)[0]);
    // Without quotation marks, the last argument silently swallows the next line.
    if (value !== undefined && /\)\s*\{?\n/.test(value))
      throw new DiagramError(
        'End this line with a label in quotation marks, as in Person(user, "Customer").',
        1 + source.lines.findIndex((line) => line.endsWith(value.split("\n")[0]!)),
      );
    return value ?? "";
  };
  const boundaries = db.getBoundaries().filter(({ parentBoundary }) => parentBoundary !== "");
  checkSize(db.getC4ShapeArray().length + boundaries.length, db.getRels().length);
  const read = ({ alias, label, descr, parentBoundary }: C4Item) =>
    named(
      source,
      textOf(alias),
      `${textOf(label) || textOf(alias)}\n${textOf(descr)}`,
      parentBoundary,
    );
  const boxes = db.getC4ShapeArray().map((item) => ({
    ...read(item),
    shape: C4_SHAPES.find(([, type]) => type.test(textOf(item.typeC4Shape)))?.[0] ?? "program",
    technology: readLabel(textOf(item.techn)).title,
  }));
  const groups = boundaries.map(read);
  const ids = [...boxes, ...groups].map(({ id }) => id);
  const declared = (value: C4Text): string => {
    const id = textOf(value);
    if (ids.includes(id)) return id;
    const meant = nearest(id, ids);
    throw new DiagramError(
      `Nothing is named “${shorten(id, 40)}.” ${meant ? `Did you mean “${meant}”?` : "Declare it first."}`,
      lineOf(source, [id]),
    );
  };
  const arrows = db.getRels().map(({ type, from, to, label }) => {
    const [start, end] = type === "rel_b" ? [to, from] : [from, to];
    return arrow(source, declared(start), declared(end), type !== "birel", textOf(label));
  });
  return { boxes, groups, arrows };
}
