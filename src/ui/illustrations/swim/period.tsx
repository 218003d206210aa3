/** One protocol period as a bar, with the steps of a probe pinned to it. */
import type { Period } from "../../../protocols/swim/close-ups.ts";
import { color, SCENERY, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { HUES } from "./parts/hues.ts";

const seconds = (micros: number): string => `${+(micros / 1e6).toFixed(2)} s`;

function stepsOf({ asked, answered }: Period) {
  return [
    { at: 0, text: "ping", hue: HUES.ping },
    { at: asked, text: "ack timeout, so ping-req", hue: HUES["ping-req"] },
    { at: answered, text: "a helper brings the ack", hue: HUES.ack },
  ].flatMap(({ at, text, hue }) =>
    at === null ? [] : [{ at, hue, text: `${seconds(at)}: ${text}` }],
  );
}

function Picture({ facts, width, height }: PictureProps<Period>) {
  const xOf = (at: number) => 14 + (width - 28) * Math.min(1, at / facts.length);
  const bar = height - 44;
  return (
    <g>
      <rect
        x={xOf(0)}
        y={bar}
        width={width - 28}
        height={16}
        rx={4}
        style={{ fill: SCENERY.night }}
      />
      {stepsOf(facts).map(({ at, text, hue }, i) => {
        const y = 14 + (i * (bar - 10)) / 3;
        return (
          <g key={text}>
            <path
              d={`M${xOf(at)} ${y - 6} V${bar + 16}`}
              strokeWidth={3}
              style={{ stroke: color(hue) }}
            />
            <Text x={Math.min(xOf(at) + 8, 130)} y={y} anchor="start" text={text} hue={hue} />
          </g>
        );
      })}
      <path d={`M${width - 14} ${bar - 6} v24`} strokeWidth={3} style={{ stroke: color("ink") }} />
      <Text
        x={width - 12}
        y={bar + 31}
        anchor="end"
        text={`${seconds(facts.length)}: last chance for an ack`}
      />
    </g>
  );
}

export default {
  sizes: [
    [360, 170],
    [360, 140],
  ],
  describe: ({ facts }) =>
    stepsOf(facts)
      .map(({ text }) => `${text}.`)
      .join(" "),
  Picture,
} satisfies Drawing<Period>;
