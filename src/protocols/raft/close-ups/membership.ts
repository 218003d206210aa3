/** Close-ups of the majorities that an entry needs, and of why two lists' majorities have to overlap or don't. */
import {
  currentMetric,
  metricValue,
  type Cards,
  lastIndex,
  isJoint,
  figureMetric,
  majority,
  termAt,
  valueColor,
  type Card,
  type NodeId,
  type World,
} from "#sdk";
import type { Command } from "../messages.ts";
import { leaderOf, raftOf, serversOf } from "../selectors.ts";
import { nameOf } from "../view.ts";

const runningIn = (world: World) => serversOf(world).flatMap((node) => raftOf(node) ?? []);

/** Returns the color that a list of voters has on the canvas. */
const colorOf = (voters: readonly NodeId[]): number => valueColor(voters.toSorted().join("+"));

/** Returns what the card calls an entry, or null for one that the story doesn't follow, such as a read. */
function subjectOf(command: Command): string | null {
  if (command.is === "noop") return "the no-op";
  if (command.is === "configuration")
    return isJoint(command.configuration) ? "both lists" : "the new list";
  return command.is === "operation" && command.operation.f === "write" ? nameOf(command) : null;
}

/**
 * Counts the running voters that have the last write, configuration, or no-op in the leader's log, or in the longest log if
 * there is no leader.
 */
export const rollCall = figureMetric("roll-call", (world) => {
  const running = runningIn(world);
  const owner =
    running.find(({ id }) => id === leaderOf(world)) ??
    running.toSorted((a, b) => lastIndex(b.log) - lastIndex(a.log))[0];
  if (!owner) return null;
  const { log, members } = owner;
  const position = log.entries.findLastIndex(({ command }) => subjectOf(command) !== null);
  const entry = log.entries[position];
  const holders = running
    .filter((peer) => termAt(peer.log, log.baseIndex + position + 1) === entry?.term)
    .map(({ id }) => id);
  const listCard = (title: string, voters: readonly NodeId[]): Card => {
    const count = voters.filter((id) => holders.includes(id)).length;
    const hasMajority = count >= majority(voters.length);
    return {
      title,
      epoch: colorOf(voters),
      value: String(count),
      emblem: hasMajority ? "check-mark-button" : "hourglass-not-done",
      tokens: voters.toSorted().map((text) => ({
        text,
        ...(holders.includes(text)
          ? { severity: "good" }
          : { state: world.node(text).status === "crashed" ? "gone" : "open" }),
      })),
      severity: hasMajority ? "good" : "warning",
      stamp: hasMajority ? "enough" : `needs ${majority(voters.length)}`,
    };
  };
  const { voters, outgoing } = members.configuration;
  const cards: Card[] =
    outgoing.length === 0
      ? [listCard("Voters", voters)]
      : [
          listCard("Old voters", outgoing),
          { ...listCard("New voters", voters), link: { sign: "+" } },
        ];
  const title = `Who has ${(entry && subjectOf(entry.command)) ?? "the next entry"}?`;
  return { type: "cards", title, rows: [{ cards }] };
});

/**
 * Tries to pick disjoint majorities of the shortest and the longest list of voters in use. The first majority starts from
 * the beginning of its list, and the second from the end of its own.
 */
function majoritiesIn(world: World) {
  const lists = runningIn(world)
    .map(({ members }) => members.configuration.voters.toSorted())
    .filter(({ length }) => length > 0)
    .toSorted((a, b) => a.length - b.length);
  const [old, next] = [lists[0], lists.at(-1)];
  if (!old || !next) return null;
  const picks = [old.slice(0, majority(old.length)), next.slice(-majority(next.length))] as const;
  const shared = picks[0].filter((id) => picks[1].includes(id));
  return { old, next, picks, shared };
}

function drawOverlap(world: World): Cards | null {
  const found = majoritiesIn(world);
  if (!found) return null;
  const { old, next, picks, shared } = found;
  const all = [...new Set([...old, ...next])];
  const rows = [old, next].map((voters, i) => ({
    label: `${picks[i]!.length} of ${voters.length}`,
    cards: all.map((id): Card | null => {
      if (!voters.includes(id)) return null;
      if (!picks[i]!.includes(id)) return { title: id, emblem: "raised-hand", state: "idle" };
      return {
        title: id,
        emblem: "raised-hand",
        epoch: colorOf(voters),
        ...(shared.includes(id) && { state: "current", severity: "good", stamp: "in both" }),
      };
    }),
  }));
  return {
    type: "cards",
    title: "A majority of each list, as far apart as possible",
    rows,
    ...(shared.length > 0
      ? { below: "They still share a server.", severity: "good" }
      : { below: "They have no server in common.", severity: "bad" }),
  };
}

/** Counts and draws the servers that those two majorities share, while lists of different lengths are in use. */
export const overlap = currentMetric(
  "overlap",
  (world) => {
    const found = majoritiesIn(world);
    if (!found || found.old.length === found.next.length) return [];
    const { length } = found.shared;
    return [
      metricValue("shared", "servers in both majorities", length, {
        tone: length === 0 ? "bad" : "plain",
      }),
    ];
  },
  drawOverlap,
);
