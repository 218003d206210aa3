/** Draws each general with its army, what it can’t be sure of, and what it intends to do. */
import {
  createMessageRenderer,
  onDisk,
  createRenderer,
  type MessageStyles,
  type NodeView,
  type StoredRow,
  type StateStyle,
} from "#sdk";
import { help, logEvents, messageName, type Known } from "./text.ts";
import { awaited, type General, type Letter } from "./machine.ts";
import { nightLength } from "./schedule.ts";

const camp: StateStyle = { role: "in camp", tone: "follower", shape: "circle" };
const stateStyles = {
  starting: camp,
  camp,
  waiting: { role: "waits", tone: "candidate", shape: "circle", ring: "dawn" },
  ready: { role: "will attack", tone: "leader", shape: "circle", ring: "dawn" },
  attacking: { role: "attacks", tone: "leader", shape: "hexagon" },
} satisfies Record<string, StateStyle>;

const messages: MessageStyles<Letter> = {
  Plan: { glyph: "star", tone: "leader", label: "attack at dawn" },
  Confirmation: { glyph: "circle", tone: "follower", label: ({ number }) => messageName(number) },
};

function speechOf({ last, received }: General, stateName: string): string {
  if (stateName === "attacking") return "Attack!";
  if (stateName === "ready") return "I’ll attack";
  if (stateName !== "waiting") return "Staying put";
  const needed = last === null ? 0 : received + 2;
  if (needed === 0) return "Any news?";
  return last === 1 ? "I need an ack" : `I need ${messageName(needed)}`;
}

const nameOf = (number: number): string => (number === 0 ? "plan" : messageName(number));

/** Returns a row for the last message sent, unless a reply proves that it arrived. Otherwise, it names the last one received. */
function rowOf({ last, received }: Known, plans: boolean): StoredRow {
  if (last !== null && received < last && (received >= 0 || plans)) {
    const sent = nameOf(received + 1);
    const title = `Sent ${sent}, but can’t tell if it arrived`;
    return { value: "uncertain", text: `${sent} lost?`, pending: true, title };
  }
  return received < 0
    ? { value: "nothing", text: "any plan?", pending: true }
    : { value: "trusted", text: `got ${nameOf(received)}` };
}

const IN_CAMP: NonNullable<NodeView["photos"]> = [
  { value: "camp", label: "in camp", subject: "tent", childSubject: "house" },
];
const MARCHING: typeof IN_CAMP = [
  { value: "attack", label: "marched", subject: "army", childSubject: "seesaw" },
];

export const renderer = createRenderer<General, Pick<General, "saved">>({
  body: "user",
  room: { rows: 1, photos: 1 },
  stateStyles,
  logEvents,
  help,
  message: createMessageRenderer(messages),
  view: (general, stateName) => {
    const { night, last, received } = general;
    const known = stateName === "waiting" || stateName === "ready" ? general : general.lastNight;
    const nameOrNothing = (number: number) => (number < 0 ? "nothing" : messageName(number));
    const row = known && rowOf(known, general.plans);
    const attacks = stateName === "attacking";
    return {
      // This tone lets each general keep the same shirt.
      tone: camp.tone,
      ringSpan: nightLength(general),
      caption: speechOf(general, stateName),
      // Only the general who received the last message is sure that the other one attacks too.
      ...(attacks && { severity: row?.pending ? "warning" : "good" }),
      rows: row ? [row] : [],
      photos: attacks ? MARCHING : IN_CAMP,
      fields: onDisk({
        night,
        "has received": nameOrNothing(received),
        "waits for": nameOrNothing(last === null ? 0 : awaited(general)),
      }),
    };
  },
  down: ({ saved }) => ({ fields: onDisk({ night: saved?.night ?? null }) }),
});
