import { along, Arrow, type Point } from "./Arrow.tsx";
import { At } from "./At.tsx";
import { Clickable } from "./Clickable.tsx";
import { color, FAINT, hueOf, SURFACE, type Hue } from "./colors.ts";
import { useEnvironment, type Traveler } from "./drawing.ts";
import { Envelope, Mark } from "./Props.tsx";
import { Chip } from "./Text.tsx";

interface LinkProps {
  /** The IDs of the two nodes, and where the link meets each of them. */
  readonly a: string;
  readonly b: string;
  readonly from: Point;
  readonly to: Point;
  readonly bend?: number;
  /** The messages to draw. Those on other links are ignored, so pass all the ones that the picture is about. */
  readonly messages?: readonly Traveler[];
  /** Whether the newest message in flight, or else the newest one that has ended, gets its label. */
  readonly hasLabel?: boolean;
  /** Leaves out the plain line, if the scenery already has a road or a wire there. */
  readonly isBare?: boolean;
}

const SEGMENTS = 16;
/** The room that a message keeps from each end, so that it doesn't cover a node. */
const CLEARANCE = 14;
/** The radius of the icon that an exercise puts in the middle of a link. */
const ICON = 14;
const SCISSORS =
  "M-5 -6 L3 3 M5 -6 L-3 3 M-6.5 5 a2 2 0 1 0 4 0 a2 2 0 1 0 -4 0 M2.5 5 a2 2 0 1 0 4 0 a2 2 0 1 0 -4 0";

const hueFor = ({ value }: Traveler): Hue => (value === undefined ? "blue" : hueOf(value));

/** Returns the props of a chip that shows a message's label and its direction of travel. */
function withHeading(label: string, start: Point, end: Point) {
  const [dx, dy] = [end[0] - start[0], end[1] - start[1]];
  if (Math.abs(dy) > 2 * Math.abs(dx)) return { text: `${label} ${dy > 0 ? "↓" : "↑"}` };
  return { text: label, points: dx >= 0 ? "right" : "left" } as const;
}

/**
 * Draws a link with its messages. A cut link is dashed and red, a lost message ends in a cross, and the newest one to
 * have arrived leaves an arrow. In an exercise, the link and its messages can be clicked.
 */
export function Link(props: LinkProps) {
  const { a, b, from, to, bend = 0, messages = [], hasLabel = true } = props;
  const { isCutEitherWay, measure, actionOn, isLab } = useEnvironment();
  const cut = isCutEitherWay(a, b);
  const own = messages.filter(
    (one) => (one.from === a && one.to === b) || (one.from === b && one.to === a),
  );
  const flying = own.filter(({ fate }) => fate === "flying");
  const ended = flying.length === 0 ? own.at(-1) : undefined;
  const length = Math.hypot(to[0] - from[0], to[1] - from[1]) || 1;
  const subject = { type: "link", from: a, to: b } as const;
  const hasIcon = !cut && !isLab && Boolean(actionOn(subject)?.handle);
  const place = (message: Traveler, margin: number): Point => {
    const edge = Math.min(0.5, margin / length);
    // A message skips over the icon, so that the learner can always see where to click, or where the cut is.
    const skips = hasIcon || (cut && message.fate === "flying");
    const gap = skips ? Math.min(1 - 2 * edge, (2 * (margin + ICON)) / length) : 0;
    const t = edge + (1 - 2 * edge - gap) * message.progress + (message.progress > 0.5 ? gap : 0);
    return along(from, to, message.from === a ? t : 1 - t, bend);
  };
  /** Returns the room that a label needs along the link. */
  const reach = (text: string): number =>
    CLEARANCE + ((measure(text, 13) / 2) * Math.abs(to[0] - from[0])) / length;
  const [x, y] = along(from, to, 0.5, bend);
  const line = Array.from({ length: SEGMENTS + 1 }, (_, i) =>
    along(from, to, i / SEGMENTS, bend),
  ).join(" ");
  const named = hasLabel ? (flying.at(-1) ?? ended) : undefined;
  const lost = ended?.fate === "lost" ? place(ended, CLEARANCE) : null;
  const coversScissors = cut && lost && Math.hypot(lost[0] - x, lost[1] - y) < 18;
  const isMiddleFree = !cut && !hasIcon;
  return (
    <g data-line={line}>
      {(cut || !props.isBare) && (
        <polyline
          points={line}
          strokeWidth={2}
          strokeDasharray={cut ? "3 6" : undefined}
          style={{ fill: "none", stroke: cut ? color("bad") : FAINT }}
        />
      )}
      {ended?.fate === "arrived" && !cut && (
        <Arrow
          {...(ended.from === a ? { from, to, bend } : { from: to, to: from, bend: -bend })}
          gap={3}
          hue={hueFor(ended)}
        />
      )}
      <Clickable subject={subject} x={x - 18} y={y - 18} width={36} height={36}>
        {cut && (
          <g
            transform={`translate(${x} ${y})`}
            strokeWidth={1.6}
            style={{ fill: SURFACE, stroke: color("bad") }}
          >
            <circle r={11} />
            <path d={SCISSORS} />
          </g>
        )}
      </Clickable>
      {lost && !coversScissors && <Mark kind="cross" x={lost[0]} y={lost[1]} size={17} />}
      {ended && named && (lost || isMiddleFree) && (
        <Chip
          x={x}
          y={lost ? Math.min(y, lost[1]) - 23 : y}
          text={lost ? `Lost: ${ended.label}` : ended.label}
          hue={lost ? "bad" : hueFor(ended)}
          size={13}
        />
      )}
      {flying.map((message) => {
        const isNamed =
          message === named && (!hasIcon || 2 * reach(message.label) + ICON <= length / 2);
        const [left, top] = place(message, isNamed ? reach(message.label) : CLEARANCE);
        const width = isNamed ? measure(message.label, 13) + 22 : 32;
        const heading = withHeading(
          message.label,
          ...(message.from === a ? ([from, to] as const) : ([to, from] as const)),
        );
        return (
          <At key={message.id} x={left} y={top}>
            <Clickable
              subject={{ type: "message", id: message.id }}
              x={-width / 2 - 4}
              y={-16}
              width={width + 8}
              height={32}
            >
              {isNamed ? (
                <Chip {...heading} hue={hueFor(message)} look="solid" size={13} />
              ) : (
                <Envelope hue={hueFor(message)} />
              )}
            </Clickable>
          </At>
        );
      })}
    </g>
  );
}
