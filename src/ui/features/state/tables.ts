import type { NodeFrame } from "../../../worker/messages/frame.ts";
import type { NodeInfo } from "../../../worker/messages/manifest.ts";

type Cell = NodeFrame["view"]["cells"][number];

/** A value, along with its previous value if the last step changed it. */
export interface TrackedValue {
  readonly value: string;
  /**
   * The previous value. It's undefined if the value is unchanged or no earlier state is known, and null if the value
   * is new.
   */
  readonly was: string | null | undefined;
}

export interface TrackedCell {
  readonly cell: Cell;
  readonly was: TrackedValue["was"];
}

/** One node's row in a table. */
export interface Row {
  readonly node: NodeFrame;
  /** The node's role, and its previous role if the last step changed it. */
  readonly role: TrackedValue;
  readonly cells: ReadonlyMap<string, TrackedCell>;
  readonly fields: ReadonlyMap<string, TrackedValue>;
  /** The log indexes or store keys that this node lost in the last simulation step. */
  readonly lost: ReadonlySet<string>;
}

/** The table for all nodes of one kind. */
export interface Table {
  readonly kind: string;
  /** The column headings for the nodes' data, in order: indexes for a log, or keys for a store. */
  readonly contents: readonly string[];
  /** The names of the fields on disk. `volatile` lists the fields that are only in memory. */
  readonly durable: readonly string[];
  readonly volatile: readonly string[];
  readonly rows: readonly Row[];
}

/**
 * Returns the state of all nodes as tables, one for each kind of node.
 * @param before The nodes one step earlier, or null to mark no changes.
 */
export function buildTables(
  nodeInfos: readonly NodeInfo[],
  nodes: ReadonlyMap<string, NodeFrame>,
  before: ReadonlyMap<string, NodeFrame> | null,
): readonly Table[] {
  const kinds = [...new Set(nodeInfos.map((info) => info.kind))];
  return kinds.map((kind) => {
    const members = nodeInfos
      .filter((info) => info.kind === kind)
      .flatMap((info) => nodes.get(info.id) ?? []);
    const fields = members.flatMap((node) => node.view.fields);
    const named = (durable: boolean): string[] => [
      ...new Set(fields.filter((field) => field.durable === durable).map((field) => field.name)),
    ];
    const durable = named(true);
    return {
      kind,
      contents: columnsOf(members),
      durable,
      volatile: named(false).filter((name) => !durable.includes(name)),
      rows: members.map((node) => rowOf(node, before?.get(node.id) ?? null)),
    };
  });
}

/** Returns every log index or store key that any node has, in natural sort order (2 before 10). */
function columnsOf(nodes: readonly NodeFrame[]): string[] {
  const columns = new Set(nodes.flatMap((node) => node.view.cells.map(columnOf)));
  return [...columns].toSorted((a, b) => a.localeCompare(b, "en", { numeric: true }));
}

function columnOf(cell: Cell, index: number): string {
  return cell.column ?? String(index + 1);
}

function rowOf(node: NodeFrame, before: NodeFrame | null): Row {
  const cellsBefore = before && byColumn(before);
  const fieldsBefore =
    before && new Map(before.view.fields.map((field) => [field.name, field.value]));
  const cells = byColumn(node);
  return {
    node,
    role: { value: node.view.role, was: changed(before && before.view.role, node.view.role) },
    cells: new Map(
      [...cells].map(([column, cell]) => {
        const old = cellsBefore?.get(column);
        const same = !cellsBefore || (old && fingerprint(old) === fingerprint(cell));
        return [column, { cell, was: same ? undefined : (old?.title ?? null) }];
      }),
    ),
    fields: new Map(
      node.view.fields.map(({ name, value }) => {
        const was = fieldsBefore ? changed(fieldsBefore.get(name) ?? null, value, true) : undefined;
        return [name, { value, was }];
      }),
    ),
    lost: new Set([...(cellsBefore?.keys() ?? [])].filter((column) => !cells.has(column))),
  };
}

function changed(before: string | null, now: string, known = before !== null): TrackedValue["was"] {
  return !known || before === now ? undefined : before;
}

function byColumn(node: NodeFrame): Map<string, Cell> {
  return new Map(node.view.cells.map((cell, index) => [columnOf(cell, index), cell]));
}

function fingerprint(cell: Cell): string {
  return `${cell.text} ${cell.epoch} ${cell.settled} ${cell.conflict} ${cell.title}`;
}
