/** Draws a server's latest message in a speech bubble. */
import type { Desk } from "../../../../protocols/multi-paxos/airport.ts";
import { Bubble, useEnvironment, type Traveler } from "../../kit/index.ts";
import { entriesOf, verbOf } from "./labels.ts";

/** Breaks a message's label into short lines. */
const wrapped = (label: string) =>
  label.includes(": ")
    ? label.replace(": ", ":\n").replace(", ", ",\n").replace(" from ", "\nfrom ")
    : label.replace(/ (in |\(|slot)/, "\n$1");

/** Puts a message into a sentence, if the lesson has one for it. */
function sentenceOf(message: Traveler, { promised, last }: Desk): string | undefined {
  const [verb, [entry]] = [verbOf(message), entriesOf(message)];
  if (verb === "prepare") return `Prepare:\nmay I lead\nin ballot ${promised}?`;
  if (verb === "promise")
    return entry ? `I promise.\nI have ${entry.name}\nin slot ${entry.slot}.` : "I promise.";
  if (!entry) return undefined;
  if (verb === "chosen") return `${entry.name} is\nchosen!`;
  if (verb !== "accept") return undefined;
  return `${entry.slot < last ? "Resending:\naccept" : "Accept"} ${entry.name}\nin slot ${entry.slot}!`;
}

const linkOf = ({ from, to }: Traveler) => [from, to].toSorted().join();

/** Returns the copies of a server's latest message that nothing has followed on their links. */
export function lastWordsOf(id: string, messages: readonly Traveler[]): Traveler[] {
  const newest = new Map(messages.map((one) => [linkOf(one), one]));
  const own = messages.filter((one) => one.from === id && newest.get(linkOf(one)) === one);
  return own.filter(({ label }) => label === own.at(-1)?.label);
}

interface RemarkProps {
  readonly x: number;
  readonly desk: Desk;
  readonly messages: readonly Traveler[];
}

export function Remark({ x, desk, messages }: RemarkProps) {
  const { id } = desk;
  const { isLab, you } = useEnvironment();
  const sent = messages.filter(({ from }) => from === id);
  const latest = sent.at(-1)?.label ?? "";
  const unanswered = lastWordsOf(id, messages);
  // A request stays next to its replies, so that the picture shows the whole round trip.
  const isRequest = !isLab && you === null && /^(?:prepare|accept) /.test(latest);
  const copies = sent.filter((one) => one.label === latest);
  const words =
    isRequest && unanswered.length === 0
      ? [...new Map(copies.map((one) => [one.to, one])).values()]
      : unanswered;
  const last = words.at(-1);
  if (!last) return null;
  const isLost = last.fate === "lost";
  const listeners = words.filter(({ fate }) => (fate === "lost") === isLost).map(({ to }) => to);
  const slots = [
    ...new Set(sent.flatMap((one) => /^accepted slot (\d+)/.exec(one.label)?.[1] ?? [])),
  ];
  const isBatch = slots.length > 1 && latest.startsWith("accepted") && you !== null;
  const summary = isBatch ? `accepted slots ${slots.join(", ")}` : last.label;
  // The lab's slot numbers grow too long for a bubble to list two of them.
  const label = isLab ? summary.replace(/: .*,.*/, ": 2 slots") : summary;
  const sentence = isLab || you !== null ? undefined : sentenceOf(last, desk);
  const suffix = isLost ? " (lost)" : "";
  return (
    <Bubble
      x={x}
      y={-12}
      side="right"
      max={98}
      size={13}
      text={
        sentence
          ? `${sentence}${isLost ? "\n(message lost)" : ""}`
          : `To ${listeners.toSorted().join(", ")}${suffix}:\n${wrapped(label)}`
      }
      hue={isLost || label.startsWith("rejected") ? "bad" : undefined}
    />
  );
}
