/** How a member and what it says show. */
import { SECOND } from "../../kernel/time.ts";
import type { Badge, Presenter, Tone } from "../../sdk/view/view.ts";
import { inMemory, legendOf, messageView, onDisk, presenterOf } from "../look.ts";
import type { MessageLooks, ModeLook } from "../look.ts";
import { help } from "./en/help.ts";
import type { EpidemicMessage, News } from "./messages.ts";
import { notes } from "./en/notes.ts";
import { limitIn, losingIn, toneOf, type EpidemicContext, type EpidemicDisk } from "./state.ts";

/** Every message bears the number of its news, where it has any. */
const numbered = {
  label: ({ type, news }: EpidemicMessage) => (news === null ? type : `${type} ${news.number}`),
  varies: ({ news }: EpidemicMessage) => ({ fields: [{ name: "news", value: tellNews(news) }] }),
};

const messages: MessageLooks<EpidemicMessage> = {
  Rumour: { ...numbered, glyph: "circle", tone: "candidate", means: "Rumour" },
  Known: { ...numbered, glyph: "cross", tone: "follower", means: "Known: “I knew that”" },
  Learned: { ...numbered, glyph: "ring", tone: "leader", means: "Learned: “That is news to me”" },
  Ask: { ...numbered, glyph: "ring", tone: "plain", means: "Ask: “Anything new?”" },
  Compare: { ...numbered, glyph: "diamond", tone: "client", means: "Compare (anti-entropy)" },
  Update: { ...numbered, glyph: "star", tone: "leader", means: "Update (anti-entropy)" },
};

const modes = {
  susceptible: {
    role: "susceptible",
    tone: "plain",
    shape: "circle",
    means: "susceptible: has not heard",
  },
  infective: {
    role: "infective",
    tone: "candidate",
    shape: "circle",
    ring: "round",
    means: "infective: tells it",
  },
  removed: {
    role: "removed",
    tone: "follower",
    shape: "circle",
    means: "removed: knows it, tells it no more",
  },
} satisfies Record<string, ModeLook>;

/** Those who know one update and those who know the next look different. */
const SETTLED: readonly Tone[] = [modes.removed.tone, "leader", "client"];

const later: ModeLook = { ...modes.removed, tone: "leader", means: "removed: knows a later one" };

export const epidemicLegend = legendOf([modes, { later }], messages);

const presenter = presenterOf<EpidemicContext, EpidemicDisk>({
  modes,
  notes,
  help,
  message: messageView(messages),
  view(member, mode) {
    const { news, config } = member;
    return {
      ...(mode === "infective" ? { tone: toneOf(news!, config.first) } : {}),
      ...(mode === "removed" ? { tone: SETTLED[(news!.number - 1) % SETTLED.length]! } : {}),
      ...badgeOf(news),
      fields: [
        ...newsField(news),
        ...inMemory({ interest: mode === "infective" ? tellInterest(member) : "none" }),
      ],
    };
  },
  down: ({ news = null }) => ({ ...badgeOf(news), fields: newsField(news) }),
});

/** Nobody knows when somebody will change something. */
export const memberPresenter: Presenter = {
  ...presenter,
  chance: { news: "make an update" },
};

/** The first update needs no number: a member that knows any knows this one. */
function badgeOf(news: News | null): { readonly badge?: Badge } {
  if (news === null || news.number === 1) return {};
  const { number, origin } = news;
  return {
    badge: { text: String(number), epoch: number, title: `news ${number}, from ${origin}` },
  };
}

function tellNews(news: News | null): string {
  return news === null
    ? "nothing"
    : `${news.number}, from ${news.origin} at ${(news.at / SECOND).toFixed(2)} s`;
}

const newsField = (news: News | null) => onDisk({ news: tellNews(news) });

function tellInterest(member: EpidemicContext): string {
  const limit = limitIn(member);
  if (limit === null) return "for ever";
  return losingIn(member).endsWith("coin")
    ? `until a coin falls so, once in ${limit} throws`
    : `${member.vain} of ${limit} contacts counted`;
}
