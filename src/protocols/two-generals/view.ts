/** Draws each general with the messages that it has received tonight, and what it intends to do. */
import {
  createMessageRenderer,
  onDisk,
  createRenderer,
  type MessageStyles,
  type NodeView,
  type StateStyle,
} from "#sdk";
import { help, logEvents, messageName } from "./text.ts";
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

/** Returns a ticket for each message received tonight. A general receives every other message of the chain. */
function ticketsOf({ received }: General): NonNullable<NodeView["tickets"]> {
  return Array.from({ length: received + 1 }, (_, number) => number)
    .filter((number) => number % 2 === received % 2)
    .map((number) => ({ text: number === 0 ? "plan" : messageName(number) }));
}

export const renderer = createRenderer<General, Pick<General, "saved">>({
  body: "user",
  room: { tickets: true },
  stateStyles,
  logEvents,
  help,
  message: createMessageRenderer(messages),
  view: (general, stateName) => {
    const { night, last, received } = general;
    const nameOrNothing = (number: number) => (number < 0 ? "nothing" : messageName(number));
    return {
      ringSpan: nightLength(general),
      caption: speechOf(general, stateName),
      ...(stateName === "attacking" && { severity: "warning" }),
      tickets: ticketsOf(general),
      fields: onDisk({
        night,
        "has received": nameOrNothing(received),
        "waits for": nameOrNothing(last === null ? 0 : awaited(general)),
      }),
    };
  },
  down: ({ saved }) => ({ fields: onDisk({ night: saved?.night ?? null }) }),
});
