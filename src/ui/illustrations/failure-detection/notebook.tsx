/** Amy merges the heartbeat counts that Cy has heard into her own, and suspects anyone whose count is stuck. */
import type { Notebook } from "../../../lessons/failure-detection/notebook.ts";
import { At, Chip, Head, Panel, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { Climber, Helicopter, Peak } from "./parts/Scenery.tsx";

/** The columns' centers, as fractions of the width. */
const [WHO, HAD, HEARD, KEPT, AGE] = [0.1, 0.26, 0.43, 0.6, 0.82];

const mergedIn = ({ rows, now, timeout }: Notebook) =>
  rows.map((row) => {
    const age = row.heard > row.had ? 0 : now - row.roseAt;
    return { ...row, kept: Math.max(row.had, row.heard), age, isSuspected: age > timeout };
  });

function Picture({ facts, width, height }: PictureProps<Notebook>) {
  const isWide = width > 500;
  const [person, font, top] = isWide ? [76, 18, 112] : [50, 13, 76];
  const header = 2.8 * font;
  const pitch = (height - top - header - 14) / facts.rows.length;
  return (
    <>
      <Peak width={width} height={height} isPale />
      {[
        { id: "n1", at: HAD },
        { id: "n3", at: HEARD },
      ].map(({ id, at }) => (
        <At key={id} x={at * width} y={top - person / 2}>
          <Climber id={id} size={person} mood="neutral" />
        </At>
      ))}
      <Chip
        x={AGE * width}
        y={top - 26}
        text={`timeout ${facts.timeout} s`}
        hue="orange"
        size={font}
      />
      <Panel x={8} y={top} width={width - 16} height={height - top - 8} />
      {[
        { at: WHO, text: "Count\nfor" },
        { at: HAD, text: "n1\nhad" },
        { at: HEARD, text: "n3\nsays" },
        { at: KEPT, text: "n1\nkeeps" },
        { at: AGE, text: "Last\nchanged" },
      ].map(({ at, text }) => (
        <Text key={at} x={at * width} y={top + header / 2 + 4} text={text} size={font} />
      ))}
      {mergedIn(facts).map(({ id, had, heard, kept, age, isSuspected }, i) => (
        <At key={id} y={top + header + (i + 0.5) * pitch}>
          <Head id={id} x={WHO * width} y={-0.14 * pitch} size={0.46 * pitch} mood="neutral" />
          <Text x={WHO * width} y={0.3 * pitch} text={id} size={font} />
          {[
            { at: HAD, count: had },
            { at: HEARD, count: heard },
          ].map(({ at, count }) => (
            <Chip
              key={at}
              x={at * width}
              text={`♥ ${count}`}
              hue="purple"
              look={count < kept ? "gone" : "soft"}
              size={1.2 * font}
            />
          ))}
          <Chip x={KEPT * width} text={`♥ ${kept}`} hue="purple" look="solid" size={1.2 * font} />
          <Chip
            x={AGE * width}
            text={age === 0 ? "just now" : `${age} s ago${isSuspected ? ":\nsuspected" : ""}`}
            hue={isSuspected ? "bad" : "good"}
            look={isSuspected ? "solid" : "soft"}
            size={font}
          />
          {isSuspected && isWide && (
            <At x={0.94 * width}>
              <Helicopter size={52} />
            </At>
          )}
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    mergedIn(facts)
      .map(
        ({ id, had, heard, kept, isSuspected }) =>
          `For ${id}, n1 had ${had}, hears ${heard}, and keeps ${kept}.${isSuspected ? " It’s stuck, so she suspects him." : ""}`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Notebook>;
