/** How a member and what goes between members show. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  type Cell,
  type Message,
  type MessageStyles,
  type MessageView,
  type StateStyle,
  type Tone,
} from "#sdk";
import { help, logEvents } from "./text.ts";
import type { Status, SwimMessage, Update } from "./messages.ts";
import type { MemberContext, MemberDisk } from "./state.ts";

// ── Messages ──────────────────────────────────────────────────────────────────────────────────────────────────

const messages: MessageStyles<SwimMessage> = {
  Ping: {
    glyph: "triangle",
    tone: "follower",
    label: (ping) => (ping.for === null ? "Ping" : `Ping for ${ping.for}`),
    legend: "Ping: are you there?",
  },
  Ack: {
    glyph: "circle",
    tone: "follower",
    label: ({ of }) => `Ack of ${of}`,
    legend: "Ack: here!",
  },
  PingReq: {
    glyph: "star",
    tone: "client",
    label: ({ target }) => `PingReq ${target}`,
    legend: "PingReq: ping it for me",
  },
};

const viewBare = createMessageRenderer(messages);

/** A message with what rides on it. */
function viewMessage(message: Message): MessageView {
  const sent = message as SwimMessage;
  const { glyph, tone, label } = viewBare(message);
  const plain = "for" in sent && sent.for !== null ? "client" : tone;
  // How the sender is stands first, and is no news.
  const news = sent.updates.slice(1).map(signOf).join(" ");
  return {
    glyph,
    tone: toneOf(sent.updates) ?? plain,
    label: news === "" ? label : `${label} +${news}`,
    fields: [
      ...("target" in sent ? [{ name: "target", value: sent.target }] : []),
      ...("of" in sent ? [{ name: "of", value: sent.of }] : []),
      { name: "number", value: String(sent.seq) },
      { name: "updates", value: sent.updates.map(signOf).join(", ") },
    ],
  };
}

/** By the worst that is told of anybody; null where all are well. */
function toneOf(updates: readonly Update[]): Tone | null {
  if (updates.some(({ status }) => status === "confirm")) return "traitor";
  return updates.some(({ status }) => status === "suspect") ? "candidate" : null;
}

/** `n3?` suspected, `n3✕` confirmed, `n3 i2` alive. */
function signOf({ member, status, incarnation }: Update): string {
  return `${member}${{ alive: ` i${incarnation}`, suspect: "?", confirm: "✕" }[status]}`;
}

// ── A member ──────────────────────────────────────────────────────────────────────────────────────────────────

const calm: StateStyle = {
  role: "member",
  tone: "follower",
  shape: "circle",
  ring: "protocolPeriod",
  legend: "member",
};
const suspicious: StateStyle = {
  ...calm,
  tone: "candidate",
  legend: "member that suspects somebody",
};

const stateStyles = {
  joining: calm,
  period: calm,
  "period.requesting": suspicious,
  "period.unanswered": suspicious,
};

export const swimLegend = createLegend([stateStyles], {
  ...messages,
  suspicion: { ...messages.Ping, tone: "candidate", legend: "carries a suspicion" },
  failure: { ...messages.Ping, tone: "traitor", legend: "carries a confirmed failure" },
});

export const memberRenderer = createRenderer<MemberContext, MemberDisk>({
  body: "server",
  stateStyles,
  logEvents,
  help,
  message: viewMessage,
  view(member) {
    const { members, incarnation, life, round, rumors } = member;
    const listed = (status: Status) =>
      Object.keys(members)
        .filter((key) => members[key]!.status === status)
        .join(", ");
    const suspected = listed("suspect");
    return {
      tone: (suspected === "" ? calm : suspicious).tone,
      badge: {
        text: `i${incarnation}`,
        epoch: incarnation,
        title: `incarnation ${incarnation}: how often it has refuted in this life`,
      },
      caption: captionOf(member),
      cells: cellsOf(member),
      fields: [
        ...inMemory({ incarnation }),
        ...lifeField(life),
        ...inMemory({
          suspected: suspected || "–",
          confirmed: listed("confirm") || "–",
          "this round": round.join(" ") || "–",
          "tells along":
            rumors.map(({ update, left }) => `${signOf(update)} ×${left}`).join(", ") || "–",
        }),
      ],
    };
  },
  down: ({ life = 0 }) => ({ fields: lifeField(life) }),
});

const lifeField = (life: number) => onDisk({ life });

function captionOf({ probe }: MemberContext): string {
  if (probe === null) return "is just starting";
  const { target, asked, answered, knock } = probe;
  if (answered) return `${target} is there`;
  if (knock) return `knocks at ${target}`;
  return asked.length > 0 ? `asks others about ${target}` : `pings ${target}`;
}

/** The members it suspects, and those it has confirmed; nothing of those that are well. */
function cellsOf({ members }: MemberContext): Cell[] {
  return Object.entries(members).flatMap(([column, { status, incarnation }]): Cell[] => {
    if (status === "alive") return [];
    return status === "suspect"
      ? [
          {
            text: `${column}?`,
            column,
            settled: false,
            title: `suspects ${column} (incarnation ${incarnation})`,
          },
        ]
      : [
          {
            text: `${column}✕`,
            column,
            settled: true,
            conflict: true,
            title: `has confirmed ${column} as failed`,
          },
        ];
  });
}
