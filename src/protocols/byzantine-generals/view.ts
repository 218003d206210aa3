/** How generals and their words show: what a lieutenant has collected as cells, one for each voice, and as the whole tree in its fields. */
import {
  inMemory,
  createLegend,
  createRenderer,
  type Cell,
  type Field,
  type Message,
  type MessageView,
  type NodeId,
  type NodeRenderer,
  type StateStyle,
} from "#sdk";
import type { CommanderContext } from "./commander.ts";
import { help, logEvents, rowHelp } from "./text.ts";
import { countVotes, type LieutenantContext } from "./lieutenant-state.ts";
import type { GeneralsMessage, Plan } from "./messages.ts";
import { valueOf, type RelayTree } from "./relay-tree.ts";
import { COMMANDER, LIEUTENANT } from "./selectors.ts";

/** A plan in messages, and in cells. */
export const plans = {
  attack: { glyph: "triangle", tone: "leader", label: "A", legend: "“Attack!”", color: 2 },
  retreat: { glyph: "square", tone: "follower", label: "R", legend: "“Retreat!”", color: 1 },
} as const;

function viewMessage(message: Message): MessageView {
  const typed = message as GeneralsMessage;
  const { number, plan } = typed;
  const { glyph, tone } = plans[plan];
  const path = typed.type === "Order" ? [] : typed.path;
  // Whose word is passed on: who speaks says so itself.
  const source = path.at(-2);
  return {
    glyph,
    tone,
    label: source === undefined ? plan : `${source} said: ${plan}`,
    fields: [
      { name: "order", value: `#${number}` },
      { name: "v", value: plan },
      ...(path.length === 0 ? [] : [{ name: "path", value: path.join(" › ") }]),
    ],
  };
}

/** The number of an order; 0: none yet. */
function orderOf(number: number) {
  return number === 0
    ? { fields: inMemory({ order: "–" }) }
    : {
        badge: { text: `#${number}`, title: `order ${number}` },
        fields: inMemory({ order: `#${number}` }),
      };
}

// ── The commander ─────────────────────────────────────────────────────────────────────────────────────────────

const commanding = { tone: "leader", shape: "hexagon", isLeader: true, ring: "nextOrder" } as const;

/** It does itself what it orders. */
const commanderStyles = {
  waiting: { ...commanding, role: "waits", tone: "plain" },
  attacking: { ...commanding, role: "attacks", legend: "commander" },
  retreating: { ...commanding, role: "retreats", tone: "follower" },
} satisfies Record<string, StateStyle>;

const commanderRenderer = createRenderer<CommanderContext>({
  body: "user",
  stateStyles: commanderStyles,
  logEvents,
  help,
  message: viewMessage,
  view({ number, orders }) {
    const { fields, ...badge } = orderOf(number);
    return {
      ...(orders === null ? { tone: commanding.tone } : {}),
      ...badge,
      caption: orders === null ? "no order yet" : `orders: ${orders}`,
      fields: [...fields, ...inMemory({ v: orders ?? "–" })],
    };
  },
});

// ── A lieutenant ──────────────────────────────────────────────────────────────────────────────────────────────

const lieutenantStyles = {
  waiting: { role: "waits", tone: "plain", shape: "circle", ring: "nextOrder" },
  collecting: {
    role: "collects",
    tone: "candidate",
    shape: "dashed",
    ring: "roundEnd",
    legend: "lieutenant that collects",
  },
  attacking: {
    role: "attacks",
    tone: "leader",
    shape: "square",
    ring: "nextOrder",
    legend: "attacks",
  },
  retreating: {
    role: "retreats",
    tone: "follower",
    shape: "circle",
    ring: "nextOrder",
    legend: "retreats",
  },
} satisfies Record<string, StateStyle>;

