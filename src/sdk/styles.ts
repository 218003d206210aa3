/** How a protocol shows, from tables: its modes, its messages, the rows of the inspector. Presenter and legend follow from them. */
import type { Disk, Message } from "../sim/behavior.ts";
import { describeOperation, formatValue } from "../sim/operation.ts";
import type {
  Field,
  Glyph,
  LegendEntry,
  MessageView,
  NodeView,
  NodeRenderer,
  Tone,
} from "./view/view.ts";
import type { ClientReply, ClientRequest } from "./clients/client.ts";
import { stateNameOf, type Snapshot } from "./protocol/machine.ts";
import { narrator, type LogEvents } from "./logs.ts";

/** How a node looks in one mode. `means`: its line in the legend; none where another line says it. */
export type StateStyle = Pick<NodeView, "role" | "tone" | "shape" | "ring" | "isLeader"> & {
  readonly legend?: string;
};

/** How one kind of message looks. */
export interface MessageStyle<M> {
  readonly glyph: Glyph;
  readonly tone: Tone;
  readonly label: string | ((message: M) => string);
  readonly legend?: string;
  /** What one message of the kind shows otherwise than another. */
  readonly varies?: (message: M) => Partial<MessageView>;
}

type ClientMessage = ClientRequest | ClientReply;

/**
 * A look for each kind of message that a protocol sends, by its name. What clients ask and are answered shows alike everywhere and
 * needs none.
 */
export type MessageStyles<M extends Message> = {
  readonly [T in Exclude<M, ClientMessage>["type"]]: MessageStyle<Extract<M, { readonly type: T }>>;
};

/** What a row of the inspector tells; null: nothing now, and the row is left out. */
type Value = string | number | boolean | null;

/** A row by itself: its name, its value, and what it is for where that is not always the same. */
export type Row = readonly [name: string, value: Value, help?: string];

/** Rows by their names. What they are for stands in `NodeStyle.help`. */
export type Rows = Readonly<Record<string, Value>>;

/** Rows about what survives a crash. */
export const onDisk = (...rows: readonly (Row | Rows)[]): Field[] => fieldsOf(rows, true);

/** Rows about what a crash takes away. */
export const inMemory = (...rows: readonly (Row | Rows)[]): Field[] => fieldsOf(rows, false);

function fieldsOf(rows: readonly (Row | Rows)[], durable: boolean): Field[] {
  const each = rows.flatMap((row): readonly Row[] => (isRow(row) ? [row] : Object.entries(row)));
  return each
    .filter(([, value]) => value !== null)
    .map(([name, value, help]) => ({
      name,
      value: String(value),
      durable,
      ...(help === undefined ? {} : { help }),
    }));
}

function isRow(row: Row | Rows): row is Row {
  return Array.isArray(row);
}

/** A message's own fields, for a closer look. */
export function messageFields(message: Message): MessageView["fields"] {
  return Object.entries(message)
    .filter(([name]) => name !== "type")
    .map(([name, value]) => ({
      name,
      value: typeof value === "object" ? JSON.stringify(value) : String(value),
    }));
}

/** What clients ask, and what they are answered. */
function viewClientMessage(message: ClientRequest | ClientReply): MessageView {
  const fields = messageFields(message);
  if (message.type === "ClientRequest")
    return {
      glyph: "diamond",
      tone: "client",
      label: describeOperation(message.operation),
      fields,
    };
  const { ok, reason, leader, reads, value } = message;
  return {
    glyph: ok ? "circle" : "cross",
    tone: "client",
    label: ok
      ? reads === undefined
        ? "done"
        : `${reads} = ${formatValue(value)}`
      : reason !== undefined
        ? "refused"
        : leader
          ? `ask ${leader}`
          : "not the leader",
    fields,
  };
}

/** How messages show, from the table of their looks. */
export function messageView<M extends Message>(
  styles: MessageStyles<M>,
): (message: Message) => MessageView {
  return (message) => {
    const style = (styles as Readonly<Record<string, MessageStyle<never>>>)[message.type];
    if (!style) return viewClientMessage(message as ClientMessage);
    const { glyph, tone, label } = style;
    const text = typeof label === "string" ? label : label(message as never);
    return {
      glyph,
      tone,
      label: text,
      fields: messageFields(message),
      ...style.varies?.(message as never),
    };
  };
}

/** One kind of node, by its modes (`follower`, `up.leader`); a substate looks like its state. `C`: its memory, `D`: its disk. */
export interface NodeStyle<C, D> {
  readonly stateStyles: Readonly<Record<string, StateStyle>>;
  readonly logEvents: LogEvents;
  readonly message: (message: Message) => MessageView;
  /** What the inspector's rows are for, by their names. */
  readonly help?: Readonly<Record<string, string>>;
  /** What is particular to this moment: badge, caption, cells, fields. */
  view(context: C, stateName: string): Partial<NodeView>;
  /** Further rows of the inspector, where they are too many to be made with every `view`: the search asks for that often, and never for these. */
  fields?(context: C, stateName: string): readonly Field[];
  /** What is left to see of it while it is down; nothing by default. */
  down?(disk: Partial<D>): Partial<ReturnType<NodeRenderer["down"]>>;
}

export function rendererOf<C, D = Disk>(style: NodeStyle<C, D>): NodeRenderer {
  const { stateStyles, logEvents, message, help = {} } = style;
  const styleOf = (stateName: string): StateStyle | undefined =>
    stateStyles[stateName] ??
    (stateName.includes(".") ? styleOf(stateName.slice(0, stateName.lastIndexOf("."))) : undefined);
  const explained = (fields: readonly Field[]): Field[] =>
    fields.map((field) => ({ ...(field.name in help && { help: help[field.name]! }), ...field }));
  return {
    tone: (stateName) => styleOf(stateName)?.tone ?? "plain",
    view(state) {
      const { value, context } = state as Snapshot<C>;
      const mode = stateNameOf(value);
      const { legend: _, ...shown } = styleOf(mode)!;
      const { fields = [], ...view } = style.view(context, mode);
      const rows = [...fields, ...(style.fields?.(context, mode) ?? [])];
      return { cells: [], fields: explained(rows), ...shown, ...view };
    },
    glance(state) {
      const { value, context } = state as Snapshot<C>;
      const mode = stateNameOf(value);
      return Object.assign({ cells: [] }, styleOf(mode)!, style.view(context, mode));
    },
    down(disk) {
      const { fields = [], ...view } = style.down?.(disk as Partial<D>) ?? {};
      return { cells: [], fields: explained(fields), ...view };
    },
    message,
    narrate: narrator(logEvents),
  };
}

/** The legend's lines: each look that says what it means, once. */
export function legendOf(
  stateStyles: readonly Readonly<Record<string, StateStyle>>[],
  messages: Readonly<Record<string, MessageStyle<never>>>,
): readonly LegendEntry[] {
  const lines = new Map<string, LegendEntry>();
  for (const { legend, tone, shape, isLeader } of stateStyles.flatMap((table) =>
    Object.values(table),
  ))
    if (legend !== undefined)
      lines.set(legend, { label: legend, tone, shape, ...(isLeader ? { isLeader } : {}) });
  lines.set("down", { label: "down", tone: "crashed", shape: "circle" });
  for (const { legend, tone, glyph } of Object.values(messages))
    if (legend !== undefined) lines.set(legend, { label: legend, tone, glyph });
  return [...lines.values()];
}
