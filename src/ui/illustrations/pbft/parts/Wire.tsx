import {
  along,
  Arrow,
  At,
  Clickable,
  color,
  Explained,
  FAINT,
  Link,
  SURFACE,
  useEnvironment,
  type Point,
} from "../../kit/index.ts";

interface WireProps {
  readonly a: string;
  readonly b: string;
  readonly from: Point;
  readonly to: Point;
  readonly bend?: number;
  readonly isBare?: boolean;
}

/** Draws a link. If only one direction is cut, the line stays, and the sender's arrow ends at a “do not enter” sign. */
export function Wire(props: WireProps) {
  const { a, b, from, to, bend = 0 } = props;
  const { isCut } = useEnvironment();
  if (isCut(a, b) === isCut(b, a)) return <Link {...props} />;
  const blocked = isCut(a, b) ? { from, to, bend } : { from: to, to: from, bend: -bend };
  const [x, y] = along(from, to, 0.5, bend);
  const line = Array.from({ length: 17 }, (_, i) => along(from, to, i / 16, bend));
  const length = Math.hypot(to[0] - from[0], to[1] - from[1]);
  return (
    <>
      <polyline points={line.join(" ")} strokeWidth={2} style={{ fill: "none", stroke: FAINT }} />
      <Arrow {...blocked} hue="bad" progress={0.5 - 13 / length} />
      <Clickable
        subject={{ type: "link", from: a, to: b }}
        x={x - 18}
        y={y - 18}
        width={36}
        height={36}
      >
        <At x={x} y={y}>
          <Explained
            as="One-way cut: blocks only the red arrow’s direction"
            forChild="Red sign: notes can only go the other way"
          >
            <circle r={11} style={{ fill: color("bad") }} />
            <path d="M-6 0 H6" strokeWidth={4} style={{ stroke: SURFACE }} />
          </Explained>
        </At>
      </Clickable>
    </>
  );
}
