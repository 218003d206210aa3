/** Builds the design of a plan. Every step is an ordinary edit, so an import is checked like any other script. */
import { EditError } from "../../sim/edit.ts";
import { componentNamed, EMPTY_DESIGN, LIMITS, type Design } from "../design/design.ts";
import { applyEdit, isValidName, MAX_LABEL_LENGTH } from "../design/edit.ts";
import { KINDS } from "../design/kinds.ts";
import { quote, wordsOf } from "../design/text.ts";
import { DiagramError, type Diagram, type Named } from "./diagram.ts";
import { shorten } from "./labels.ts";
import type { Link } from "./links.ts";
import { countOf, isReplica } from "./merge.ts";
import { regionAround, type Parts } from "./parts.ts";
import type { Plan, PlannedComponent, PlannedWire } from "./plan.ts";
import { isService, isStore } from "./roles.ts";

export interface Built {
  readonly design: Design;
  /** The name of each component, by its ID in the plan. */
  readonly names: ReadonlyMap<string, string>;
  /** Sentences about what was changed or ignored. */
  readonly notes: readonly string[];
}

type Settings = ReadonlyMap<string, string>;

const READS = /\b(?:reads?|quer(?:y|ies)|select)\b/i;
const WRITES = /\b(?:writes?|commands?|insert)\b/i;

/** @throws DiagramError if the design is too large, or if a box that states its kind has an invalid setting. */
export function build(diagram: Diagram, parts: Parts, plan: Plan): Built {
  let design = EMPTY_DESIGN;
  const notes: string[] = [];
  const names = namesOf(parts.regions, plan.components);
  const edit = (words: readonly string[], line: number | null): void => {
    try {
      design = applyEdit(design, words.join(" "));
    } catch (error) {
      throw error instanceof EditError ? new DiagramError(sentence(error.message), line) : error;
    }
  };
  /** Applies one edit with all of its settings. In a diagram from elsewhere, “N=3” may not be meant as a setting. */
  const configure = (
    start: readonly string[],
    settings: Settings,
    line: number | null,
    strict: boolean,
  ): void => {
    const words = [...settings].map(([id, value]) => `${id}=${value}`);
    if (strict) return edit([...start, ...words], line);
    const kept: string[] = [];
    const before = design;
    edit(start, line);
    for (const word of words)
      try {
        design = applyEdit(before, [...start, ...kept, word].join(" "));
        kept.push(word);
      } catch (error) {
        if (!(error instanceof EditError)) throw error;
        notes.push(`Line ${line}: “${shorten(word, 40)}” was ignored. ${sentence(error.message)}`);
      }
  };
  const labelOf = (id: string, title: string, line: number | null): string[] => {
    if (title.length > MAX_LABEL_LENGTH)
      notes.push(
        `${line === null ? "A label" : `Line ${line}: The label`} was shortened to ${MAX_LABEL_LENGTH} characters.`,
      );
    // An export marks a label that is the same as its name by giving the box another ID.
    const isName = title === id && id.replace(/^__/, "") === names.get(id);
    return isName ? [] : [`label=${quote(shorten(title, MAX_LABEL_LENGTH))}`];
  };

  const count = plan.components.length + parts.regions.length;
  if (count > LIMITS.components)
    throw new DiagramError(
      `This would make ${count} components, and the limit is ${LIMITS.components}. Leave out some boxes, or make them part of others.`,
      plan.components[LIMITS.components - parts.regions.length]?.boxes[0]?.line,
    );
  for (const { id, title, settings, line } of parts.regions)
    configure(
      ["add", names.get(id)!, "region", ...labelOf(id, title, line)],
      withoutKind(settings),
      line,
      settings.has("kind"),
    );
  for (const component of plan.components) {
    const { id, kind, title, boxes, stated } = component;
    const line = boxes[0]?.line ?? null;
    const drawnIn = new Set(
      boxes.flatMap((box) => names.get(regionAround(diagram, parts.regions, box)?.id ?? "") ?? []),
    );
    const settings = new Map([
      ...(drawnIn.size > 0 ? [["region", [...drawnIn].join("+")] as const] : []),
      ...(stated && boxes.length === 1 ? [] : drawnSettings(component, parts.links, notes)),
      ...withoutKind(boxes[0]?.settings ?? new Map()),
    ]);
    if (drawnIn.size > 0 && settings.get("region") !== [...drawnIn].join("+"))
      notes.push(
        `Line ${line}: ${title} is drawn in ${[...drawnIn].join(" and ")}, but the regions in its label were used.`,
      );
    const isAsStated = boxes[0]?.settings.get("kind") === kind;
    configure(
      ["add", names.get(id)!, kind, ...labelOf(id, title, line)],
      settings,
      line,
      isAsStated,
    );
  }
  const isExact = (id: string) =>
    plan.components.some((one) => one.id === id && one.boxes[0]?.settings.get("kind") === one.kind);
  for (const wire of plan.wires) {
    const { from, to, links } = wire;
    const written = links.flatMap(({ label }) => [...label.settings]);
    const strict = isExact(from) && isExact(to) && links.every((link) => link.from === from);
    for (const { label, line } of strict ? links : [])
      if (label.title !== "")
        notes.push(
          `Line ${line}: “${shorten(label.title, 60)}” was ignored. Write a wire’s settings like “retries=2.”`,
        );
    const use = strict ? null : purposeOf(wire, plan);
    configure(
      ["wire", names.get(from)!, names.get(to)!],
      new Map([...(use ? [["on", use] as const] : []), ...written]),
      links.at(-1)?.line ?? null,
      strict,
    );
  }
  for (const { text, line } of diagram.comments) {
    const [verb, target = ""] = wordsOf(text);
    if (verb === "place" && !componentNamed(design, target))
      notes.push(
        `Line ${line}: The position of “${shorten(target, 24)}” was ignored, because nothing has that name.`,
      );
    else if (verb === "place" || (verb === "set" && target.startsWith("network.")))
      edit([text], line);
    else if (verb !== "design")
      throw new DiagramError(
        "A netsplit comment can only place a component or set network.latency. Write other settings in the labels.",
        line,
      );
  }
  return { design, names, notes };
}

