/** The feedback loop of a retry storm, clockwise from the top left. */
import type { Storm } from "../../../protocols/client-server/pictures.ts";
import {
  Arrow,
  At,
  Chip,
  Emblem,
  hueOf,
  Mark,
  Person,
  Timer,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Awning, Cards, Note } from "./parts/props.tsx";

const CORNERS = [
  [0.23, 0.19],
  [0.77, 0.19],
  [0.77, 0.72],
  [0.23, 0.72],
] as const;

function stepsOf({ waiting, wait, timeout, requests, load }: Storm): string[] {
  return [
    `1. Long queue\n${waiting} waiting`,
    `2. Late responses\n${wait} s > ${timeout} s timeout`,
    `3. Retries\n${requests} requests per call`,
    `4. More load\n${requests} × ${load}% = ${requests * load}%`,
  ];
}

function Picture({ facts, width, height }: PictureProps<Storm>) {
  const { waiting, wait, timeout, requests, load } = facts;
  const scale = width > 500 ? 1 : 0.68;
  const at = (x: number, y: number): Point => [x * width, y * height];
  const isOverloaded = requests * load > 100;
  const props = [
    Array.from({ length: Math.min(waiting, 24) }, (_, i) => (
      <Note
        key={i}
        x={27 * (i % 6) - 68}
        y={32 - 20 * Math.floor(i / 6)}
        size={26}
        isRetry={requests > 1 && i % 2 > 0}
      />
    )),
    <>
      <Person id="c1" x={-36} size={96} mood={wait > timeout ? "worried" : "happy"} />
      <Timer x={44} size={58} left={1 - wait / timeout} />
      {wait > timeout && <Mark kind="alert" x={44} size={38} />}
    </>,
    Array.from({ length: requests }, (_, i) => (
      <Note key={i} x={76 * (i - (requests - 1) / 2)} y={10} size={68} isRetry={i > 0} />
    )),
    <>
      <Person look={4} y={8} size={80} mood={isOverloaded ? "worried" : "happy"} />
      <At y={-52}>
        <Awning width={130} drop={12} />
      </At>
    </>,
  ];
  const arrows = [
    [at(0.39, 0.18), at(0.62, 0.18)],
    [at(0.8, 0.45), at(0.8, 0.63)],
    [at(0.62, 0.74), at(0.39, 0.74)],
    [at(0.2, 0.58), at(0.2, 0.44)],
  ] as const;
  return (
    <>
      <Cards rows={1} width={width} height={height} />
      <At x={width / 2} y={0.47 * height} scale={scale}>
        <Emblem name="high-voltage" y={44} size={64} />
        <Emblem name="cloud" y={-8} size={120} />
      </At>
      {arrows.map(([from, to], i) => (
        <Arrow
          key={i}
          from={from}
          to={to}
          bend={i % 2 ? 6 : 18}
          width={7 * scale}
          hue={hueOf("retry")}
        />
      ))}
      {stepsOf(facts).map((text, i) => (
        <At key={i} x={CORNERS[i]![0] * width} y={CORNERS[i]![1] * height}>
          <At scale={scale}>{props[i]}</At>
          <Chip
            y={76 * scale + 2}
            text={text}
            size={width > 500 ? 17 : 13}
            hue={i === 3 && isOverloaded ? "bad" : "gray"}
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
  describe: ({ facts }) => stepsOf(facts).join(". "),
  Picture,
} satisfies Drawing<Storm>;
