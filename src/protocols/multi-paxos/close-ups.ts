/** Close-ups of the log's slots, their cost in round trips, and two quorums. */
import {
  figureMetric,
  ruleOn,
  valueColor,
  type Card,
  type Outline,
  type Token,
  type World,
} from "#sdk";
import { entryAt, lastSlot, type Entry } from "./log.ts";
import { EMPTY, PHASE_1, phase1Quorum, phase2Quorum, servers } from "./state.ts";
import { shortName } from "./view.ts";

const SLOTS_SHOWN = 3;
/** The most servers that a card has a line for. A larger cluster gets dots. */
const MAX_LISTED = 5;

/** Returns what each server has on disk, even if it's down. */
const disksIn = (world: World) =>
  servers.all(world).map((node) => {
    const { promised = 0, log = EMPTY.log } = servers.contextOrDisk(node);
    return {
      id: node.spec.id,
      promised,
      log,
      leads: node.status === "up" && node.stateName.startsWith("leader"),
    };
  });

type Disks = ReturnType<typeof disksIn>;

const perServer = (disks: Disks, tokens: readonly Token[]): Card =>
  disks.length <= MAX_LISTED
    ? { fields: tokens.map((token, i) => ({ ...token, label: disks[i]!.id })) }
    : { tokens: tokens.map(({ text: _, ...dot }) => dot), tokensPerLine: 3 };

function promisesCard(disks: Disks, world: World): Card {
  const ballot = Math.max(...disks.map(({ promised }) => promised));
  const title = "Phase 1";
  if (!ruleOn(world.settings, PHASE_1))
    return { title, emblem: "crown", state: "idle", stamp: "skipped" };
  const tokens = disks.map(({ promised }): Token =>
    promised === 0
      ? { text: "–", state: "open" }
      : {
          text: `ballot ${promised}`,
          epoch: promised,
          ...(promised < ballot && { state: "open" }),
        },
  );
  const leader = disks.find(({ leads, promised }) => leads && promised === ballot);
  const outbid = disks.find(({ leads, promised }) => leads && promised < ballot);
  return {
    title,
    tone: "leader",
    ...perServer(disks, tokens),
    stamp: leader ? `${leader.id} leads` : outbid ? `${outbid.id} is outbid` : "no leader",
  };
}

/** Returns a log entry. It has a question mark until its server knows that it's chosen. */
function entryToken(entry: Entry | null): Token {
  if (!entry) return { text: "–", state: "open" };
  const text = shortName(entry.command);
  return { text: entry.chosen ? text : `${text}?`, epoch: valueColor(text) };
}

function slotCard(slot: number, disks: Disks, quorum: number): Card {
  const entries = disks.map(({ log }) => entryAt(log, slot));
  const card = {
    title: `Slot ${slot}`,
    tone: "follower",
    ...perServer(disks, entries.map(entryToken)),
  } as const;
  const chosen = new Set(entries.flatMap((entry) => (entry?.chosen ? entry.command.id : [])));
  if (chosen.size > 1) return { ...card, severity: "bad", stamp: "two values" };
  // A quorum's acceptance chooses a value, even if no server knows that.
  const hasQuorum = entries.some(
    (entry) => entry && entries.filter((other) => other?.ballot === entry.ballot).length >= quorum,
  );
  if (hasQuorum || chosen.size === 1 || disks.some(({ log }) => log.machine.applied >= slot))
    return { ...card, severity: "good", stamp: "chosen" };
  if (disks.some(({ log }, i) => !entries[i] && lastSlot(log) > slot))
    return { ...card, severity: "warning", stamp: "gap" };
  return entries.some(Boolean) ? { ...card, stamp: "accepted" } : { ...card, state: "open" };
}

