/** A table that lines up the replicas' copies of an object by counter entry, tag, or letter. */
import {
  figureMetric,
  type LWWRegister,
  type ORSet,
  type PNCounter,
  type RGA,
  type TableCell,
  type Tag,
} from "#sdk";
import { mergePayloads, payloadOf, valueOf, type Payloads, type Schema } from "./objects.ts";
import { OBJECT } from "./state.ts";
import { countedBy, formatTag } from "./view.ts";
import { contextOrDisk, replicasOf, schemaOf } from "./selectors.ts";

/** One copy's cells, by column. */
type Held = ReadonlyMap<string, TableCell>;

/** Draws the selected object with one row per replica. Removed items are struck through. */
export const copies = figureMetric("copies", (world) => {
  const key = world.settings.parameters[OBJECT];
  const nodes = replicasOf(world);
  if (key === undefined || nodes.length === 0) return null;
  const schema = schemaOf(nodes[0]!);
  const positions = new Map(nodes.map(({ spec }, i) => [spec.id, i + 1]));
  const held = nodes.map((node) => contextOrDisk(node).payloads ?? {});
  const all = held.reduce((a, b) => mergePayloads(schema, a, b), {});
  const type = schema[key]!;
  const counts = type === "g-counter" || type === "pn-counter";
  const columns =
    type === "lww-register"
      ? [key, "number", "at"]
      : counts
        ? [...positions.keys()]
        : [...heldIn(schema, all, key, positions).keys()];
  return {
    type: "table",
    title: `Each replica’s copy of “${key}”`,
    ...(counts ? { columns: columns.map((id) => `by ${id}`) } : {}),
    ...(type === "lww-register" ? { columns } : {}),
    rows: nodes.map(({ spec }, i) => {
      const cells = heldIn(schema, held[i]!, key, positions);
      const value = valueOf(schema, held[i]!, key).replace("-", "−");
      return {
        label: spec.id,
        cells: columns.map((column) => cells.get(column) ?? null),
        ...(counts ? { note: `= ${value}` } : {}),
      };
    }),
  };
});

function heldIn(
  schema: Schema,
  payloads: Payloads,
  key: string,
  positions: ReadonlyMap<string, number>,
): Held {
  const payload = payloadOf(schema, payloads, key);
  const cell = (text: string, by: string, gone = false): TableCell => {
    const epoch = positions.get(by);
    return {
      text,
      ...(epoch === undefined ? {} : { epoch }),
      ...(gone ? { state: "gone" as const } : {}),
    };
  };
  const tagged = (text: string, tag: Tag, gone: boolean) =>
    [formatTag(tag) + text, cell(`${text} ${formatTag(tag)}`, tag.by, gone)] as const;
  switch (schema[key]!) {
    case "g-counter":
      return new Map(
        Object.entries(payload as Readonly<Record<string, number>>).map(([id, count]) => [
          id,
          cell(String(count), id),
        ]),
      );
    case "pn-counter": {
      const counter = payload as PNCounter;
      const ids = Object.keys({ ...counter.up, ...counter.down });
      return new Map(ids.map((id) => [id, cell(countedBy(counter, id), id)]));
    }
    case "lww-register": {
      const register = payload as LWWRegister;
      if (register === null) return new Map();
      const { value, stamp } = register;
      return new Map([
        [key, cell(value, stamp.by)],
        ["number", cell(String(stamp.counter), stamp.by)],
        ["at", cell(stamp.by, stamp.by)],
      ]);
    }
    case "or-set":
      return new Map(
        (payload as ORSet).flatMap(({ element, tags, removed }) => [
          ...removed.map((tag) => tagged(element, tag, true)),
          ...tags.map((tag) => tagged(element, tag, false)),
        ]),
      );
    case "rga":
      return new Map((payload as RGA).map(({ text, id, deleted }) => tagged(text, id, deleted)));
  }
}
