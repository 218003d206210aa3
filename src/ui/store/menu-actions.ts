/** What hands can do to one thing, in the order of a menu. Inspector, menu and palette offer the same. Pure. */
import { isInReach, type PacketFrame } from "../../worker/messages/frame.ts";
import { linked, type Manifest } from "../../worker/messages/manifest.ts";
import type { Run } from "./run.ts";
import { isCut, overTcpIf, partitionLine, resetLines } from "./scripts.ts";
import type { Target } from "./target.ts";
import { timerName } from "../../sim/text/timer-name.ts";

export interface MenuAction {
  readonly type:
    | "crash"
    | "restart"
    | "wipe"
    | "pause"
    | "resume"
    | "slow"
    | "isolate"
    | "fire"
    | "send"
    | "traitor"
    | "cut"
    | "stall"
    | "heal"
    | "hold"
    | "release"
    | "reset"
    | "deliver"
    | "drop"
    | "duplicate"
    | "overtake"
    | "back";
  readonly label: string;
  /** Script lines. */
  readonly line: string;
  readonly help?: string;
}

/** What a stall is, wherever one is offered. */
export const STALL = "As in TCP, messages wait at the sender and arrive after the link heals";

/** The help text for holding messages. */
export const HOLD = "Held messages wait at the end of the link until you deliver them";

/** How slow a node becomes by one press, in ms. */
const SLOW = 50;

export function actionsFor(target: Target, run: Run, manifest: Manifest): readonly MenuAction[] {
  if (manifest.recording) return [];
  switch (target.type) {
    case "node":
      return nodeActions(target.id, run, manifest);
    case "link":
      return linkActions(target.from, target.to, run, manifest);
    case "message": {
      const packet = run.packets.get(target.id);
      return packet ? messageActions(packet, run) : [];
    }
    case "event":
      return [];
  }
}

function nodeActions(id: string, run: Run, manifest: Manifest): readonly MenuAction[] {
  const node = run.nodes.get(id);
  if (!node) return [];
  const others = manifest.nodes.map((card) => card.id).filter((other) => other !== id);
  const alone = partitionLine([[id], others]);
  const isolate: MenuAction[] = alone
    ? [
        {
          type: "isolate",
          label: "Isolate",
          line: alone,
          help: "Cuts all of this node’s links",
        },
        ...stallActions(manifest, [["Isolate (TCP mode)", overTcpIf(true, alone)]]),
      ]
    : [];
  if (node.status === "crashed") {
    return [
      { type: "restart", label: "Restart", line: `restart ${id}` },
      {
        type: "wipe",
        label: "Wipe disk and restart",
        line: `restart ${id} wiped`,
        help: "Restarts the node with no saved state",
      },
      ...isolate,
    ];
  }
  return [
    { type: "crash", label: "Crash", line: `crash ${id}` },
    node.status === "up"
      ? {
          type: "pause",
          label: "Pause",
          line: `pause ${id}`,
          help: "Freezes the node but keeps its state, like a long garbage collection pause",
        }
      : { type: "resume", label: "Resume", line: `resume ${id}` },
    node.slow === 0
      ? {
          type: "slow",
          label: "Slow down",
          line: `slow ${id} ${SLOW}ms`,
          help: `The node takes ${SLOW} ms to process each message or timer`,
        }
      : { type: "slow", label: "Restore speed", line: `slow ${id} 0ms` },
    ...isolate,
    ...byzantineActions(id, node.traitor, manifest),
    ...(node.status === "up" ? node.timers : []).map(({ label }): MenuAction => {
      return { type: "fire", label: `Fire ${timerName(label)}`, line: `fire ${id} ${label}` };
    }),
    ...(node.status === "up" ? node.timers : []).flatMap(({ label }) =>
      (manifest.receivers?.[label] ?? [])
        .filter((to) => to !== id)
        .map((to): MenuAction => ({
          type: "send",
          label: `Send to ${to}`,
          line: `fire ${id} ${label} to ${to}`,
        })),
    ),
    ...(node.status === "up" ? chancesOf(id, manifest) : []).map(
      ({ timer, action }): MenuAction => {
        const label = action.charAt(0).toUpperCase() + action.slice(1);
        return { type: "fire", label, line: `fire ${id} ${timer}` };
      },
    ),
  ];
}

/** Stalls by their labels and lines, where the lesson offers them. */
function stallActions(
  { stalls }: Manifest,
  all: readonly (readonly [string, string])[],
): MenuAction[] {
  return stalls ? all.map(([label, line]) => ({ type: "stall", label, line, help: STALL })) : [];
}

function chancesOf(id: string, { nodes, chances }: Manifest): Manifest["chances"] {
  const kind = nodes.find((card) => card.id === id)?.kind;
  return chances.filter((chance) => chance.kind === kind);
}

