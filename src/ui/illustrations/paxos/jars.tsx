/** A close look at the batch: does the label match the jam? */
import type { Jars as Facts } from "../../../protocols/paxos/factory.ts";
import {
  At,
  Bubble,
  Chip,
  Person,
  SCENERY,
  Scenery,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Batch } from "./parts/Batch.tsx";
import { Wire } from "./parts/Wire.tsx";

/** The driver's remark matches the partners' mood. */
const REMARKS = { worried: "Honk!\nHonk!", happy: "Save me\na jar!", sad: "Put down\nthat toast!" };

function Picture({ facts, width, height, messages }: PictureProps<Facts>) {
  const { isForChild } = useEnvironment();
  const { label, jam, maker } = facts;
  const [isWide, isShort] = [width > 500, height < 250];
  const size = isShort ? 48 : 0.27 * height;
  const horizon = (isShort ? 1 : 1.2) * size;
  const mood = !label || !jam ? "worried" : label === jam ? "happy" : "sad";
  const partners = maker
    ? [
        {
          id: maker,
          text: jam ? `Finally, ${jam}!\nAnd I followed every rule.` : "Fingers crossed…",
          value: jam,
        },
      ]
    : [
        { id: "p1", text: label ? `The labels\nsay ${label}.` : "No labels\nyet.", value: label },
        { id: "p2", text: jam ? `The jam\nis ${jam}.` : "No jam\nyet.", value: jam },
      ];
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Scenery y={horizon} width={width} height={height - horizon} rx={12} fill={SCENERY.sand} />
      {partners.map(({ id, text, value }, i) => (
        <At
          key={id}
          x={width / 2 + (i - 0.5) * (width - size - (isWide ? 40 : 0))}
          y={(isShort ? 0.6 : 0.8) * size}
        >
          <Person id={id} size={size} mood={mood} />
          <Bubble
            x={(0.5 - i) * 0.85 * size}
            side={i === 0 ? "right" : "left"}
            text={isForChild ? `${value ?? "Hmm"}!` : text}
            size={isWide && !isShort ? 22 : 14}
          />
        </At>
      ))}
      {isShort && isWide && label === null && (
        <>
          <Wire
            a="p1"
            b="a2"
            from={[170, 28]}
            to={[440, 28]}
            messages={messages.filter(({ fate }) => fate === "flying")}
            hasLabel={!isForChild}
          />
          <Chip x={442} y={28} anchor="start" text={isForChild ? "a2" : "Acceptor a2"} hue="blue" />
        </>
      )}
      {!isShort && !isForChild && (
        <Bubble
          x={0.82 * width}
          y={isWide ? 254 : 182}
          text={REMARKS[mood]}
          size={isWide ? 22 : 14}
        />
      )}
      <At x={12} y={height - (isShort ? 20 : 50)}>
        <Batch
          batch={facts}
          width={width - 20}
          scale={isShort ? (isWide ? 1.55 : 1.25) : isWide ? 2.6 : 1.6}
        />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) =>
    `The labels say ${facts.label ?? "nothing"}, and the jars hold ${facts.jam ?? "nothing"}.`,
  Picture,
} satisfies Drawing<Facts>;
