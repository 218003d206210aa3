/** How nodes and messages show. */
import {
  legendOf,
  messageView,
  onDisk,
  rendererOf,
  type MessageStyles,
  type StateStyle,
} from "#sdk";
import { help, logEvents } from "./text.ts";
import type { Bulletin, Station } from "./machine.ts";

const stateStyles = {
  sender: {
    role: "station",
    tone: "leader",
    shape: "hexagon",
    ring: "nextBulletin",
    legend: "station, which sends bulletins",
  },
  board: {
    role: "board",
    tone: "follower",
    shape: "circle",
    legend: "board, which shows the newest",
  },
} satisfies Record<string, StateStyle>;

const messages: MessageStyles<Bulletin> = {
  Bulletin: {
    glyph: "square",
    tone: "leader",
    label: ({ number }) => `bulletin ${number}`,
    legend: "bulletin, with its number",
  },
};

export const legend = legendOf([stateStyles], messages);

export const renderer = rendererOf<Station, Pick<Station, "number">>({
  stateStyles,
  logEvents,
  help,
  message: messageView(messages),
  view: ({ number, sends }) => ({
    caption: `${sends ? "sent" : "shows"} ${number === 0 ? "nothing" : `bulletin ${number}`}`,
    fields: onDisk({ bulletin: number }),
  }),
  down: ({ number = 0 }) => ({ fields: onDisk({ bulletin: number }) }),
});
