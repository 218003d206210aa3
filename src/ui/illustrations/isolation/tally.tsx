/** The levels that the lesson has covered so far, and the anomalies that each one lets through. */
import type { Levels } from "../../../protocols/isolation/charts.ts";
import { At, Chip, ExampleTag, Text, type Drawing, type PictureProps } from "../kit/index.ts";

const [LEFT, TOP] = [124, 40];

function Picture({ facts: { anomalies, levels }, width, height }: PictureProps<Levels>) {
  const xOf = (i: number) => LEFT + ((width - LEFT - 4) * (i + 0.5)) / anomalies.length;
  const row = (height - TOP) / levels.length;
  return (
    <>
      {anomalies.map((name, i) => (
        <Text
          key={name}
          x={xOf(i)}
          y={20}
          text={name.replace("eatable", ".").replace(" ", "\n")}
          size={13}
          weight={500}
        />
      ))}
      {levels.map(({ name, allows }, k) => (
        <At key={name} y={TOP + row * (k + 0.5)}>
          <Text x={8} anchor="start" text={name} size={13} />
          {anomalies.map((anomaly, i) => (
            <Chip
              key={anomaly}
              x={xOf(i)}
              width={40}
              size={13}
              text={allows.includes(anomaly) ? "yes" : "no"}
              hue={allows.includes(anomaly) ? "bad" : "good"}
            />
          ))}
        </At>
      ))}
      <ExampleTag x={6} y={16} anchor="start" size={13} />
    </>
  );
}

export default {
  sizes: [[360, 170]],
  describe: ({ facts: { anomalies, levels } }) =>
    levels
      .map(
        ({ name, allows }) =>
          `${name} prevents: ${anomalies.filter((one) => !allows.includes(one)).join(", ") || "none"}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Levels>;
