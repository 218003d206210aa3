/**
 * Draws each general with its order or decision. The inspector shows a lieutenant's votes and its whole relay tree.
 */
import {
  inMemory,
  valueColor,
  createRenderer,
  type Cell,
  type Field,
  type Message,
  type MessageView,
  type NodeId,
  type NodeRenderer,
  type NodeView,
  type StateStyle,
} from "#sdk";
import type { CommanderContext } from "./commander.ts";
import { help, logEvents, rowHelp } from "./text.ts";
import { countVotes, type LieutenantContext } from "./lieutenant-state.ts";
import { usesSignatures, type GeneralsMessage, type Plan } from "./messages.ts";
import { plansIn, valueOf, type RelayTree } from "./relay-tree.ts";
import { COMMANDER, LIEUTENANT } from "./selectors.ts";

/** The style of each plan. `action` is the word in a general's row, and it also selects the plan's color. */
export const plans = {
  attack: { glyph: "triangle", tone: "leader", letter: "A", action: "attacks" },
  retreat: { glyph: "square", tone: "follower", letter: "R", action: "retreats" },
} as const;

/** Returns a plan's color as an `epoch`. */
export const colorOf = (plan: Plan): number => valueColor(plans[plan].action);

const PICTURES = {
  attack: { subject: "swords", childSubject: "snowballs" },
  retreat: { subject: "house" },
} as const;

/** Shows a general's plan both as a row and as a picture. The renderer's room selects one of them. */
function viewPlan(plan: Plan | null, decided: boolean): Pick<NodeView, "rows" | "photos"> {
  if (plan === null) return { rows: [], photos: [] };
  const value = plans[plan].action;
  const text = decided ? value : `${plan}?`;
  const shared = { value, ...(!decided && { pending: true }) };
  return { rows: [{ ...shared, text }], photos: [{ ...shared, label: text, ...PICTURES[plan] }] };
}

const room = { rows: 1, status: 1 } as const;

function viewMessage(message: Message): MessageView {
  const typed = message as GeneralsMessage;
  const { number, plan, signed } = typed;
  const { glyph, tone, action } = plans[plan];
  const path = typed.type === "Order" ? [] : typed.path;
  // The pill names the general who is being quoted, not the sender.
  const report = path.length > 2 ? `${path.at(-2)} said: ${plan}` : `I heard ${plan}`;
  const oral = path.length < 2 ? plan : report;
  return {
    glyph,
    tone,
    value: action,
    label: signed ? `${signed === plan ? "signed" : "forged"}: ${plan}` : oral,
    fields: [
      { name: "order", value: `#${number}` },
      { name: "v", value: plan },
      ...(path.length === 0 ? [] : [{ name: "path", value: path.join(" › ") }]),
    ],
  };
}

/** Returns the inspector row for an order's number, which is 0 before the first order. */
function orderField(number: number): Field[] {
  return inMemory({ order: number === 0 ? "–" : `#${number}` });
}

// ── The commander ─────────────────────────────────────────────────────────────────────────────────────────────

const commanding = { tone: "leader", shape: "hexagon", isLeader: true, ring: "nextOrder" } as const;

/** The commander follows its own order. */
const commanderStyles = {
  waiting: { ...commanding, role: "waits", tone: "plain" },
  attacking: { ...commanding, role: "attacks" },
  retreating: { ...commanding, role: "retreats", tone: "follower" },
} satisfies Record<string, StateStyle>;

