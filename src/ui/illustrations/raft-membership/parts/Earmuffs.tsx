/** A server that ignores a vote request wears earmuffs. */
import { At, EDGE, Explained, tint } from "../../kit/index.ts";

/** Fits a robot of the given size. The origin is the top of its head. */
export function Earmuffs({ size }: { readonly size: number }) {
  return (
    <At scale={size / 84}>
      <Explained as="Earmuffs: this voter ignores the request">
        <g strokeWidth={2.4} style={{ fill: tint("purple", 0.7), stroke: EDGE }}>
          <path d="M-43 16 Q-45 -7 -20 -7 H20 Q45 -7 43 16" fill="none" strokeWidth={5} />
          {[-52, 34].map((x) => (
            <rect key={x} x={x} y={10} width={18} height={34} rx={9} />
          ))}
        </g>
      </Explained>
    </At>
  );
}
