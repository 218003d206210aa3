/** This file puts a server's latest message in a speech bubble. */
import { Bubble, useEnvironment, type Traveler } from "../../kit/index.ts";

/** Breaks a message's label into short lines. */
const wrapped = (label: string) =>
  label.includes(": ")
    ? label.replace(": ", ":\n").replace(", ", ",\n")
    : label.replace(/ (in |\(|slot)/, "\n$1");

const linkOf = ({ from, to }: Traveler) => [from, to].toSorted().join();

/** Returns the copies of a server's latest message that nothing has followed on their links. */
export function lastWordsOf(id: string, messages: readonly Traveler[]): Traveler[] {
  const newest = new Map(messages.map((one) => [linkOf(one), one]));
  const own = messages.filter((one) => one.from === id && newest.get(linkOf(one)) === one);
  return own.filter(({ label }) => label === own.at(-1)?.label);
}

export function Remark({ x, words }: { readonly x: number; readonly words: readonly Traveler[] }) {
  const { isLab } = useEnvironment();
  const last = words.at(-1);
  if (!last) return null;
  const isLost = last.fate === "lost";
  const listeners = words.filter(({ fate }) => (fate === "lost") === isLost).map(({ to }) => to);
  // The lab's slot numbers grow too long for a bubble to list two of them.
  const label = isLab ? last.label.replace(/: .*,.*/, ": 2 slots") : last.label;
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
