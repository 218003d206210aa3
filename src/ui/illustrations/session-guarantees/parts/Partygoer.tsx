import { At, color, EDGE, Person, SCENERY, useEnvironment, type Mood } from "../../kit/index.ts";

/** Where the guests stand in front of the hall. */
const SPOTS = [-132, -92, -52, 52, 92, 132];

/** Draws a party hat for a person of this size who is centered on the origin. */
function Hat({ size }: { readonly size: number }) {
  return (
    <g
      transform={`scale(${size / 60}) translate(5 -26) rotate(16)`}
      strokeWidth={1.3}
      style={{ stroke: EDGE }}
    >
      <path d="M-9 0 L0 -21 L9 0 Q0 4 -9 0 Z" style={{ fill: color("purple") }} />
      <circle cy={-22} r={3} style={{ fill: SCENERY.sun }} />
    </g>
  );
}

/** Draws a client who is dressed for the party. */
export function Partygoer(props: {
  readonly id: string;
  readonly size: number;
  readonly mood: Mood;
}) {
  return (
    <>
      <Person {...props} />
      <Hat size={props.size} />
    </>
  );
}

/** Draws the guests in front of the hall. None of them looks like the visitor. */
export function Guests({ visitor }: { readonly visitor: string }) {
  const { isForChild } = useEnvironment();
  const friends = [visitor === "c1" ? "c2" : "c1", ...(isForChild ? [] : ["c3"])];
  return SPOTS.map((x, i) => {
    const id = friends[i];
    return (
      <At key={x} x={x} y={-8}>
        <Person {...(id === undefined ? { look: i + 2 } : { id })} size={50} mood="happy" />
        <Hat size={50} />
      </At>
    );
  });
}
