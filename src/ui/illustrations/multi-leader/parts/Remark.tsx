/** What a traveler says about their latest request. */
import type { ComponentProps } from "react";
import type { Flight, Ocean } from "../../../../protocols/multi-leader/illustrations.ts";
import { Bubble, Speech, useEnvironment, type Hue } from "../../kit/index.ts";
import { formatTime } from "./Card.tsx";

/** A write that takes this many microseconds is worth a complaint. */
const LONG_WAIT = 900_000;

interface RemarkProps extends Omit<ComponentProps<typeof Bubble>, "text" | "hue"> {
  readonly id: string;
  readonly rule: Ocean["rule"];
  readonly flight: Flight | undefined;
  /** Whether the two leaders have settled on different plans. */
  readonly disagrees: boolean;
  /** Leaves out a routine confirmation, which the ticket already shows. */
  readonly isBrief: boolean;
}

export function Remark({ id, rule, flight, disagrees, isBrief, ...bubble }: RemarkProps) {
  const { nodeOf, isForChild } = useEnvironment();
  const node = nodeOf(id);
  const heard = node?.outcomes?.latest.text ?? "";
  const say = (text: string, hue?: Hue) => (
    <Bubble {...bubble} text={text} {...(hue && { hue })} max={106} />
  );
  const usual = <Speech id={id} {...bubble} max={106} />;
  if (node?.waitingSince) return isForChild ? say("Waiting…") : usual;
  const hasRead = heard.startsWith("I see");
  if (rule === "merge") {
    if (heard.includes("nuts") && node?.annotation === "wrong")
      return say(id === "c1" ? "Nuts again?" : "I’ll buy nuts!", "bad");
    if (node?.outcomes?.latest.note === "just read")
      return say(`I see ${heard.replaceAll("+", ", ")}`, "good");
    return hasRead ? usual : null;
  }
  if (!flight) return usual;
  const { value, fate, wait } = flight;
  const seesSiblings = isForChild || node?.outcomes?.latest.note === "which one?";
  if (fate === "contested" && seesSiblings)
    return say(id === "c1" ? "We need to talk." : "Which one?");
  if (fate === "replaced")
    return hasRead && !heard.endsWith(value)
      ? say(`${heard.replace("I see ", "")}${isForChild ? " it is!" : "?\nI’ll rebook!"}`, "good")
      : null;
  if (fate === "lost" && isForChild) return say("My idea!", "bad");
  if (fate === "lost" && hasRead) return say("But it said\n“done”!", "bad");
  if (disagrees) return say(`See you\nin ${value}!`);
  if (fate === "lost") return say(`I paid for\n${value}.`);
  if (hasRead) return usual;
  if (wait >= LONG_WAIT)
    return say(isForChild ? "Finally!" : `Finally! That\ntook ${formatTime(wait)}.`, "warning");
  if (isBrief) return null;
  return say(
    isForChild
      ? "All packed!"
      : rule === "timestamps" || rule === "vectors"
        ? "Booked!"
        : `Done in ${formatTime(wait)}!`,
    "good",
  );
}