function byzantineActions(
  id: string,
  traitor: string | null,
  manifest: Manifest,
): readonly MenuAction[] {
  const kind = manifest.nodes.find((card) => card.id === id)?.kind ?? "";
  const open = manifest.byzantineBehaviors.filter((byzantineBehavior) =>
    byzantineBehavior.kinds.includes(kind),
  );
  const acts = open
    .filter((info) => info.id !== traitor)
    .map((info): MenuAction => {
      const line = `traitor ${id} ${info.id}`;
      return { type: "traitor", label: `Make Byzantine: ${info.label}`, line, help: info.help };
    });
  return traitor === null
    ? acts
    : [{ type: "traitor", label: "Make honest", line: `traitor ${id} honest` }, ...acts];
}

function linkActions(a: string, b: string, run: Run, manifest: Manifest): readonly MenuAction[] {
  const exists = (from: string, to: string): boolean => linked(manifest, from, to);
  const ways = (
    [
      [a, b],
      [b, a],
    ] as const
  ).filter(([from, to]) => exists(from, to));
  const both = ways.length === 2;
  const whole = ways.every(([from, to]) => isCut(run, from, to));
  const name = both ? `${a}-${b}` : ways.map(([from, to]) => `${from}>${to}`).join("");
  const acts: MenuAction[] = [
    whole
      ? { type: "heal", label: "Heal link", line: `heal ${name}` }
      : { type: "cut", label: "Cut link", line: `cut ${name}` },
  ];
  for (const [from, to] of both ? ways : []) {
    const cut = isCut(run, from, to);
    const kind = cut ? "heal" : "cut";
    acts.push({
      type: kind,
      label: cut ? `Heal ${from} → ${to}` : `Cut ${from} → ${to}`,
      line: `${kind} ${from}>${to}`,
    });
  }
  const open = both ? ways.filter(([from, to]) => !isCut(run, from, to)) : [];
  acts.push(
    ...stallActions(manifest, whole ? [] : [["Stall link", `stall ${name}`]]),
    ...stallActions(
      manifest,
      open.map(([from, to]) => [`Stall ${from} → ${to}`, `stall ${from}>${to}`]),
    ),
  );
  for (const [from, to] of ways) {
    const held = isHeld(run, from, to);
    const kind = held ? "release" : "hold";
    acts.push({
      type: kind,
      label: held ? `Release ${from} → ${to}` : `Hold ${from} → ${to}`,
      line: `${kind} ${from}>${to}`,
      help: HOLD,
    });
  }
  const reset = resetOf(run, a, b);
  if (reset !== null) acts.push({ type: "reset", label: "Reset to default", line: reset });
  return acts;
}

/** Whether what comes this way waits for a hand. */
export function isHeld({ network }: Run, from: string, to: string): boolean {
  return network.holdAll || network.held.some((item) => item.from === from && item.to === to);
}

/** The lines that make both directions between two nodes as the lesson has them; null where they are so. */
export function resetOf(run: Run, a: string, b: string): string | null {
  const lines = run.network.conditions
    .filter(({ from, to }) => (from === a && to === b) || (from === b && to === a))
    .flatMap((one) => resetLines(one) ?? []);
  return lines.length === 0 ? null : lines.join("; ");
}

function messageActions(packet: PacketFrame, run: Run): readonly MenuAction[] {
  const { id } = packet;
  if (!isInReach(packet)) return [];
  const overtake = overtakeLine(packet, run);
  return [
    { type: "deliver", label: "Deliver now", line: `deliver m${id}` },
    { type: "drop", label: "Drop", line: `drop m${id}` },
    { type: "duplicate", label: "Duplicate", line: `duplicate m${id}` },
    ...(overtake === null ? [] : [{ type: "overtake" as const, label: "Reorder", ...overtake }]),
    { type: "back", label: "Move back to sender", line: `move m${id} 0%` },
  ];
}

/** The line that lets a message arrive just before the one ahead of it; null where none is, or the link keeps order. */
function overtakeLine(
  { id, from, to, arrives, waits }: PacketFrame,
  { packets, network }: Run,
): { readonly line: string; readonly help: string } | null {
  const fifo = network.conditions.some(
    (one) => one.from === from && one.to === to && one.order === "fifo",
  );
  if (waits !== null || fifo) return null;
  const ahead = [...packets.values()]
    .filter(
      (other) =>
        other.from === from && other.to === to && other.waits === null && other.arrives < arrives,
    )
    .sort((a, b) => b.arrives - a.arrives)[0];
  if (!ahead) return null;
  return {
    line: `delay m${id} -${arrives - ahead.arrives + 1}us`,
    help: `Makes it arrive just before m${ahead.id}`,
  };
}
