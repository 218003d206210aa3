/** Alice’s edit arrives after Bob’s has moved the lines. The learner aims it at the right one. */
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Emblem,
  ExampleTag,
  Panel,
  Person,
  Text,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { EMBLEMS } from "./parts/Card.tsx";
import { Coasts } from "./parts/Coasts.tsx";
import { useNamedDial } from "../kit/use-dial.ts";

const ITEMS = ["jam", "nuts", "tea"];
const lineY = (index: number): number => 72 + 42 * index;

interface SheetProps {
  readonly title: string;
  readonly items: readonly string[];
  readonly deleted: number;
}

function Sheet({ title, items, deleted }: SheetProps) {
  return (
    <>
      <Panel x={-62} y={16} width={124} height={168} />
      <Text y={34} text={title} size={14} />
      {items.map((item, i) => (
        <At key={item} y={lineY(i)}>
          {i === deleted && (
            <Panel x={-57} y={-19} width={114} height={38} hue={item === "nuts" ? "good" : "bad"} />
          )}
          <Text x={-44} text={`${i + 1}`} hue="gray" size={16} />
          <Emblem name={EMBLEMS[item]!} x={-16} size={30} />
          <Text x={26} text={item} size={17} isStruck={i === deleted} />
        </At>
      ))}
    </>
  );
}

function Picture({ width, height }: PictureProps<object>) {
  const line = useNamedDial("Line to delete", ["line 1", "line 2", "line 3"], 0);
  const scale = width > 500 ? 1.45 : 1;
  const [west, east] = [0.18 * width, 0.82 * width];
  const tipOf = (index: number): Point => [east - 62 * scale - 14, lineY(index) * scale];
  const item = ITEMS[line.value]!;
  const isRight = item === "nuts";
  return (
    <>
      <Coasts width={width} height={height} coast={0.35 * width} />
      <At x={west} scale={scale}>
        <Sheet title="West’s list" items={ITEMS.slice(1)} deleted={0} />
        <Bubble y={236} text={isRight ? "No more nuts!" : "Delete line 1!"} size={14} />
        <Person id="c1" y={270} size={60} mood={isRight ? "happy" : "worried"} />
      </At>
      <At x={east} scale={scale}>
        <Sheet title="East’s list" items={ITEMS} deleted={line.value} />
        <Bubble
          y={236}
          text={isRight ? "Jam and tea!" : `Hey, my ${item}!`}
          hue={isRight ? "good" : "bad"}
          size={14}
        />
        <Person id="c2" y={270} size={60} mood={isRight ? "happy" : "sad"} />
      </At>
      <Arrow
        from={[west + 56 * scale, lineY(0) * scale]}
        to={tipOf(line.value)}
        gap={12}
        width={5}
        hue="blue"
      />
      <At x={width / 2} scale={scale}>
        <Chip y={38} text={`delete line ${line.value + 1}`} hue="blue" size={14} />
        <g aria-live="polite">
          {isRight && (
            <Chip
              y={212}
              text={"1 line added\nabove, so\n1 becomes 2"}
              hue="good"
              look="solid"
              size={14}
            />
          )}
        </g>
      </At>
      <ExampleTag x={width / 2} y={height - 32} size={13} isStacked />
      <Cheer when={isRight} />
      <Thumb dial={line} at={tipOf} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Alice deleted line 1, the nuts. Meanwhile, Bob added jam on top, so East’s list is jam, nuts, and tea.",
  Picture,
} satisfies Drawing<object>;
