/** A fan in a large crowd, reduced to a face whose color shows what the fan knows. */
import type { Audience, Fan } from "../../../../protocols/epidemic/crowd.ts";
import {
  Clickable,
  color,
  Explained,
  hueOf,
  Mark,
  shade,
  SURFACE,
  tint,
  type Hue,
} from "../../kit/index.ts";

const EYES = "M-6 -5 v2 M6 -5 v2";
const SMILING = `${EYES} M-7 5 q7 7 14 0`;
const FROWNING = `${EYES} M-6 9 q6 -5 12 0`;

/** Draws a dot in a chart, which becomes a smile in the update's color once its fan knows. */
export function Smiley({ hue, size }: { readonly hue: Hue | null; readonly size: number }) {
  return (
    <g transform={`scale(${size / 40})`} strokeWidth={2.5}>
      <circle r={hue ? 18 : 10} style={{ fill: hue ? shade(hue) : tint("orange", 0.35) }} />
      {hue && <path d={SMILING} style={{ fill: "none", stroke: SURFACE }} />}
    </g>
  );
}

interface FaceProps {
  readonly fan: Fan;
  readonly audience: Audience;
  readonly size: number;
}

/** Draws a face around the origin. It's blank without the latest news, solid while spreading it, and pale afterward. */
export function Face({ fan: { id, news, state }, audience, size }: FaceProps) {
  const hue = news?.written === audience.newest ? hueOf(news.city) : null;
  const isTelling = hue !== null && state === "infective";
  const fill = hue === null ? SURFACE : isTelling ? shade(hue) : tint(hue, 0.4);
  const ink = hue === null ? color("ink") : isTelling ? SURFACE : shade(hue);
  return (
    <Clickable
      subject={{ type: "node", id }}
      x={-0.62 * size}
      y={-0.56 * size}
      width={1.24 * size}
      height={1.12 * size}
    >
      {state === "down" ? (
        <Mark kind="cross" size={0.8 * size} />
      ) : (
        <Explained
          as={
            hue === null
              ? "Susceptible: hasn’t heard the update"
              : isTelling
                ? "Infective: has the update and is spreading it"
                : "Removed: has the update but stopped spreading it"
          }
          forChild={
            hue === null
              ? "Sad face: hasn’t heard the news"
              : isTelling && "Bright face: is telling friends"
          }
        >
          <g transform={`scale(${size / 40})`} strokeWidth={2.5} strokeLinecap="round">
            <circle r={18} style={{ fill, stroke: hue === null ? ink : "none" }} />
            <path d={hue === null ? FROWNING : SMILING} style={{ fill: "none", stroke: ink }} />
          </g>
        </Explained>
      )}
    </Clickable>
  );
}
