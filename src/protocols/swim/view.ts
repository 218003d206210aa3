/**
 * Draws each member as a server with a summary of its membership list, and each message with its piggybacked updates.
 */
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
    label: ({ target }) => `PingReq ${target}`,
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
  // The first update is always the sender's own status, so the label omits it.
  const news = sent.updates.slice(1).filter(isNews).map(signOf).join(" ");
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

/** Returns the tone of the worst status among the updates, or null if they all say `alive`. */
function toneOf(updates: readonly Update[]): Tone | null {
  if (updates.some(({ status }) => status === "confirm")) return "traitor";
  return updates.some(({ status }) => status === "suspect") ? "candidate" : null;
}

/** Formats an update as `n3?` (suspected), `n3✕` (failed), or `n3 i2` (alive). */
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
  legend: "member that suspects another member",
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
  body: "server",
  room: { rows: 2 },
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
        title: `incarnation ${incarnation}: the number of suspicions refuted since it joined`,
      },
      caption: captionOf(member),
      severity: member.probe?.asked.length && !member.probe.answered ? "warning" : "plain",
      rows: rowsOf(member),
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

/** The most suspects that fit in a row by name. */
const MAX_NAMED = 3;

const lifeField = (life: number) => onDisk({ life });

/** The most members whose initials fit in a row. */
const MAX_LISTED = 8;

const SEVERITIES = { alive: "good", suspect: "warning", confirm: "bad" } as const;

/** Returns what a member believes about everyone in a small group, itself included, or null in a larger group. */
function rosterOf({ id, members }: MemberContext): StoredRow["roster"] | null {
  const ids = [id, ...Object.keys(members)];
  if (ids.length > MAX_LISTED) return null;
  return ids
    .toSorted()
    .map((name) => ({ name, severity: SEVERITIES[members[name]?.status ?? "alive"] }));
}

/** Summarizes the membership list in two rows. In a large group, bad news replaces the count of live members. */
function rowsOf(member: MemberContext): StoredRow[] {
  const roster = rosterOf(member);
  const withStatus = (status: Status) =>
    Object.entries(member.members).filter(([, entry]) => entry.status === status);
  const [alive, suspects, failed] = [
    withStatus("alive"),
    withStatus("suspect"),
    withStatus("confirm"),
  ];
  const rows: StoredRow[] = [
    { value: "trusted", text: `${alive.length + 1} alive`, ...(roster && { roster }) },
  ];
  if (suspects.length > 0) {
    const ids = suspects.map(([id]) => id);
    const only = `${ids[0]}? i${suspects[0]![1].incarnation}`;
    rows.push({
      value: "suspect",
      text: ids.length === 1 ? only : `${ids.length > MAX_NAMED ? ids.length : ids.join(" ")}?`,
      pending: true,
      title: `Suspects ${ids.join(", ")}`,
      ...(ids.length === 1 && { expires: "suspicion" }),
    });
  }
  if (failed.length > 0)
    rows.push({
      value: "failed",
      text: `${failed.length === 1 ? failed[0]![0] : failed.length} failed`,
      conflict: true,
      title: `Declared ${failed.map(([id]) => id).join(", ")} failed`,
    });
  const refuted = alive.findLast(([, { incarnation }]) => incarnation > 0);
  if (refuted && rows.length === 1)
    rows.push({ value: "trusted", text: `${refuted[0]} ✓ i${refuted[1].incarnation}` });
  return roster ? rows.slice(0, 2) : rows.slice(-2);
}

function captionOf({ probe }: MemberContext): string {
  if (probe === null) return "starting";
  const { target, asked, answered, knock } = probe;
  if (answered) return `${target} answered`;
  if (knock) return `retries ${target}`;
  return asked.length > 0 ? `asks others: ${target}?` : `pings ${target}`;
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
