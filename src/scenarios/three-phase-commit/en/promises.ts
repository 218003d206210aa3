/** What this lesson's own promise is called, and what it takes for granted. */
import type { Intervention } from "../../../kernel/intervention.ts";

export const onlyCrashes = {
  id: "ac1-under-crashes",
  title: "AC1, as long as nodes only crash",
  eli5: "Either everybody does it, or nobody does, as long as the phones work.",
  source: "BHG 1987, ch. 7",
};

export const SYNCHRONY = "this holds only while every running node answers in time";

export const breaches: Partial<Record<Intervention["type"], string>> = {
  partition: "the network was split",
  cut: "a link was cut",
  stall: "a link was stalled",
  loss: "a link began to lose messages",
  drop: "a message was dropped",
  latency: "a link became slow",
  delay: "a message was delayed",
  move: "a message was moved",
  hold: "messages or timers were held",
  pause: "a node was paused",
  slow: "a node became slow",
  fire: "a timer was fired early",
};