/** Turns an edit's error message into a sentence. */
function sentence(message: string): string {
  return `${message.replace(/^(?:there|with|that|the)\b/, (word) => word[0]!.toUpperCase() + word.slice(1))}${/[.?]$/.test(message) ? "" : "."}`;
}

function withoutKind(settings: Settings): Settings {
  return new Map([...settings].filter(([id]) => id !== "kind"));
}

/** Gives everything a valid, unique name. Boxes that state their kind choose first, so they keep their names. */
function namesOf(
  regions: readonly Named[],
  components: readonly PlannedComponent[],
): Map<string, string> {
  const wanted = [
    ...regions.map(({ id, title, settings }) => ({
      id,
      title,
      kind: "region" as const,
      stated: settings.has("kind"),
    })),
    ...components,
  ];
  const names = new Map<string, string>();
  for (const { id, title, kind, stated } of wanted.toSorted((a, b) => +b.stated - +a.stated)) {
    const isCryptic = /^(?:[a-z]{0,2}\d+|[a-z]|subGraph\d+)$| /i.test(id);
    const texts = isCryptic && !stated ? [title.toLowerCase(), id] : [id];
    const valid = texts.map((text) =>
      text
        .replaceAll(/\W+/g, "_")
        .replace(/^[\d_]+/, "")
        .slice(0, 24),
    );
    const base =
      valid.map((text) => (stated ? text : text.replace(/_+$/, ""))).find(isValidName) ??
      KINDS[kind].name;
    const taken = new Set(names.values());
    let name = base;
    for (let n = 2; taken.has(name); n++) name = `${base.slice(0, 21)}${n}`;
    names.set(id, name);
  }
  return names;
}

/** Returns the settings that follow from how a component is drawn, such as its number of boxes. */
function drawnSettings(
  { kind, title, boxes }: PlannedComponent,
  links: readonly Link[],
  notes: string[],
): Settings {
  const settings = new Map<string, string>();
  const [head] = boxes;
  if (!head) return settings;
  const setCount = (setting: string, count: number, min: number, max: number): void => {
    const valid = Math.min(max, Math.max(min, count));
    if (valid !== count)
      notes.push(
        `Line ${head.line}: ${title} has ${setting}=${valid}, the nearest valid value to ${count}.`,
      );
    settings.set(setting, String(valid));
  };
  const sum = (some: typeof boxes) => some.reduce((total, box) => total + (countOf(box) ?? 1), 0);
  const total = sum(boxes);
  const text = boxes.map((box) => `${box.title} ${box.details}`).join(" ");
  if (isService(kind) && total !== 1) setCount("instances", total, 1, 32);
  if (kind === "cache") {
    const shards = sum(boxes.filter((box) => box === head || !isReplica(box)));
    if (shards !== 1) setCount("instances", shards, 1, 8);
  }
  if ((kind === "quorum" || kind === "raft") && total > 1)
    setCount("nodes", total, 2, kind === "raft" ? 7 : 9);
  if (kind === "log") {
    const partitions =
      /(\d+) partitions/i.exec(text)?.[1] ??
      (/^partition/i.test(title) && total > 1 ? total : null);
    if (partitions !== null) setCount("partitions", Number(partitions), 1, 32);
  }
  if (kind === "sql") {
    if (total > 1)
      setCount(
        "replicas",
        boxes.length === 1 && /\d replicas/i.test(text) ? total : total - 1,
        0,
        6,
      );
    const isInside = (id: string) => boxes.some((box) => box.id === id);
    const outer = links.filter(({ from, to }) => isInside(from) !== isInside(to));
    const inner = links.filter(({ from, to }) => isInside(from) && isInside(to));
    const modes = inner.map(({ label }) =>
      /\b(?:a|semi.?)?sync/i.exec(label.title)?.[0].toLowerCase(),
    );
    if (modes.some((mode) => mode !== undefined && mode !== "async"))
      settings.set("replication", modes.every((mode) => mode === "sync") ? "sync" : "semi-sync");
    const isRead = boxes
      .slice(1)
      .some(
        (box) =>
          /\bread/i.test(box.title) ||
          outer.some(
            ({ from, to, label }) =>
              (to === box.id || from === box.id) &&
              (READS.test(label.title) || /replica|slave|follower/i.test(box.title)),
          ),
      );
    if (isRead) settings.set("reads", "replicas");
  }
  if (isStore(kind) && kind !== "quorum" && boxes.length > 1 && /shard/i.test(text))
    notes.push(
      `Line ${head.line}: The shards of ${title} run as replicas of one store. Only a quorum store spreads keys over its nodes.`,
    );
  return settings;
}

/** Returns whether a wire is for reads or for writes, if its caller's labels send the two to different components. */
function purposeOf(wire: PlannedWire, { wires, components }: Plan): "read" | "write" | null {
  const labeled = ({ to, links }: PlannedWire) => {
    // A cache must see both, because reads fill it and writes invalidate it.
    if (components.find(({ id }) => id === to)!.kind === "cache") return null;
    const text = links.map(({ label }) => label.title).join(" ");
    return READS.test(text) === WRITES.test(text) ? null : READS.test(text) ? "read" : "write";
  };
  const use = labeled(wire);
  const isSplit = wires.some(
    (other) => other.from === wire.from && ![null, use].includes(labeled(other)),
  );
  return isSplit ? use : null;
}