/** Shows each server's promise and its last slots. Each line across the cards is one server's log. */
export const logs = figureMetric("logs", (world) => {
  const disks = disksIn(world);
  const last = Math.max(SLOTS_SHOWN, ...disks.map(({ log }) => lastSlot(log)));
  const slots = Array.from({ length: SLOTS_SHOWN }, (_, i) =>
    slotCard(last - SLOTS_SHOWN + 1 + i, disks, phase2Quorum(world.settings)),
  );
  return {
    type: "cards",
    title: "Logs (? = hasn’t heard the result)",
    rows: [{ cards: [promisesCard(disks, world), ...slots] }],
  };
});

/** Shows each server's entry for slot 1 with its ballot, and marks the one that a new leader must adopt. */
export const ballots = figureMetric("ballots", (world) => {
  const entries = disksIn(world).map(({ id, log }) => ({
    id,
    entry: entryAt(log, 1),
    isDown: world.node(id).status === "crashed",
  }));
  const highest = Math.max(
    ...entries.map(({ entry, isDown }) => (isDown ? 0 : (entry?.ballot ?? 0))),
  );
  const cards = entries.slice(0, MAX_LISTED).map(({ id, entry, isDown }): Card => {
    if (!entry) return { title: id, value: "–", state: "open" };
    const card: Card = {
      title: id,
      value: shortName(entry.command),
      tokens: [{ text: `ballot ${entry.ballot}`, epoch: entry.ballot }],
    };
    if (isDown) return { ...card, state: "idle", stamp: "down" };
    return entry.ballot === highest
      ? { ...card, severity: "good", stamp: "highest" }
      : { ...card, stamp: "older" };
  });
  return { type: "cards", title: "What each server accepted for slot 1", rows: [{ cards }] };
});

/** Outlines the servers that accepted slot 1 in the first ballot, and those that have promised a later one. */
export const overlap = figureMetric("overlap", (world) => {
  const disks = disksIn(world);
  // A new leader copies the entry from a promise, so it wasn't in the quorum that chose it.
  const stored = disks.flatMap(({ id, log, leads, promised }) => {
    const entry = entryAt(log, 1);
    return entry && !(leads && promised > entry.ballot) ? [{ id, ...entry }] : [];
  });
  const first = stored.toSorted((a, b) => a.ballot - b.ballot)[0];
  if (!first) return null;
  const accepted = stored.filter(({ ballot }) => ballot === first.ballot);
  const promised = disks.filter((disk) => disk.promised > first.ballot);
  const outlines: Outline[] = [
    {
      nodes: accepted.map(({ id }) => id),
      label: `${accepted.length} accepted ${shortName(first.command)}`,
      tone: "write",
      incomplete: accepted.length < phase2Quorum(world.settings),
    },
    {
      nodes: promised.map(({ id }) => id),
      // The candidate’s status line counts its promises.
      label: "",
      tone: "read",
      incomplete: promised.length < phase1Quorum(world.settings),
    },
  ];
  return { type: "outlines", outlines: outlines.filter(({ nodes }) => nodes.length > 0) };
});

/** Compares the phases that the leader's first slots took with the two that plain Paxos takes for each. */
export const trips = figureMetric("trips", (world) => {
  const { log } = disksIn(world).find(({ leads }) => leads) ?? EMPTY;
  const entries = [1, 2].flatMap((slot) => entryAt(log, slot) ?? []);
  const row = (label: string, prepares: (i: number) => boolean) => {
    const cards = entries.map(({ command }, i): Card => ({
      title: shortName(command),
      epoch: valueColor(shortName(command)),
      tokens: [
        { text: "phase 1", tone: "candidate", ...(!prepares(i) && { state: "gone" }) },
        { text: "phase 2", tone: "leader" },
      ],
      tokensPerLine: 1,
      ...(i > 0 && { link: { sign: "+" } }),
    }));
    const total = entries.length + entries.filter((_, i) => prepares(i)).length;
    const sum: Card = { title: "Trips", value: String(total), link: { sign: "=" } };
    return { label, cards: [...cards, sum] };
  };
  return {
    type: "cards",
    title: "Round trips between servers",
    rows: [
      row("Paxos", () => true),
      row("Multi-Paxos", (i) => entries[i]!.ballot !== entries[i - 1]?.ballot),
    ],
  };
});