const commanderRenderer = createRenderer<CommanderContext>({
  body: "user",
  room,
  stateStyles: commanderStyles,
  logEvents,
  help,
  message: viewMessage,
  view({ number, orders }) {
    return {
      ...(orders === null ? { tone: commanding.tone } : {}),
      ...viewPlan(orders, true),
      ...(orders === null && { caption: "no order yet" }),
      fields: [...orderField(number), ...inMemory({ v: orders ?? "–" })],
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
  },
  attacking: {
    role: "attacks",
    tone: "leader",
    shape: "square",
    ring: "nextOrder",
  },
  retreating: {
    role: "retreats",
    tone: "follower",
    shape: "circle",
    ring: "nextOrder",
  },
} satisfies Record<string, StateStyle>;

const lieutenantRenderer = createRenderer<LieutenantContext>({
  body: "user",
  room,
  stateStyles: lieutenantStyles,
  logEvents,
  help,
  message: viewMessage,
  view(lieutenant) {
    const { number, round, depth, obeys } = lieutenant;
    return {
      // Until it decides, a lieutenant shows the order that it received.
      ...viewPlan(obeys ?? lieutenant.tree.heard, obeys !== null),
      ...(number === 0 ? {} : { caption: captionOf(lieutenant), cells: cellsOf(lieutenant) }),
      fields: [
        ...orderField(number),
        ...inMemory({
          "OM(m)": number === 0 ? "–" : `${usesSignatures(lieutenant) ? "SM" : "OM"}(${depth})`,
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
  if (obeys === null) return round === 0 ? "listening" : "comparing";
  if (depth === 0) return lieutenant.tree.heard === null ? "got no order" : "obeys the order";
  if (usesSignatures(lieutenant))
    return ["got no order", "one signed order", "two signed orders"][
      plansIn(lieutenant.tree).length
    ]!;
  const { attacks, retreats } = countVotes(lieutenant);
  return attacks === retreats
    ? `tie, ${attacks} to ${retreats}`
    : `vote: ${Math.max(attacks, retreats)} to ${Math.min(attacks, retreats)}`;
}

/** Returns whether the lieutenant has taken its majorities, which it never does with signatures. */
function hasVoted(lieutenant: LieutenantContext): boolean {
  return lieutenant.obeys !== null && !usesSignatures(lieutenant);
}

/** Returns one cell for each vote: the commander's order and each other lieutenant's report. */
function cellsOf(lieutenant: LieutenantContext): Cell[] {
  const { id, commander, others, tree, depth } = lieutenant;
  const settled = hasVoted(lieutenant);
  // Every lieutenant uses the same columns. Its own column holds the order that it received.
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

/**
 * Returns the cell for a vote. `heard` is the report that arrived, `value` is how it counts, and null means missing.
 */
function cellOf(heard: Plan | null, value: Plan | null, settled: boolean, what: string): Cell {
  if (heard === null && !settled) return { text: "·", settled, title: `${what}: nothing yet` };
  const made =
    value === null
      ? "nothing, so retreat"
      : heard === value
        ? value
        : `${heard ?? "nothing"}, but most reports say ${value}`;
  const plan = value ?? "retreat";
  return {
    text: heard ? plans[plan].letter : "–",
    epoch: colorOf(plan),
    settled,
    title: `${what}: ${made}`,
  };
}

/** Returns the relay tree as inspector rows, with one row for each lieutenant's branch. */
function treeFields(lieutenant: LieutenantContext): Field[] {
  const { commander, others, tree, depth } = lieutenant;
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
    const value = hasVoted(lieutenant) ? ` = ${valueOf(branch, names, left)}` : "";
    return `${heard} (${inner.join(", ")})${value}`;
  };
  return inMemory(
    [commander, tree.heard ?? "–", rowHelp.commander],
    ...(depth === 0 ? [] : others).map(
      (other) =>
        [
          `${other} ‹ ${commander}`,
          describeReports(tree.reports[other], without(others, other), depth - 1),
          `What ${other} says that ${commander} said. The parentheses hold what the others say that ${other} said.`,
        ] as const,
    ),
  );
}

export const generalsRenderers: Readonly<Record<string, NodeRenderer>> = {
  [COMMANDER]: commanderRenderer,
  [LIEUTENANT]: lieutenantRenderer,
};

/** What a traitor shows in place of a plan. The value selects orange. */
const TRAITOR: Partial<NodeView> = {
  rows: [{ value: "2", text: "traitor" }],
  photos: [{ value: "2", label: "traitor", subject: "envelope" }],
  caption: "can say anything",
};

/**
 * Returns the renderers for an army of this size. A small army has room for pictures, and a large one needs its shirts
 * to show the plans. A traitor has no plan, because no one cares what it decides.
 */
export function renderersFor(generals: number): typeof generalsRenderers {
  const adapt = (renderer: NodeRenderer): NodeRenderer => ({
    ...renderer,
    ...(generals <= 4 && { room: { photos: 1, status: 1 } }),
    view: (state, node) => ({
      ...renderer.view(state, node),
      ...(generals <= 7 && { tone: "plain" }),
      ...(node.isTraitor && TRAITOR),
    }),
  });
  return { [COMMANDER]: adapt(commanderRenderer), [LIEUTENANT]: adapt(lieutenantRenderer) };
}
