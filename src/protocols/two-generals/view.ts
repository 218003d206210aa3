/** Draws each general with what it has received, what it can’t be sure of, and what it intends to do. */
import {
  createMessageRenderer,
  onDisk,
  createRenderer,
  type MessageStyles,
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
  return `I need ${messageName(last === null ? 0 : received + 2)}`;
}

const nameOf = (number: number): string => (number === 0 ? "plan" : messageName(number));

/** Returns a row for the last message received, and one for the last message sent unless a reply proves that it arrived. */
function rowsOf({ last, received }: Known, plans: boolean): StoredRow[] {
  const rows: StoredRow[] = [
    received < 0
      ? { value: "nothing", text: "no news", pending: true }
      : { value: "received", text: `got ${nameOf(received)}` },
  ];
  if (last === null || received >= last || (received < 0 && !plans)) return rows;
  const sent = nameOf(received + 1);
  const title = `Sent ${sent}, but can’t tell if it arrived`;
  return [...rows, { value: "unsure", text: `${sent} lost?`, pending: true, title }];
}

export const renderer = createRenderer<General, Pick<General, "saved">>({
  body: "user",
  room: { rows: 2 },
  stateStyles,
  logEvents,
  help,
  message: createMessageRenderer(messages),
  view: (general, stateName) => {
    const { night, last, received } = general;
    const known = stateName === "waiting" || stateName === "ready" ? general : general.lastNight;
    const nameOrNothing = (number: number) => (number < 0 ? "nothing" : messageName(number));
    return {
      ringSpan: nightLength(general),
      caption: speechOf(general, stateName),
      ...(stateName === "attacking" && { severity: "warning" }),
      rows: known ? rowsOf(known, general.plans) : [],
      fields: onDisk({
        night,
        "has received": nameOrNothing(received),
        "waits for": nameOrNothing(last === null ? 0 : awaited(general)),
      }),
    };
  },
  down: ({ saved }) => ({ fields: onDisk({ night: saved?.night ?? null }) }),
});
