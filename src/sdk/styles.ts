/** Builds a protocol's renderer and legend from tables of state styles, message styles, and inspector rows. */
import type { Disk, Message } from "../sim/behavior.ts";
import { describeOperation, formatValue } from "../sim/operation.ts";
import type {
  Cell,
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
import { createNarrator, type LogEvents } from "./logs.ts";

/**
 * How a node is drawn in one state. `legend` is the text for this style in the canvas legend. Omit it if another entry
 * already explains the style.
 */
export type StateStyle = Pick<NodeView, "role" | "tone" | "ring" | "isLeader"> & {
  /** Defaults to a circle. */
  readonly shape?: NodeView["shape"];
  readonly legend?: string;
};

const DEFAULT_SHAPE: NodeView["shape"] = "circle";

/** How one type of message is drawn. */
export interface MessageStyle<M> {
  readonly glyph: Glyph;
  readonly tone: Tone;
  readonly label: string | ((message: M) => string);
  readonly legend?: string;
  /** Returns style overrides for a particular message, based on its contents. */
  readonly varies?: (message: M) => Partial<MessageView>;
}

type ClientMessage = ClientRequest | ClientReply;

/**
 * A style for each of a protocol's message types. `ClientRequest` and `ClientReply` have built-in styles, so they are
 * excluded.
 */
export type MessageStyles<M extends Message> = {
  readonly [T in Exclude<M, ClientMessage>["type"]]: MessageStyle<Extract<M, { readonly type: T }>>;
};

/** The value of an inspector row. Null hides the row. */
type Value = string | number | boolean | null;

/**
 * One row in the inspector panel. Include `help` only if the row's help text changes with the node's state. Fixed help
 * text goes in `NodeStyle.help`.
 */
export type Row = readonly [name: string, value: Value, help?: string];

/** Inspector rows, keyed by name. Their help text comes from `NodeStyle.help`. */
export type Rows = Readonly<Record<string, Value>>;

/** Creates inspector rows for durable state, which survives a crash. */
export const onDisk = (...rows: readonly (Row | Rows)[]): Field[] => fieldsOf(rows, true);

/** Creates inspector rows for volatile state, which a crash erases. */
export const inMemory = (...rows: readonly (Row | Rows)[]): Field[] => fieldsOf(rows, false);

function fieldsOf(rows: readonly (Row | Rows)[], durable: boolean): Field[] {
  const fields: Field[] = [];
  const add = (name: string, given: Value, help?: string) => {
    if (given === null) return;
    const value = String(given);
    fields.push(help === undefined ? { name, value, durable } : { name, value, durable, help });
  };
  for (const row of rows) {
    if (isRow(row)) add(...row);
    else for (const name in row) add(name, row[name]!);
  }
  return fields;
}

function isRow(row: Row | Rows): row is Row {
  return Array.isArray(row);
}

/** Formats every field of a message except `type` for the inspector. */
export function messageFields(message: Message): MessageView["fields"] {
  return Object.entries(message)
    .filter(([name]) => name !== "type")
    .map(([name, value]) => ({
      name,
      value: typeof value === "object" ? JSON.stringify(value) : String(value),
    }));
}

/** Returns the built-in view of a client request or reply. */
function viewClientMessage(message: ClientRequest | ClientReply): MessageView {
  const fields = messageFields(message);
  if (message.type === "ClientRequest")
    return {
      glyph: "diamond",
      tone: "client",
      label: describeOperation(message.operation),
      fields,
    };
  const { ok, reason, unknown, leader, reads, value } = message;
  return {
    glyph: ok ? "circle" : "cross",
    tone: "client",
    label: ok
      ? reads === undefined
        ? "done"
        : `${reads} = ${formatValue(value)}`
      : reason !== undefined
        ? unknown
          ? "error"
          : "refused"
        : leader
          ? `ask ${leader}`
          : "not the leader",
    fields,
  };
}

/** Creates a renderer's `message` function from a table of message styles. */
export function createMessageRenderer<M extends Message>(
  styles: MessageStyles<M>,
): NodeRenderer["message"] {
  return (message, isBrief) => {
    const style = (styles as Readonly<Record<string, MessageStyle<never>>>)[message.type];
    if (!style) return viewClientMessage(message as ClientMessage);
    const { glyph, tone, label } = style;
    const text = typeof label === "string" ? label : label(message as never);
    return {
      glyph,
      tone,
      label: text,
      fields: isBrief ? [] : messageFields(message),
      ...style.varies?.(message as never),
    };
  };
}

/**
 * Describes how to draw one kind of node. `stateStyles` is keyed by state name (`follower`, `up.leader`), and a
 * substate inherits its parent's style. `C` is the node's context, and `D` is what it has on disk.
 */
export interface NodeStyle<C, D> extends Pick<
  NodeRenderer,
  "body" | "room" | "answer" | "request" | "randomTimers"
> {
  readonly stateStyles: Readonly<Record<string, StateStyle>>;
  readonly logEvents: LogEvents;
  readonly message: (message: Message) => MessageView;
  /** The help text for each inspector row, keyed by row name. */
  readonly help?: Readonly<Record<string, string>>;
  /** Returns the parts of the view that depend on the context, such as the badge, caption, cells, and fields. */
  view(context: C, stateName: string): Partial<NodeView>;
  /**
   * Returns additional inspector rows. Put expensive rows here instead of in `view`. The automated search for invariant
   * violations calls `view` often, but never calls this method.
   */
  fields?(context: C, stateName: string): readonly Field[];
  /** Returns cells that the canvas has no room for. They appear in the inspector and the state table. */
  cells?(context: C): readonly Cell[];
  /** Returns what to show while the node is down, based on its disk. Defaults to nothing. */
  down?(disk: Partial<D>): Partial<ReturnType<NodeRenderer["down"]>>;
}

/** Creates the renderer for one kind of node from its style tables and view functions. */
export function createRenderer<C, D = Disk>(style: NodeStyle<C, D>): NodeRenderer {
  const { body, room, answer, request, randomTimers, logEvents, message, help = {} } = style;
  const stateStyles = Object.fromEntries(
    Object.entries(style.stateStyles).map(([name, own]) => [
      name,
      { shape: DEFAULT_SHAPE, ...own },
    ]),
  );
  const styleOf = (stateName: string): (typeof stateStyles)[string] | undefined =>
    stateStyles[stateName] ??
    (stateName.includes(".") ? styleOf(stateName.slice(0, stateName.lastIndexOf("."))) : undefined);
  const withHelp = (fields: readonly Field[]): Field[] =>
    fields.map((field) => {
      const { name, value, durable } = field;
      return field.help === undefined && name in help
        ? { help: help[name]!, name, value, durable }
        : field;
    });
  return {
    body,
    room,
    ...(answer && { answer }),
    ...(request && { request }),
    ...(randomTimers && { randomTimers }),
    tone: (stateName) => styleOf(stateName)?.tone ?? "plain",
    view(state, { isBrief }) {
      const { value, context } = state as Snapshot<C>;
      const stateName = stateNameOf(value);
      const { legend: _, ...shown } = styleOf(stateName)!;
      const view = style.view(context, stateName);
      if (isBrief) return Object.assign({ cells: [] }, shown, view, { fields: [] });
      const fields = withHelp([
        ...(view.fields ?? []),
        ...(style.fields?.(context, stateName) ?? []),
      ]);
      return Object.assign({ cells: style.cells?.(context) ?? [] }, shown, view, { fields });
    },
    summary(state) {
      const { value, context } = state as Snapshot<C>;
      const stateName = stateNameOf(value);
      return Object.assign(
        { cells: style.cells?.(context) ?? [] },
        styleOf(stateName)!,
        style.view(context, stateName),
      );
    },
    down(disk) {
      const { fields = [], ...view } = style.down?.(disk as Partial<D>) ?? {};
      return { cells: [], fields: withHelp(fields), ...view };
    },
    message,
    narrate: createNarrator(logEvents),
  };
}

/** Builds the legend from every style that has `legend` text, without duplicates. Adds an entry for crashed nodes. */
export function createLegend(
  stateStyles: readonly Readonly<Record<string, StateStyle>>[],
  messages: Readonly<Record<string, MessageStyle<never>>>,
): readonly LegendEntry[] {
  const lines = new Map<string, LegendEntry>();
  for (const { legend, tone, shape = DEFAULT_SHAPE } of stateStyles.flatMap((table) =>
    Object.values(table),
  ))
    if (legend !== undefined) lines.set(legend, { label: legend, tone, shape });
  lines.set("down", { label: "down", tone: "crashed", shape: "circle" });
  for (const { legend, tone, glyph } of Object.values(messages))
    if (legend !== undefined) lines.set(legend, { label: legend, tone, glyph });
  return [...lines.values()];
}

/**
 * Returns functions for drawing a protocol whose nodes share one table of log events, inspector help, and message
 * styles. `M` is the union of its messages.
 */
export function defineViews<M extends Message>(
  logEvents: LogEvents,
  help: Readonly<Record<string, string>>,
  messages: MessageStyles<M>,
) {
  const message = createMessageRenderer(messages);
  return {
    /** Renders any of the protocol's messages. Pass it to `clientRenderer` for a standard client. */
    message,
    /** Creates the renderer for one kind of node, as {@link createRenderer} does. */
    defineRenderer: <C, D = Disk>(style: Omit<NodeStyle<C, D>, "logEvents" | "help" | "message">) =>
      createRenderer<C, D>({ ...style, logEvents, help, message }),
    /** Builds the legend from these tables of state styles and from the message styles. */
    legendOf: (...stateStyles: readonly Readonly<Record<string, StateStyle>>[]) =>
      createLegend(stateStyles, messages),
  };
}
