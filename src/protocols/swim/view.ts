/**
 * Draws each member as a player with its membership list, and each message with its piggybacked updates.
 */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  listOf,
  type Cell,
  type Message,
  type MessageStyles,
  type MessageView,
  type NodeView,
  type StateStyle,
  type StoredRow,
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
    label: ({ of }) => `Ack from ${of}`,
    legend: "Ack: I’m here",
  },
  PingReq: {
    glyph: "star",
    tone: "client",
    label: ({ target }) => `Ping ${target} for me`,
    legend: "PingReq: ping it for me",
  },
};

const viewBare = createMessageRenderer(messages);

/** Returns whether an update says more than every member assumes at the start. */
const isNews = ({ status, incarnation, life }: Update): boolean =>
  status !== "alive" || incarnation > 0 || life > 1;

/** Describes a message and its piggybacked updates. */
function viewMessage(message: Message): MessageView {
  const sent = message as SwimMessage;
  const { glyph, tone, label } = viewBare(message);
  const plain = "for" in sent && sent.for !== null ? "client" : tone;
  // The first update is always the sender's own status, so the label omits it unless it's a refutation.
  const updates = sent.updates.filter((update, i) =>
    i === 0 ? update.incarnation > 0 : isNews(update),
  );
  const news = updates.length > 1 ? `${updates.length} updates` : updates.map(labelOf).join("");
  // A direct ack leaves out its sender's name to make room for the news.
  const short = "of" in sent && sent.of === sent.updates[0]?.member ? "Ack" : label;
  return {
    glyph,
    tone: toneOf(sent.updates) ?? plain,
    label: news === "" ? label : `${short} + ${news}`,
    fields: [
      ...("target" in sent ? [{ name: "target", value: sent.target }] : []),
      ...("of" in sent ? [{ name: "of", value: sent.of }] : []),
      { name: "number", value: String(sent.seq) },
      { name: "updates", value: sent.updates.map(signOf).join(", ") },
    ],
  };
}

/** Returns the tone of the worst status among the updates, or null if they all say `alive`. */
function toneOf(updates: readonly Update[]): Tone | null {
  if (updates.some(({ status }) => status === "confirm")) return "traitor";
  return updates.some(({ status }) => status === "suspect") ? "candidate" : null;
}

/** Formats an update as `n3?` (suspected), `n3✕` (failed), or `n3 i2` (alive). */
function signOf({ member, status, incarnation }: Update): string {
  return `${member}${{ alive: ` i${incarnation}`, suspect: "?", confirm: "✕" }[status]}`;
}

/** Formats an update for the canvas, where an incarnation looks like a member's badge. */
const labelOf = ({ member, status, incarnation }: Update): string =>
  status === "confirm"
    ? `${member} out`
    : `${member} ${status === "alive" ? "alive" : "suspected"} #${incarnation}`;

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
  legend: "member whose ping is unanswered",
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
  failure: { ...messages.Ping, tone: "traitor", legend: "carries a failure" },
});

export const memberRenderer = createRenderer<MemberContext, MemberDisk>({
  body: "user",
  room: { rows: 2, status: 1 },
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
      tone: calm.tone,
      ...(incarnation > 0 && {
        badge: {
          text: `#${incarnation}`,
          epoch: incarnation,
          title: `incarnation ${incarnation}: the number of suspicions refuted since it joined`,
        },
      }),
      ...statusLineOf(member),
      rows: [...listRowsOf(member), ...newsOf(member)],
      cells: cellsOf(member),
      fields: [
        ...inMemory({ incarnation }),
        ...lifeField(life),
        ...inMemory({
          suspected: suspected || "–",
          confirmed: listed("confirm") || "–",
          "this round": round.join(" ") || "–",
          piggybacks:
            rumors.map(({ update, left }) => `${signOf(update)} ×${left}`).join(", ") || "–",
        }),
      ],
    };
  },
  down: ({ life = 0 }) => ({ fields: lifeField(life) }),
});

const lifeField = (life: number) => onDisk({ life });

/** The most initials that fit in one row. */
const MAX_INITIALS = 8;
const SEVERITIES = { alive: "good", suspect: "warning", confirm: "bad" } as const;

/**
 * Counts the live members. If only one isn't alive, the row of news names it instead. If several aren't, a strip of
 * initials shows which ones, as long as it fits.
 */
function listRowsOf({ id, members }: MemberContext): StoredRow[] {
  const roster = [id, ...Object.keys(members)]
    .toSorted((a, b) => a.length - b.length || (a < b ? -1 : 1))
    .map((name) => ({ name, severity: SEVERITIES[members[name]?.status ?? "alive"] }));
  const alive = roster.filter(({ severity }) => severity === "good").length;
  const doubted = roster.length - alive;
  if (doubted === 1) return [];
  const hasStrip = doubted > 1 && roster.length <= MAX_INITIALS;
  return [{ value: "trusted", text: `${alive} alive`, ...(hasStrip && { roster }) }];
}

/** Returns a row for the most serious news on the list, if there is any. */
function newsOf({ members, life }: MemberContext): StoredRow[] {
  const withStatus = (status: Status) =>
    Object.keys(members).filter((id) => members[id]!.status === status);
  const [failed, suspects] = [withStatus("confirm"), withStatus("suspect")];
  if (failed.length > 0) {
    const text = failed.length === 1 ? `${failed[0]} is out` : `${failed.length} are out`;
    return [{ value: "dropped", text, title: `Declared ${listOf(failed)} failed` }];
  }
  if (suspects.length > 0) {
    const row = { value: "rumor", pending: true, title: `Suspects ${listOf(suspects)}` };
    if (suspects.length > 1) return [{ ...row, text: `${suspects.length} suspects` }];
    const { incarnation } = members[suspects[0]!]!;
    const text = incarnation === 0 ? `${suspects[0]}?` : `${suspects[0]}? #${incarnation}`;
    return [{ ...row, text, expires: "suspicion" }];
  }
  if (life > 1) {
    const title = "Rejoined as a new member, which costs $20 in the lesson’s game";
    return [{ value: "cost", text: "paid $20 again", conflict: true, title }];
  }
  const refuted = withStatus("alive").findLast((id) => members[id]!.incarnation > 0);
  return refuted === undefined
    ? []
    : [{ value: "trusted", text: `${refuted} ✓ #${members[refuted]!.incarnation}` }];
}

/** Mentions a probe only while it's unanswered. The severity also sets the player's mood. */
function statusLineOf({
  probe,
  members,
  life,
  incarnation,
}: MemberContext): Pick<NodeView, "caption" | "severity"> {
  if (probe !== null && !probe.answered && probe.asked.length > 0)
    return { caption: `no ack from ${probe.target}`, severity: "warning" };
  // The row of news shows the fee, unless there is worse news.
  const hasNews = Object.values(members).some(({ status }) => status !== "alive");
  if (life > 1) return { ...(hasNews && { caption: "paid $20 again" }), severity: "bad" };
  return incarnation > 0 ? { caption: "said “I’m alive!”", severity: "good" } : {};
}

/** Returns a cell for each member that is suspected or declared failed. */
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
            title: `declared ${column} failed`,
          },
        ];
  });
}
