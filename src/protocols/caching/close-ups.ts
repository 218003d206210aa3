/** Close-ups of how long a hit and a miss take, and of the order in which things happened to the menu. */
import {
  defineChecks,
  MILLISECOND,
  ruleOn,
  valueColor,
  type Card,
  type Micros,
  type NodeId,
  type Token,
} from "#sdk";
import { LEASE, type CachingMessage, type Lease } from "./messages.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, CachingMessage>();

/** The durations of the latest read that hit and the latest one that didn't, in simulated µs. */
type Waits = Readonly<Partial<Record<"hit" | "miss", Micros>>>;

/** Compares the latest miss with the latest hit. */
export const waits = defineMetric<Waits>({
  id: "waits",
  current: true,
  start: () => ({}),
  step(before, { events }, { time }) {
    const end = events.find((event) => event.type === "return");
    if (end?.data.operation.f !== "read" || end.data.outcome !== "ok") return before;
    const isHit = events.some((e) => e.type === "deliver" && e.data.message.type === "Hit");
    return { ...before, [isHit ? "hit" : "miss"]: time - end.data.began };
  },
  read: () => [],
  figure: (latest) => ({
    type: "bars",
    title: "How long a read takes",
    direction: "rows",
    max: 120,
    bars: (["miss", "hit"] as const).map((label) => {
      const value = Math.round((latest[label] ?? 0) / MILLISECOND);
      const severity = label === "hit" ? "good" : "warning";
      return value > 0
        ? { label, value, text: `${value} ms`, severity }
        : { label: label === "hit" ? "next" : label, value, text: "?", state: "idle" };
    }),
  }),
});

/** One panel of the story. */
interface Panel {
  readonly card: Card;
  /** The node that took the step. */
  readonly by?: NodeId;
  /** The lease that the step was taken under, if any. */
  readonly lease?: Lease;
}

interface Story {
  readonly panels: readonly Panel[];
  /** The latest lease that the cache issued, and the last one that a delete revoked. */
  readonly issued: Lease;
  readonly revoked: Lease;
  /** The version of the database's row, once a write has changed it. */
  readonly version: number;
  /** The web server that sent the latest write or delete. */
  readonly writer: NodeId;
}

const PANELS = 4;

const dish = (title: string, value: unknown): Card => ({
  title,
  epoch: valueColor(String(value)),
  tokens: [{ text: String(value), epoch: valueColor(String(value)) }],
});

const withWriter = (story: Story, _: unknown, { peer }: { readonly peer: NodeId }): Story =>
  peer === "cache" ? story : { ...story, writer: peer };

const add = (story: Story, panel: Panel): Story => ({
  ...story,
  panels: [...story.panels, panel].slice(-PANELS),
});

/** Draws the latest steps that read or changed the menu as a comic strip. */
export const story = defineMetric<Story>({
  id: "story",
  current: true,
  start: () => ({ panels: [], issued: 0, revoked: 0, version: 0, writer: "" }),
  on: {
    send: { Miss: (before, { lease }) => ({ ...before, issued: lease }) },
    deliver: {
      Update: withWriter,
      Put: withWriter,
      Delete: withWriter,
      Query(before, _, { peer: by }, world) {
        const { value } = (world.node("db").disk["row"] as { value: unknown } | undefined) ?? {};
        return add(before, { card: dish("Query", value), by, lease: before.issued });
      },
      Set(before, { value, version, lease }, { peer: by }) {
        const isStale = version !== null && version < before.version;
        const verdict: Card = isStale ? { severity: "bad", stamp: "stale" } : {};
        return add(before, { card: { ...dish("Set", value), ...verdict }, by, lease });
      },
    },
    log: {
      committed: (before, { value, version }) =>
        add(
          { ...before, version: version ?? 0 },
          { card: dish("Write", value), by: before.writer },
        ),
      deleted: (before) =>
        add(
          { ...before, revoked: before.issued },
          { card: { title: "Delete", emblem: "wastebasket" }, by: before.writer },
        ),
      // The cache refuses a value in the step that delivers it, so that value is the last panel.
      refused(before) {
        const last = before.panels.at(-1)!;
        const card: Card = { ...last.card, severity: "warning", stamp: "refused", state: "gone" };
        return { ...before, panels: before.panels.with(-1, { ...last, card }) };
      },
      "kept-back": (before, { value }) =>
        add(before, {
          card: { ...dish("Write", value), severity: "warning", stamp: "cache only" },
          by: before.writer,
        }),
    },
    crash: (before, { node }) =>
      add(before, { card: { title: "Crash", emblem: "collision" }, by: node }),
  },
  read: () => [],
  figure({ panels, revoked }, { settings }) {
    // After a crash, the story has no fixed number of steps.
    const length = panels.some(({ card }) => card.title === "Crash") ? panels.length : PANELS;
    const cards = Array.from({ length }, (_, i): Card => {
      const { card = { value: "?", state: "open" }, by, lease } = panels[i] ?? {};
      const hasLease =
        !!lease && ruleOn(settings, LEASE) && settings.parameters["policy"] === "cache-aside";
      const actor: Token[] = by ? [{ text: by, tone: "plain" }] : [];
      const isHolder = hasLease && card.title === "Query";
      const isRevoked = isHolder && lease <= revoked;
      const ticket: Token = {
        emblem: "ticket",
        text: "lease",
        state: isRevoked ? "gone" : "current",
      };
      return {
        ...(isRevoked && { severity: "warning", stamp: "revoked" }),
        ...card,
        tokens: [...(card.tokens ?? []), ...actor, ...(isHolder ? [ticket] : [])],
        tokensPerLine: 1,
        ...(i > 0 && { link: { sign: "to" } }),
      };
    });
    return { type: "cards", title: "What happened, in order", rows: [{ cards }] };
  },
});
