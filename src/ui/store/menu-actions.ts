/**
 * Lists the actions that the user can perform on a node, link, or message. The inspector, the context menu, and the
 * command palette all use these lists.
 */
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
  /** The script lines that perform the action. */
  readonly line: string;
  readonly help?: string;
}

/** The help text for stalling a link. */
export const STALL = "As in TCP, messages wait at the sender and arrive after the link heals";

/** The help text for holding messages. */
export const HOLD = "Held messages wait at the end of the link until you deliver them";

/** The processing time that “Slow down” gives a node, in ms. */
const SLOW_DOWN_MS = 50;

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
  const others = manifest.nodes.map((info) => info.id).filter((other) => other !== id);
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
          line: `slow ${id} ${SLOW_DOWN_MS}ms`,
          help: `The node takes ${SLOW_DOWN_MS} ms to process each message or timer`,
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
          label: to === "nobody" ? "Add a local event" : `Send to ${to}`,
          line: `fire ${id} ${label} to ${to}`,
        })),
    ),
    ...(node.status === "up" ? randomTimersFor(id, manifest) : []).map(
      ({ timer, action }): MenuAction => {
        const label = action.charAt(0).toUpperCase() + action.slice(1);
        return { type: "fire", label, line: `fire ${id} ${timer}` };
      },
    ),
  ];
}

/**
 * Converts `[label, script command]` pairs to menu actions that stall a link. Returns an empty list if the lesson
 * doesn't support stalling.
 */
function stallActions(
  { stalls }: Manifest,
  all: readonly (readonly [string, string])[],
): MenuAction[] {
  return stalls ? all.map(([label, line]) => ({ type: "stall", label, line, help: STALL })) : [];
}

function randomTimersFor(id: string, { nodes, chances }: Manifest): Manifest["chances"] {
  const kind = nodes.find((info) => info.id === id)?.kind;
  return chances.filter((timer) => timer.kind === kind);
}

function byzantineActions(
  id: string,
  traitor: string | null,
  manifest: Manifest,
): readonly MenuAction[] {
  const kind = manifest.nodes.find((info) => info.id === id)?.kind ?? "";
  const open = manifest.byzantineBehaviors.filter((byzantineBehavior) =>
    byzantineBehavior.kinds.includes(kind),
  );
  const actions = open
    .filter((info) => info.id !== traitor)
    .map((info): MenuAction => {
      const line = `traitor ${id} ${info.id}`;
      return { type: "traitor", label: `Make Byzantine: ${info.label}`, line, help: info.help };
    });
  return traitor === null
    ? actions
    : [{ type: "traitor", label: "Make honest", line: `traitor ${id} honest` }, ...actions];
}

function linkActions(a: string, b: string, run: Run, manifest: Manifest): readonly MenuAction[] {
  const exists = (from: string, to: string): boolean => linked(manifest, from, to);
  const directions = (
    [
      [a, b],
      [b, a],
    ] as const
  ).filter(([from, to]) => exists(from, to));
  const both = directions.length === 2;
  const whole = directions.every(([from, to]) => isCut(run, from, to));
  const name = both ? `${a}-${b}` : directions.map(([from, to]) => `${from}>${to}`).join("");
  const actions: MenuAction[] = [
    whole
      ? { type: "heal", label: "Heal link", line: `heal ${name}` }
      : { type: "cut", label: "Cut link", line: `cut ${name}` },
  ];
  for (const [from, to] of both ? directions : []) {
    const cut = isCut(run, from, to);
    const kind = cut ? "heal" : "cut";
    actions.push({
      type: kind,
      label: cut ? `Heal ${from} → ${to}` : `Cut ${from} → ${to}`,
      line: `${kind} ${from}>${to}`,
    });
  }
  const open = both ? directions.filter(([from, to]) => !isCut(run, from, to)) : [];
  actions.push(
    ...stallActions(manifest, whole ? [] : [["Stall link", `stall ${name}`]]),
    ...stallActions(
      manifest,
      open.map(([from, to]) => [`Stall ${from} → ${to}`, `stall ${from}>${to}`]),
    ),
  );
  for (const [from, to] of directions) {
    const held = isHeld(run, from, to);
    const kind = held ? "release" : "hold";
    actions.push({
      type: kind,
      label: held ? `Release ${from} → ${to}` : `Hold ${from} → ${to}`,
      line: `${kind} ${from}>${to}`,
      help: HOLD,
    });
  }
  const reset = resetOf(run, a, b);
  if (reset !== null) actions.push({ type: "reset", label: "Reset to default", line: reset });
  return actions;
}

/** Returns whether messages in this direction are held for the user to deliver. */
export function isHeld({ network }: Run, from: string, to: string): boolean {
  return network.holdAll || network.held.some((link) => link.from === from && link.to === to);
}

/**
 * Returns the script commands that reset both directions of a link to the lesson's defaults, or null if neither has
 * changed.
 */
export function resetOf(run: Run, a: string, b: string): string | null {
  const lines = run.network.conditions
    .filter(({ from, to }) => (from === a && to === b) || (from === b && to === a))
    .flatMap((condition) => resetLines(condition) ?? []);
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

/**
 * Returns the script command that makes a message overtake the one ahead of it on the same link. Returns null if no
 * message is ahead, the message is already waiting, or the link is FIFO.
 */
function overtakeLine(
  { id, from, to, arrives, waits }: PacketFrame,
  { packets, network }: Run,
): { readonly line: string; readonly help: string } | null {
  const fifo = network.conditions.some(
    (condition) => condition.from === from && condition.to === to && condition.order === "fifo",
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
