/** How generals and their messages show. */
import {
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  type MessageStyles,
  type StateStyle,
} from "#sdk";
import { logEvents } from "./text.ts";
import { awaited, type General, type Letter } from "./machine.ts";
import { nightLength } from "./schedule.ts";

const camp: StateStyle = {
  role: "in camp",
  tone: "follower",
  shape: "circle",
  legend: "stays in camp",
};
const stateStyles = {
  starting: { ...camp },
  camp,
  waiting: {
    role: "waits",
    tone: "candidate",
    shape: "dashed",
    ring: "dawn",
    legend: "night: lacks a message",
  },
  ready: {
    role: "will attack",
    tone: "leader",
    shape: "circle",
    ring: "dawn",
    legend: "night: has all it waits for",
  },
  attacking: { role: "attacks", tone: "leader", shape: "hexagon", legend: "attacks" },
} satisfies Record<string, StateStyle>;

const messages: MessageStyles<Letter> = {
  Plan: { glyph: "star", tone: "leader", label: "attack at dawn", legend: "the plan" },
  Confirmation: {
    glyph: "circle",
    tone: "follower",
    label: ({ number }) => `confirmation ${number}`,
    legend: "confirmation, with its number",
  },
};

export const legend = createLegend([stateStyles], messages);

const nameOf = (number: number): string => (number === 0 ? "the plan" : `confirmation ${number}`);

export const renderer = createRenderer<General>({
  body: "user",
  stateStyles,
  logEvents,
  help: {
    night: "Messages of other nights do not count.",
    "has received": "The latest message of this night.",
    "waits for": "The last message that it expects. If that comes, it attacks at dawn.",
  },
  message: createMessageRenderer(messages),
  view: (general, stateName) => {
    const { night, last, received } = general;
    const missing = last === null ? 0 : received + 2;
    return {
      ringSpan: nightLength(general),
      ...(stateName === "waiting" &&
        (last !== null || !general.plans) && {
          caption: `lacks ${nameOf(missing)}`,
        }),
      fields: onDisk({
        night,
        "has received": received < 0 ? "nothing" : nameOf(received),
        "waits for":
          last === null ? "the plan" : awaited(general) < 0 ? "nothing" : nameOf(awaited(general)),
      }),
    };
  },
  down: ({ night = null }) => ({ fields: onDisk({ night: night as number | null }) }),
});
