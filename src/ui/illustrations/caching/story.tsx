/** A timeline with a track for each node. A bar spans the gap between a query and its set. */
import type { Step } from "../../../protocols/caching/story.ts";
import { Arrow, At, Chip, Emblem, Text, tint, type Drawing } from "../kit/index.ts";
import type { PictureProps } from "../kit/index.ts";
import { Dish } from "./parts/Props.tsx";

const NAMES = 54;
const HUES = { stale: "bad", refused: "good", "cache only": "warning", "on disk": "good" } as const;

function Picture({ facts: steps, width, height }: PictureProps<readonly Step[]>) {
  const tracks = [...new Set(["w1", "w2", ...steps.map(({ by }) => by)])].toSorted();
  const pitch = (height - 44) / tracks.length;
  const yOf = (id: string): number => 22 + pitch * (tracks.indexOf(id) + 0.5);
  const xOf = (i: number): number => NAMES + ((width - NAMES - 6) * (i + 0.5)) / 4;
  const size = Math.min(56, 1.1 * pitch);
  const set = steps.findIndex(({ kind }) => kind === "Set");
  const end = set < 0 ? steps.length - 0.7 : set;
  return (
    <>
      {steps[0]?.kind === "Query" && (
        <path
          d={`M${xOf(0)} ${yOf(steps[0].by)} H${xOf(end)}`}
          strokeWidth={0.5 * size}
          style={{ stroke: tint("orange", 0.35) }}
        />
      )}
      {tracks.map((id) => (
        <g key={id}>
          <Text x={2} y={yOf(id)} text={id} anchor="start" />
          <Arrow from={[NAMES, yOf(id)]} to={[width - 2, yOf(id)]} width={1.5} />
        </g>
      ))}
      {steps.map(({ kind, by, dish, verdict }, i) => (
        <At key={i} x={xOf(i)}>
          <Text y={10} text={`${i + 1}. ${kind}`} size={13} />
          {dish ? (
            <Dish y={yOf(by)} dish={dish} size={size} />
          ) : (
            <Emblem
              y={yOf(by)}
              name={kind === "Crash" ? "collision" : "wastebasket"}
              size={0.8 * size}
            />
          )}
          {verdict ? (
            <Chip y={height - 12} text={verdict} hue={HUES[verdict]} size={13} />
          ) : (
            dish && <Text y={height - 12} text={dish} size={13} />
          )}
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
    [360, 140],
  ],
  describe: ({ facts }) =>
    facts.map(({ by, kind, dish = "" }) => `${by}: ${kind} ${dish}.`).join(" ") || "Nothing yet.",
  Picture,
} satisfies Drawing<readonly Step[]>;