const lieutenantRenderer = createRenderer<LieutenantContext>({
  body: "user",
  stateStyles: lieutenantStyles,
  logEvents,
  help,
  message: viewMessage,
  view(lieutenant) {
    const { number, round, depth, obeys } = lieutenant;
    const { fields, ...badge } = orderOf(number);
    return {
      ...badge,
      ...(number === 0 ? {} : { caption: captionOf(lieutenant), cells: cellsOf(lieutenant) }),
      fields: [
        ...fields,
        ...inMemory({
          "OM(m)": number === 0 ? "–" : `OM(${depth})`,
          round: number === 0 ? "–" : `${round} of ${depth}`,
          majority: obeys ?? "–",
        }),
        ...treeFields(lieutenant),
      ],
    };
  },
});

function captionOf(lieutenant: LieutenantContext): string {
  const { round, depth, obeys } = lieutenant;
  if (obeys === null)
    return round === 0 ? "listens to the commander" : `round ${round} of ${depth}`;
  const { attacks, retreats } = countVotes(lieutenant);
  return `${attacks} attack, ${retreats} retreat`;
}

/** One cell for the commander’s word and one for each other lieutenant: what is made of its reports. */
function cellsOf({ id, commander, others, tree, depth, obeys }: LieutenantContext): Cell[] {
  const settled = obeys !== null;
  // Everybody’s voices stand in the same columns; its own is what it heard itself.
  const own = {
    column: depth === 0 ? commander : id,
    ...cellOf(tree.heard, tree.heard, settled, `said by ${commander}`),
  };
  const reports = (depth === 0 ? [] : others).map((other) => {
    const branch = tree.reports[other];
    const heard = branch?.heard ?? null;
    const value = settled ? valueOf(branch, without(others, other), depth - 1) : heard;
    const what = `what ${other} says that ${commander} said`;
    return { column: other, ...cellOf(heard, value, settled, what) };
  });
  return [own, ...reports].toSorted((a, b) => (a.column < b.column ? -1 : 1));
}

function without(names: readonly NodeId[], name: NodeId): readonly NodeId[] {
  return names.filter((other) => other !== name);
}

/** `value`: what is made of what was `heard`; null: nothing has come. `settled`: whether nothing can come any more. */
function cellOf(heard: Plan | null, value: Plan | null, settled: boolean, what: string): Cell {
  if (heard === null && !settled) return { text: "·", settled, title: `${what}: nothing yet` };
  const made =
    value === null
      ? "nothing, so retreat"
      : heard === value
        ? value
        : `${heard ?? "nothing"}, by the majority of all reports ${value}`;
  const { label, color } = plans[value ?? "retreat"];
  return { text: heard ? label : "–", epoch: color, settled, title: `${what}: ${made}` };
}

/** The tree, a field for each lieutenant’s branch. */
function treeFields({ commander, others, tree, depth, obeys }: LieutenantContext): Field[] {
  const describeReports = (
    branch: RelayTree | undefined,
    names: readonly NodeId[],
    left: number,
  ): string => {
    const heard = branch?.heard ?? "–";
    if (left === 0) return heard;
    const inner = names.map(
      (name) => `${name} ${describeReports(branch?.reports[name], without(names, name), left - 1)}`,
    );
    const value = obeys === null ? "" : ` = ${valueOf(branch, names, left)}`;
    return `${heard} (${inner.join(", ")})${value}`;
  };
  return inMemory(
    [commander, tree.heard ?? "–", rowHelp.commander],
    ...(depth === 0 ? [] : others).map(
      (other) =>
        [
          `${other} ‹ ${commander}`,
          describeReports(tree.reports[other], without(others, other), depth - 1),
          `What ${other} says that ${commander} said; in brackets what others say that ${other} said.`,
        ] as const,
    ),
  );
}

export const generalsRenderers: Readonly<Record<string, NodeRenderer>> = {
  [COMMANDER]: commanderRenderer,
  [LIEUTENANT]: lieutenantRenderer,
};

const traitor: StateStyle = { role: "", tone: "traitor", shape: "circle", legend: "traitor" };

export const generalsLegend = createLegend([commanderStyles, lieutenantStyles, { traitor }], plans);
