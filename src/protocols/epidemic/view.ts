/** How members and their messages look. A member shows its state and its value. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  SECOND,
  type MessageStyles,
  type NodeRenderer,
  type StateStyle,
  type Tone,
} from "#sdk";
import { help, logEvents, valueOf } from "./text.ts";
import { RUMOR, type EpidemicMessage, type News } from "./messages.ts";
import { limitIn, stopRuleIn, toneOf, type EpidemicContext, type EpidemicDisk } from "./state.ts";

/** The value whose color, blue, marks an update that a member has stopped spreading. */
const STOPPED_INK = "0";

function createLook(news: News) {
  const value = valueOf(news);
  const seconds = news.at / SECOND;
  const description = `${value}, from ${news.origin} at ${seconds.toFixed(2)} s`;
  return {
    value,
    description,
    rows: [{ value, text: value }],
    stoppedRows: [{ value: STOPPED_INK, text: `${value}, done` }],
  };
}

/** Caches how each update looks, because up to a thousand members and their messages share it. */
const looks = new WeakMap<News, ReturnType<typeof createLook>>();

function lookOf(news: News) {
  if (!looks.has(news)) looks.set(news, createLook(news));
  return looks.get(news)!;
}

const describeNews = (news: News | null) => (news === null ? "none" : lookOf(news).description);
const messageFields = ({ news }: EpidemicMessage) => ({
  fields: [{ name: "update", value: describeNews(news) }],
});
const carriesValue = {
  label: ({ news }: { news: News }) => lookOf(news).value,
  varies: messageFields,
};

const messages: MessageStyles<EpidemicMessage> = {
  [RUMOR]: { ...carriesValue, glyph: "circle", tone: "candidate" },
  Known: { label: "already knew", varies: messageFields, glyph: "cross", tone: "follower" },
  Learned: { label: "new to me", varies: messageFields, glyph: "ring", tone: "leader" },
  Ask: { label: "any news?", varies: messageFields, glyph: "ring", tone: "plain" },
  Compare: { label: "compare", varies: messageFields, glyph: "diamond", tone: "client" },
  Update: { ...carriesValue, glyph: "star", tone: "leader" },
};

const stateStyles = {
  susceptible: {
    role: "susceptible",
    tone: "plain",
    shape: "circle",
    legend: "susceptible: no update",
  },
  infective: {
    role: "infective",
    tone: "candidate",
    shape: "circle",
    ring: "round",
    legend: "infective: spreading it",
  },
  removed: { role: "removed", tone: "follower", shape: "circle", legend: "removed: stopped" },
} satisfies Record<string, StateStyle>;

/** The colors of removed members. They alternate, so that dots with consecutive updates look different. */
const REMOVED_TONES: readonly Tone[] = [stateStyles.removed.tone, "leader", "client"];

const later: StateStyle = { ...stateStyles.removed, tone: "leader", legend: "has a later update" };

export const epidemicLegend = createLegend([stateStyles, { later }], messages);

const newsField = (news: News | null) => onDisk({ update: describeNews(news) });

function describeStopping(member: EpidemicContext): string {
  const limit = limitIn(member);
  if (limit === null) return "never";
  return stopRuleIn(member).endsWith("coin")
    ? `with probability 1/${limit} per contact`
    : `after ${limit} counted (${member.contacts} so far)`;
}

/** In the lesson’s story, a fan who never gets the update misses the show. */
const UNINFORMED = {
  rows: [{ value: "maybe", text: "no news", pending: true }],
  severity: "warning",
} as const;

// A phone has no room for 20 people with names, so the members are drawn as machines.
const renderer = createRenderer<EpidemicContext, EpidemicDisk>({
  body: "server",
  room: { rows: 1, status: 0 },
  stateStyles,
  logEvents,
  help,
  message: createMessageRenderer(messages),
  view({ news, config }, stateName) {
    if (news === null) return UNINFORMED;
    const tone =
      stateName === "infective"
        ? toneOf(news, config.first)
        : REMOVED_TONES[(news.number - 1) % REMOVED_TONES.length]!;
    const { rows, stoppedRows } = lookOf(news);
    return { rows: stateName === "infective" ? rows : stoppedRows, tone, severity: "good" };
  },
  fields: (member, stateName) => [
    ...newsField(member.news),
    ...inMemory({ stops: stateName === "infective" ? describeStopping(member) : null }),
  ],
  down: ({ news = null }) => ({
    ...(news && { rows: lookOf(news).rows }),
    fields: newsField(news),
  }),
});

/** The member's renderer. It hides the `news` timer's countdown, because an update is unpredictable. */
export const memberRenderer: NodeRenderer = {
  ...renderer,
  randomTimers: { news: "make an update" },
};
