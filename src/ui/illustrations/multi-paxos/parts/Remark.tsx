/** Draws a server's latest message in a speech bubble. */
import { Bubble, useEnvironment, type Traveler } from "../../kit/index.ts";

/** Breaks a message's label into short lines. */
const wrapped = (label: string) =>
  label.includes(": ")
    ? label.replace(": ", ":\n").replace(", ", ",\n").replace(" from ", "\nfrom ")
    : label.replace(/ (in |\(|slot)/, "\n$1");

const linkOf = ({ from, to }: Traveler) => [from, to].toSorted().join();

/** Returns the copies of a server's latest message that nothing has followed on their links. */
export function lastWordsOf(id: string, messages: readonly Traveler[]): Traveler[] {
  const newest = new Map(messages.map((one) => [linkOf(one), one]));
  const own = messages.filter((one) => one.from === id && newest.get(linkOf(one)) === one);
  return own.filter(({ label }) => label === own.at(-1)?.label);
}

interface RemarkProps {
  readonly x: number;
  readonly id: string;
  readonly messages: readonly Traveler[];
}

export function Remark({ x, id, messages }: RemarkProps) {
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
  return (
    <Bubble
      x={x}
      y={-12}
      side="right"
      max={98}
      size={13}
      text={`To ${listeners.toSorted().join(", ")}${isLost ? " (lost)" : ""}:\n${wrapped(label)}`}
      hue={isLost || label.startsWith("rejected") ? "bad" : undefined}
    />
  );
}
