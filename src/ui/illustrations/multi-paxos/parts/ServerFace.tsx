/** This file draws the face on a server's screen, which shows the server's role. */
import type { Desk } from "../../../../protocols/multi-paxos/airport.ts";
import { At, shade, SURFACE } from "../../kit/index.ts";
import { ROLE_HUES } from "./hues.ts";

const FEATURES = {
  leader: "M-16 -1 q4 -7 8 0 M8 -1 q4 -7 8 0 M-5 2 h10 q-5 9 -10 0",
  candidate: "M-16 -7 l7 2 M16 -7 l-7 2 M-12 -1 v2 M12 -1 v2 M-3 4 a3 3 0 1 0 6 0 a3 3 0 1 0 -6 0",
  follower: "M-12 -5 v5 M12 -5 v5 M-5 4 q5 4 10 0",
  down: "M-15 -6 l6 6 m0 -6 l-6 6 M9 -6 l6 6 m0 -6 l-6 6 M-4 6 h8",
};

interface ServerFaceProps {
  readonly state: Desk["role"];
  readonly x?: number;
  readonly y?: number;
  readonly scale?: number;
}

export function ServerFace({ state, ...place }: ServerFaceProps) {
  return (
    <At {...place}>
      <rect
        x={-27}
        y={-12}
        width={54}
        height={24}
        rx={9}
        style={{ fill: shade(ROLE_HUES[state]) }}
      />
      <path d={FEATURES[state]} strokeWidth={2.6} style={{ fill: "none", stroke: SURFACE }} />
    </At>
  );
}
