/** A link between a person and an acceptor, on which each kind of message has its own look. */
import {
  along,
  Arrow,
  Chip,
  Envelope,
  Explained,
  hueOf,
  Link,
  useEnvironment,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { Fruit } from "./Fruit.tsx";

/** The looks of the messages that carry no fruit. Phase 1 has the color of the ballots' circles. */
const LOOKS = [
  { start: "prepare", hue: "orange", look: "open" },
  { start: "promise", hue: "orange", look: "solid" },
  { start: "reject", hue: "bad", look: "solid" },
] as const;

const lookOf = ({ label }: Traveler) => LOOKS.find(({ start }) => label.startsWith(start));

/** Breaks a message's label into short lines. */
const wrapped = (label: string) =>
  label.replace(", has ", ",\nhas ").replace(": promised", ":\npromised");

/** Spells out what a promise reports, in the words of an acceptor's slate. */
const spelledOut = (label: string) =>
  label.replace(/, has (\d+): (\w+)/, "\n$2, ballot $1").replace(/^promise \d+$/, "$&\nno value");

/** Keeps only the first word of a lost message's label, which would otherwise touch the acceptor. */
const shortened = (one: Traveler): Traveler =>
  one.fate === "lost"
    ? { ...one, label: one.label.replace(/,? .*/, "").replace("accepted", "reply") }
    : one;

/** Returns the chip that names a message. */
export function chipOf(message: Traveler) {
  const { hue, look } = lookOf(message) ?? {
    hue: hueOf(message.value ?? ""),
    look: "solid" as const,
  };
  return { text: wrapped(spelledOut(message.label)), hue, look, size: 13 };
}

interface WireProps {
  readonly a: string;
  readonly b: string;
  readonly from: Point;
  readonly to: Point;
  readonly messages: readonly Traveler[];
  readonly hasLabel: boolean;
}

export function Wire({ messages, ...link }: WireProps) {
  const { actionOn, isCutEitherWay, isLab, measure } = useEnvironment();
  const { a, b, from, to } = link;
  if (isLab)
    return (
      <Link {...link} messages={messages.map((one) => ({ ...one, label: wrapped(one.label) }))} />
    );
  // A label would cover the scissors, or the place where the learner cuts the link.
  const hasLabel =
    link.hasLabel && !isCutEitherWay(a, b) && !actionOn({ type: "link", from: a, to: b });
  const own = messages.filter((one) => [a, b].includes(one.from) && [a, b].includes(one.to));
  const styled = own.filter((one) => one.fate !== "lost" && lookOf(one));
  const named = hasLabel ? styled.find((one) => one === own.at(-1)) : undefined;
  const draw = (one: Traveler) => {
    const [start, end] = one.from === a ? [from, to] : [to, from];
    const isFlying = one.fate === "flying";
    const chip = chipOf(one);
    const reported = /, has \d+: (\w+)/.exec(one.label)?.[1];
    // A chip travels from touching its sender to touching its receiver, and it stays there.
    const half = Math.max(...chip.text.split("\n").map((line) => measure(line, 13))) / 2 + 11;
    const margin = one === named ? Math.min(0.5, half / Math.abs(end[0] - start[0])) : 0.12;
    const [x, y] = along(start, end, margin + (1 - 2 * margin) * one.progress);
    return (
      <g key={one.id}>
        {reported && (isFlying || one === named) && (
          <Fruit
            value={reported}
            x={x}
            y={y - (one === named ? 26 : 16)}
            size={one === named ? 22 : 18}
          />
        )}
        {!isFlying && one !== named && <Arrow from={start} to={end} gap={3} hue={chip.hue} />}
        {one === named ? (
          <Explained
            as={
              reported !== undefined &&
              "Report: the ballot and value that an acceptor last accepted"
            }
          >
            <Chip {...chip} x={x} y={y} points={end[0] > start[0] ? "right" : "left"} />
          </Explained>
        ) : (
          isFlying && <Envelope x={x} y={y} hue={chip.hue} />
        )}
      </g>
    );
  };
  // Only the newest message has a label, and older ones pass behind it.
  const isLinkOnTop = hasLabel && !named;
  return (
    <>
      {isLinkOnTop && styled.map(draw)}
      <Link
        {...link}
        hasLabel={isLinkOnTop}
        messages={own.filter((one) => !styled.includes(one)).map(shortened)}
      />
      {!isLinkOnTop && styled.map(draw)}
    </>
  );
}
