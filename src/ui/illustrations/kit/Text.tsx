/** Text, and the shapes that size themselves to it. Node IDs in the text become display names. */
import { useContext } from "react";
import { asWritten, NamesContext } from "../../components/names-context.ts";
import { At, type Place } from "./At.tsx";
import { color, EDGE, shade, SURFACE, tint, type Hue } from "./colors.ts";
import { useEnvironment } from "./drawing.ts";

/** The default font size. The smallest that is legible is 13. */
const SIZE = 14;
const LEADING = 1.2;

type Anchor = "start" | "middle" | "end";

interface Words extends Place {
  /** A `\n` starts a new line. */
  readonly text: string;
  readonly size?: number;
  readonly hue?: Hue | undefined;
  /** The width at which lines wrap. */
  readonly max?: number;
}

/** A line can break at any space, unless that would leave an ellipsis by itself. */
const BETWEEN_WORDS = / (?!…)/;

/** Breaks text into lines, and returns them with their total size. */
function useBlock({ text, size = SIZE, max = Infinity }: Words) {
  const measure = useEnvironment().measureAsWritten;
  // A child's name for something can replace several words, so the text is renamed before it's broken up.
  const lines = useContext(NamesContext)(text)
    .split("\n")
    .flatMap((paragraph) =>
      paragraph.split(BETWEEN_WORDS).reduce<string[]>((done, word) => {
        const longer = `${done.at(-1)} ${word}`;
        return done.length > 0 && measure(longer, size) <= max
          ? done.with(-1, longer)
          : [...done, word];
      }, []),
    );
  const width = Math.max(...lines.map((line) => measure(line, size)));
  return { lines, width, height: lines.length * size * LEADING };
}

interface TextProps extends Words {
  readonly anchor?: Anchor;
  readonly weight?: number;
  /** A CSS color that overrides the hue. */
  readonly fill?: string;
  readonly isStruck?: boolean;
}

/** Writes text whose vertical center is at `y`. */
export function Text(props: TextProps) {
  const { x = 0, y = 0, size = SIZE, hue, anchor = "middle", weight = 680, fill } = props;
  const { lines } = useBlock(props);
  const ink = fill ?? (hue === undefined ? "var(--ink)" : shade(hue));
  return lines.map((line, i) => (
    <text
      key={i}
      x={x}
      y={y + size * (0.35 + LEADING * (i - (lines.length - 1) / 2))}
      fontSize={size}
      fontWeight={weight}
      textAnchor={anchor}
      textDecoration={props.isStruck ? "line-through" : undefined}
      style={{ fill: ink }}
    >
      <NamesContext value={asWritten}>{line}</NamesContext>
    </text>
  ));
}

interface ChipProps extends Words {
  /** `solid` is a stored value, `soft` is a label, `open` is pending or unknown, and `gone` is struck through. */
  readonly look?: "solid" | "soft" | "open" | "gone";
  readonly anchor?: Anchor;
  /** The least width, which makes a row of chips even. */
  readonly width?: number;
  /** Gives a message's plate a tip, like a signpost, in its direction of travel. */
  readonly points?: "left" | "right" | undefined;
}

/** How much wider a tip makes a chip. */
const TIP = 8;

/** Returns the outline of a plate that points right if `sign` is 1, or left if it's -1. */
function signpost(width: number, height: number, sign: number): string {
  const [end, y] = [(sign * (width + TIP)) / 2, height / 2];
  return `M${-end} ${-y}H${end - sign * 11}L${end} 0 ${end - sign * 11} ${y}H${-end}Z`;
}

/** Draws text on a small colored plate. The plate is opaque, so it can sit on a line. */
export function Chip(props: ChipProps) {
  const { x = 0, y = 0, hue = "gray", look = "soft", anchor = "middle", ...words } = props;
  const block = useBlock(props);
  const width = Math.max(props.width ?? 0, block.width + Math.max(12, 0.7 * (props.size ?? SIZE)));
  const height = block.height + 6;
  const sign = props.points ? { left: -1, right: 1 }[props.points] : 0;
  const paint = {
    solid: { fill: shade(hue) },
    soft: { fill: tint(hue), stroke: color(hue) },
    open: { fill: SURFACE, stroke: color(hue), strokeDasharray: "4 3" },
    gone: { fill: tint("gray"), stroke: tint("gray", 0.4) },
  }[look];
  const ink = { solid: SURFACE, soft: "var(--ink)", open: shade(hue), gone: shade("gray") }[look];
  return (
    <At x={x + { start: width / 2, middle: 0, end: -width / 2 }[anchor]} y={y}>
      {sign ? (
        <path data-plate d={signpost(width, height, sign)} strokeWidth={1.5} style={paint} />
      ) : (
        <rect data-plate {...centered(width, height)} rx={6} strokeWidth={1.5} style={paint} />
      )}
      <Text {...words} x={(-sign * TIP) / 2} fill={ink} isStruck={look === "gone"} />
    </At>
  );
}

export interface BubbleProps extends Words {
  /** Where the bubble is, seen from the tip of its tail at (x, y). */
  readonly side?: "above" | "below" | "left" | "right";
  /** Slides the bubble along that side, such as away from the picture's edge. */
  readonly shift?: number;
}

const TAIL = 8;
const TURNS = { above: 0, right: 90, below: 180, left: 270 };

/** Returns how far a tail must lean to stay attached to a shifted bubble, along the rotated tail's x-axis. */
function tailBase(side: keyof typeof TURNS, shift: number, width: number, height: number): number {
  const length = side === "above" || side === "below" ? width : height;
  const straight = Math.max(0, length / 2 - 13);
  const lean = Math.sign(shift) * Math.max(0, Math.abs(shift) - straight);
  return side === "above" || side === "right" ? lean : -lean;
}

/** Draws a speech bubble. */
export function Bubble({ x = 0, y = 0, side = "above", shift = 0, ...words }: BubbleProps) {
  const block = useBlock(words);
  const [width, height] = [Math.max(34, block.width + 16), block.height + 10];
  const [across, along] = [width / 2 + TAIL, height / 2 + TAIL];
  const [dx, dy] = {
    above: [shift, -along],
    below: [shift, along],
    left: [-across, shift],
    right: [across, shift],
  }[side] as [number, number];
  const base = tailBase(side, shift, width, height);
  const { hue } = words;
  const paint = hue
    ? { fill: tint(hue, 0.11), stroke: color(hue) }
    : { fill: SURFACE, stroke: EDGE };
  return (
    <At x={x} y={y}>
      <g strokeWidth={1.8} style={paint}>
        <rect data-plate {...centered(width, height)} rx={9} transform={`translate(${dx} ${dy})`} />
        <g transform={`rotate(${TURNS[side]})`}>
          <path d={`M${base - 7} -9.5 l1 1.5 L0 0 L${base + 6} ${-TAIL} l1 -1.5`} stroke="none" />
          <path d={`M${base - 6} ${-TAIL} L0 0 L${base + 6} ${-TAIL}`} fill="none" />
        </g>
      </g>
      <Text {...words} x={dx} y={dy} />
    </At>
  );
}

function centered(width: number, height: number) {
  return { x: -width / 2, y: -height / 2, width, height };
}
