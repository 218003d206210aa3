/** Builds partition presets for any lesson from its nodes, its links, and its current leader. */
import type { Manifest } from "../../worker/messages/manifest.ts";
import type { Run } from "./run.ts";
import { partitionLine } from "./scripts.ts";

/** A named way to partition the network. */
export interface PartitionPreset {
  readonly id: string;
  readonly label: string;
  readonly help: string;
  /**
   * The script lines that apply the preset. They first heal any existing cuts, so that the result matches the label.
   */
  readonly script: string;
}

/** The maximum number of links that one preset can cut. More would flood the run's script with commands. */
const MAX_CUTS = 200;

/** Returns the first live node that is marked as a leader or has the leader's color, or null if there is none. */
export function leaderOf(run: Run): string | null {
  const up = [...run.nodes.values()].filter((node) => node.status !== "crashed");
  const leader = up.find(({ view }) => view.isLeader === true || view.tone === "leader");
  return leader?.id ?? null;
}

/**
 * Returns the partition presets that apply to this network.
 *
 * @param center the node that some presets isolate or cut links from. Null means the leader, or else the first server.
 * @param other the other end of the link, for the preset that cuts a single link. Null means the first neighbor of
 * `center`, preferring servers.
 */
export function partitionPresets(
  manifest: Manifest,
  run: Run,
  center: string | null,
  other: string | null,
): readonly PartitionPreset[] {
  const all = manifest.nodes.map((node) => node.id);
  const servers = manifest.nodes.filter((node) => node.kind !== "client").map((node) => node.id);
  const hub = center ?? leaderOf(run) ?? servers[0];
  if (hub === undefined || all.length < 2) return [];
  const has = directions(manifest);
  const linked = (a: string, b: string): boolean => has(a, b) || has(b, a);
  const cutPair = (a: string, b: string): string | null => {
    if (has(a, b) && has(b, a)) return `cut ${a}-${b}`;
    if (has(a, b)) return `cut ${a}>${b}`;
    return has(b, a) ? `cut ${b}>${a}` : null;
  };
  const pick =
    other !== null && other !== hub && linked(hub, other)
      ? other
      : [...servers, ...all].find((id) => id !== hub && linked(hub, id));
  const [left, right] = halves(manifest);
  const bridge = servers.includes(hub) ? hub : servers[0];
  const without = (side: readonly string[]): string[] => side.filter((id) => id !== bridge);

  const broken = run.network.cut.length > 0 || run.network.partition !== null;
  const split = (
    id: string,
    label: string,
    help: string,
    lines: string | null,
  ): PartitionPreset | null =>
    lines === null ? null : { id, label, help, script: broken ? `heal; ${lines}` : lines };

  const found: (PartitionPreset | null)[] = [
    split(
      "isolate",
      `Isolate ${hub}`,
      `${hub} can’t send or receive any messages.`,
      partitionLine([[hub], all.filter((id) => id !== hub)]),
    ),
    split(
      "split-brain",
      "Split brain",
      "Splits the network in half, with any clients divided between the two sides.",
      partitionLine([left, right]),
    ),
    split(
      "bridge",
      `Bridged by ${bridge}`,
      `Splits the network in half, but ${bridge} can still reach both sides.`,
      servers.length < 3 ? null : partitionLine([without(left), without(right)]),
    ),
    split(
      "ring",
      "Ring topology",
      "Each server can reach only its two neighbors.",
      servers.length < 4 || servers.length > MAX_CUTS ? null : cuts(ringCuts(servers, cutPair)),
    ),
    pick === undefined
      ? null
      : split(
          "all-but-one",
          `Cut ${hub}–${pick}`,
          `Cuts only the link between ${hub} and ${pick}.`,
          cuts([cutPair(hub, pick)]),
        ),
    split(
      "deaf",
      `${hub} can’t receive`,
      `${hub} can still send messages, but every message to it is lost.`,
      cuts(all.filter((id) => has(id, hub)).map((id) => `cut ${id}>${hub}`)),
    ),
  ];
  return found.filter((preset) => preset !== null);
}

/** Returns a constant-time test for whether a directed link exists. */
function directions({ links }: Manifest): (from: string, to: string) => boolean {
  if (links === "all") return (from, to) => from !== to;
  const listed = new Set(links.map(({ from, to }) => `${from}>${to}`));
  return (from, to) => listed.has(`${from}>${to}`);
}

function cuts(lines: readonly (string | null)[]): string | null {
  const real = lines.filter((line) => line !== null);
  return real.length === 0 || real.length > MAX_CUTS ? null : real.join("; ");
}

function ringCuts(
  servers: readonly string[],
  cutPair: (a: string, b: string) => string | null,
): (string | null)[] {
  const lines: (string | null)[] = [];
  servers.forEach((a, i) => {
    servers.forEach((b, k) => {
      const neighbors = k === i + 1 || (i === 0 && k === servers.length - 1);
      if (k > i && !neighbors) lines.push(cutPair(a, b));
    });
  });
  return lines;
}

/**
 * Splits the nodes into a left and a right half. With odd counts, the left half gets fewer servers and more clients.
 */
function halves(manifest: Manifest): [string[], string[]] {
  const across = [...manifest.nodes].sort((a, b) => a.place.x - b.place.x);
  const servers = across.filter((node) => node.kind !== "client");
  const clients = across.filter((node) => node.kind === "client");
  const middle = Math.floor(servers.length / 2);
  const clientsLeft = Math.ceil(clients.length / 2);
  const chosen = new Set(
    [...servers.slice(0, middle), ...clients.slice(0, clientsLeft)].map((node) => node.id),
  );
  const ids = manifest.nodes.map((node) => node.id);
  return [ids.filter((id) => chosen.has(id)), ids.filter((id) => !chosen.has(id))];
}
