/** A what-if: the learner sends more and more copies of three kinds of request. */
import { useState } from "react";
import {
  At,
  Envelope,
  ExampleTag,
  Head,
  Panel,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Coins } from "./parts/Coins.tsx";

const REQUESTS = [
  { text: "Subtract 10", isIdempotent: false },
  { text: "Set to 90", isIdempotent: true },
  { text: "−10, with an ID", isIdempotent: true },
];
const COUNTS = [1, 2, 3, 4, 5, 6];

function Picture({ width, height }: PictureProps<null>) {
  const [copies, setCopies] = useState(2);
  const scale = width > 500 ? 1.45 : 1;
  const dial = createDial("Copies", COUNTS, [copies, setCopies]);
  const xOf = (count: number): number => width * (0.26 + 0.11 * count);
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <ExampleTag x={width - 10} y={18} anchor="end" size={13} />
      {REQUESTS.map(({ text, isIdempotent }, i) => {
        const coins = 100 - 10 * (isIdempotent ? 1 : copies);
        const hue = coins === 90 ? "good" : "bad";
        return (
          <At key={text} x={width * (0.175 + 0.325 * i)} y={38} scale={scale}>
            <Panel x={-58} y={0} width={116} height={208} hue={hue} />
            <Text y={20} text={text} size={14} weight={800} />
            <At x={-25} y={152}>
              <Coins count={coins} />
            </At>
            <Head id="bob" x={28} y={128} size={42} mood={coins === 90 ? "happy" : "sad"} />
            <Text y={170} text={`100 → ${coins}`} size={19} weight={800} />
            <Text
              y={193}
              text={isIdempotent ? "idempotent" : "not idempotent"}
              hue={isIdempotent ? "good" : "bad"}
              size={13}
            />
          </At>
        );
      })}
      <Text
        x={0.17 * width}
        y={height - 42}
        text={copies === 1 ? "1 copy" : `${copies} copies`}
        size={18 * scale}
      />
      {COUNTS.map((count) => (
        <At key={count} x={xOf(count)} y={height - 62} opacity={count <= copies ? 1 : 0.2}>
          <Envelope size={32 * scale} />
        </At>
      ))}
      <Thumb dial={dial} at={(count) => [xOf(count), height - 24]} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Starting from 100 coins, every copy of “subtract 10” takes 10 more. Any number of copies of “set to 90,” or of “subtract 10” with one ID, leaves 90.",
  Picture,
} satisfies Drawing<null>;
