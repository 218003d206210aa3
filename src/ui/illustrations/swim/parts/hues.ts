import type { Hop } from "../../../../protocols/swim/table.ts";
import type { Hue } from "../../kit/index.ts";

/** The color of each kind of message, and of each status. */
export const HUES: Readonly<Record<Hop["kind"], Hue>> = {
  ping: "blue",
  "ping-req": "purple",
  ack: "green",
  host: "blue",
  alive: "good",
  suspect: "warning",
  confirm: "bad",
};

export const STATUS_NAMES = { alive: "alive", suspect: "suspected", confirm: "failed" };
