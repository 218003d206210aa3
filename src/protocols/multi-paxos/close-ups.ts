/** The lab's close-up of the log's last slots. */
import { figureMetric, ruleOn, valueColor, type Card, type Token, type World } from "#sdk";
import { entryAt, lastSlot, type Entry } from "./log.ts";
import { EMPTY, PHASE_1, phase2Quorum, servers } from "./state.ts";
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
