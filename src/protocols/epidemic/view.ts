/** How a member and what it says show. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  SECOND,
  type Badge,
  type MessageStyles,
  type NodeRenderer,
  type StateStyle,
  type Tone,
} from "#sdk";
import { help, logEvents } from "./text.ts";
import type { EpidemicMessage, News } from "./messages.ts";
import { limitIn, losingIn, toneOf, type EpidemicContext, type EpidemicDisk } from "./state.ts";

/** Every message bears the number of its news, where it has any. */
const numbered = {
  label: ({ type, news }: EpidemicMessage) => (news === null ? type : `${type} ${news.number}`),
  varies: ({ news }: EpidemicMessage) => ({
    fields: [{ name: "news", value: describeNews(news) }],
  }),
};

const messages: MessageStyles<EpidemicMessage> = {
  Rumour: { ...numbered, glyph: "circle", tone: "candidate", legend: "Rumour" },
  Known: { ...numbered, glyph: "cross", tone: "follower", legend: "Known: “I knew that”" },
  Learned: { ...numbered, glyph: "ring", tone: "leader", legend: "Learned: “That is news to me”" },
  Ask: { ...numbered, glyph: "ring", tone: "plain", legend: "Ask: “Anything new?”" },
  Compare: { ...numbered, glyph: "diamond", tone: "client", legend: "Compare (anti-entropy)" },
  Update: { ...numbered, glyph: "star", tone: "leader", legend: "Update (anti-entropy)" },
};

const stateStyles = {
  susceptible: {
    role: "susceptible",
    tone: "plain",
    shape: "circle",
    legend: "susceptible: has not heard",
  },
  infective: {
    role: "infective",
    tone: "candidate",
    shape: "circle",
    ring: "round",
    legend: "infective: tells it",
  },
  removed: {
    role: "removed",
    tone: "follower",
    shape: "circle",
    legend: "removed: knows it, tells it no more",
  },
} satisfies Record<string, StateStyle>;

/** Those who know one update and those who know the next look different. */
const SETTLED: readonly Tone[] = [stateStyles.removed.tone, "leader", "client"];

const later: StateStyle = {
  ...stateStyles.removed,
  tone: "leader",
  legend: "removed: knows a later one",
};

export const epidemicLegend = createLegend([stateStyles, { later }], messages);

const renderer = createRenderer<EpidemicContext, EpidemicDisk>({
  body: "server",
  stateStyles,
  logEvents,
  help,
  message: createMessageRenderer(messages),
  view(member, stateName) {
    const { news, config } = member;
    return {
      ...(stateName === "infective" ? { tone: toneOf(news!, config.first) } : {}),
      ...(stateName === "removed" ? { tone: SETTLED[(news!.number - 1) % SETTLED.length]! } : {}),
      ...badgeOf(news),
      fields: [
        ...newsField(news),
        ...inMemory({ interest: stateName === "infective" ? describeInterest(member) : "none" }),
      ],
    };
  },
  down: ({ news = null }) => ({ ...badgeOf(news), fields: newsField(news) }),
});

/** Nobody knows when somebody will change something. */
export const memberRenderer: NodeRenderer = {
  ...renderer,
  randomTimers: { news: "make an update" },
};

/** The first update needs no number: a member that knows any knows this one. */
function badgeOf(news: News | null): { readonly badge?: Badge } {
  if (news === null || news.number === 1) return {};
  const { number, origin } = news;
  return {
    badge: { text: String(number), epoch: number, title: `news ${number}, from ${origin}` },
  };
}

function describeNews(news: News | null): string {
  return news === null
    ? "nothing"
    : `${news.number}, from ${news.origin} at ${(news.at / SECOND).toFixed(2)} s`;
}

const newsField = (news: News | null) => onDisk({ news: describeNews(news) });

function describeInterest(member: EpidemicContext): string {
  const limit = limitIn(member);
  if (limit === null) return "for ever";
  return losingIn(member).endsWith("coin")
    ? `until a coin falls so, once in ${limit} throws`
    : `${member.vain} of ${limit} contacts counted`;
}
