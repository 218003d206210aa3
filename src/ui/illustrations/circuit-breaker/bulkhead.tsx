/** This what-if shows a client's own workers during a server's outage, without and with a bulkhead. */
import { At, EDGE, Emblem, Mark, SCENERY, Text } from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";

const [WORKERS, PITCH] = [6, 56];
const ROWS = [
  { text: "No bulkhead: all are stuck, so c1 is down", stuck: WORKERS, hue: "bad" },
  { text: "Bulkhead: two are stuck, and four are free", stuck: 2, hue: "good" },
] as const;

function Picture({ width, height }: PictureProps<null>) {
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      {ROWS.map(({ text, stuck, hue }, row) => (
        <At key={text} x={12} y={15 + 67 * row}>
          <Text anchor="start" text={text} hue={hue} />
          {Array.from({ length: WORKERS }, (_, i) => (
            <At key={i} x={PITCH * (i + 0.5)} y={31}>
              <Emblem name="gear" size={40} />
              <Mark kind={i < stuck ? "waiting" : "check"} />
            </At>
          ))}
          {stuck < WORKERS && (
            <path d={`M${PITCH * stuck} 14 v36`} strokeWidth={7} style={{ stroke: EDGE }} />
          )}
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [[360, 140]],
  describe: () => ROWS.map(({ text }) => `${text}.`).join(" "),
  Picture,
} satisfies Drawing<null>;
