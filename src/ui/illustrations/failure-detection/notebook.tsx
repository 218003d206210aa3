/** Amy merges the heartbeat counts that Cy has heard into her own, and suspects anyone whose count is stuck. */
import type { Notebook } from "../../../lessons/failure-detection/notebook.ts";
import {
  Arrow,
  At,
  Chip,
  Explained,
  Panel,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Climber, Peak } from "./parts/Scenery.tsx";

/** The columns' centers, as fractions of the width. */
const [WHO, HEARD, HAD, KEPT, AGE] = [0.09, 0.22, 0.49, 0.65, 0.86];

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
        { id: "n1", at: (HAD + KEPT) / 2 },
        { id: "n3", at: (WHO + HEARD) / 2 },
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
      <Arrow
        from={[0.24 * width, top / 2]}
        to={[0.49 * width, top / 2]}
        bend={14}
        hue="purple"
        width={4}
        label={isWide ? "one message" : "counts"}
      />
      <Panel x={8} y={top} width={0.31 * width - 8} height={height - top - 8} hue="purple" />
      <Panel x={0.4 * width} y={top} width={0.6 * width - 4} height={height - top - 8} />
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
          {heard > had && (
            <Arrow from={[0.315 * width, 0]} to={[0.395 * width, 0]} hue="purple" width={4} />
          )}
          {isWide && (
            <Text
              x={KEPT * width}
              y={0.32 * pitch}
              text={heard > had ? "n3’s is higher" : heard < had ? "n1’s is higher" : "no change"}
              size={14}
              hue="gray"
            />
          )}
          <At x={WHO * width} y={-0.14 * pitch}>
            <Climber id={id} size={0.56 * pitch} mood="neutral" />
          </At>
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
          <Explained as="Heartbeat count: how many that climber is known to have sent">
            <Chip x={KEPT * width} text={`♥ ${kept}`} hue="purple" look="solid" size={1.2 * font} />
          </Explained>
          <Chip
            x={AGE * width}
            text={age === 0 ? "just now" : `${age} s ago${isSuspected ? ":\nsuspected" : ""}`}
            hue={isSuspected ? "orange" : "good"}
            look={isSuspected ? "solid" : "soft"}
            size={font}
          />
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
