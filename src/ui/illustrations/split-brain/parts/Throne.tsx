import { At, Chip, Crown, EDGE, SCENERY } from "../../kit/index.ts";

/** Draws an empty throne with the crown on its seat. It gathers cobwebs if no side can elect a primary. */
export function Throne({ isAbandoned }: { readonly isAbandoned: boolean }) {
  return (
    <>
      <g strokeWidth={2} style={{ stroke: EDGE, fill: SCENERY.sun }}>
        <path d="M-32 54 V-36 Q0 -72 32 -36 V54 h-9 V38 H-23 V54 Z" />
        <path d="M-23 22 V-32 Q0 -58 23 -32 V22 Z" style={{ fill: SCENERY.velvet }} />
        <rect x={-36} y={18} width={72} height={15} rx={6} style={{ fill: SCENERY.velvet }} />
        <rect x={-43} y={2} width={13} height={34} rx={6} />
        <rect x={30} y={2} width={13} height={34} rx={6} />
      </g>
      <At y={5} rotate={isAbandoned ? -18 : 0}>
        <Crown size={38} />
      </At>
      {isAbandoned && (
        <>
          <path
            d="M32 -36 H-6 M32 -36 L2 -18 M32 -36 L18 -6 M4 -36 q7 5 5 14 q9 0 13 8 q4 -5 10 -2 M17 -36 q4 3 3 7 q5 0 7 5 l5 -1"
            style={{ fill: "none", stroke: EDGE }}
          />
          <Chip y={74} text="Help wanted" size={17} />
        </>
      )}
    </>
  );
}
