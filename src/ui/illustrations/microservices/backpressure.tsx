/** Two answers to overload: the extra customers are turned away at the receiver, or they pile up at the sender. */
import {
  Arrow,
  At,
  Bubble,
  ExampleTag,
  Head,
  Mark,
  Panel,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { useDial } from "../kit/use-dial.ts";
import { Building } from "./parts/Building.tsx";
import { Floor } from "./parts/props.tsx";

/** Payments handles this many orders per second. */
const CAPACITY = 10;
const RATES = Array.from({ length: 11 }, (_, i) => CAPACITY + i);

function Picture({ width, height }: PictureProps<null>) {
  const dial = useDial("Orders per second", RATES, 14);
  const extra = dial.value - CAPACITY;
  const isWide = width > 500;
  const text = isWide ? 19 : 13;
  const row = (height - 52) / 2;
  const building = { y: 0.6 * row, width: 0.19 * width, height: 0.62 * row, text };
  const [left, right] = [0.235 * width, 0.765 * width];
  const seat = (right - left) / CAPACITY;
  const track = { x: 0.35 * width, length: (isWide ? 0.42 : 0.3) * width, y: height - 25 };
  return (
    <>
      <Floor width={width} height={height} />
      {[false, true].map((isHeld, i) => {
        const hue = isHeld ? "warning" : "bad";
        const xOf = (j: number) => (isHeld ? left + (j + 0.5) * seat : right - (j + 0.5) * seat);
        return (
          <At key={i} y={4 + i * row}>
            <Panel x={4} y={0} width={width - 8} height={row - 4} />
            <Text
              x={14}
              y={0.13 * row}
              anchor="start"
              text={isHeld ? "Backpressure" : "Load shedding"}
              size={1.2 * text}
            />
            <Building id="shop" x={0.125 * width} {...building} />
            <Building id="pay" x={0.875 * width} {...building} />
            {extra > 0 && (
              <Bubble
                x={right}
                y={0.16 * row}
                side="left"
                text={isHeld ? "Slow down!" : "Rejected!"}
                hue={hue}
                size={text}
              />
            )}
            {RATES.slice(1).map((rate, j) => (
              <Head
                key={rate}
                x={left + (j + 0.5) * seat}
                y={0.39 * row}
                look={j}
                size={0.72 * seat}
                mood="happy"
              />
            ))}
            <Arrow from={[left, 0.52 * row]} to={[right, 0.52 * row]} hue="blue" width={4} />
            {Array.from({ length: extra }, (_, j) => (
              <At key={j} x={xOf(j)} y={0.68 * row}>
                <Head look={j + 3} size={0.72 * seat} mood={isHeld ? "asleep" : "sad"} />
                <Mark
                  kind={isHeld ? "waiting" : "cross"}
                  x={0.25 * seat}
                  y={0.35 * seat}
                  size={0.46 * seat}
                />
              </At>
            ))}
            <Text
              x={isHeld ? left : right}
              y={0.88 * row}
              anchor={isHeld ? "start" : "end"}
              text={`${extra} ${isHeld ? "more waiting" : "turned away"} each second`}
              hue={extra > 0 ? hue : "good"}
              size={isWide ? 17 : 13}
            />
          </At>
        );
      })}
      <Text
        x={14}
        y={track.y}
        anchor="start"
        text={`${dial.value} ${isWide ? "orders " : ""}per second`}
        size={text}
      />
      <Thumb
        dial={dial}
        at={(rate) => [track.x + ((rate - CAPACITY) / CAPACITY) * track.length, track.y]}
      />
      <ExampleTag x={width - 8} y={track.y} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    `In this example, ${CAPACITY} orders per second get through. Load shedding turns the rest away. With backpressure, they wait at the sender.`,
  Picture,
} satisfies Drawing<null>;
