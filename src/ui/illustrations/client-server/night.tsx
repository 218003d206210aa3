/** The queue's length through one night, next to the clerk who has to work through it. */
import type { Night } from "../../../protocols/client-server/pictures.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Explained,
  hueOf,
  Panel,
  Person,
  SCENERY,
  Text,
  tint,
} from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";
import { Awning, Street } from "./parts/props.tsx";

function Picture({ facts, width, height }: PictureProps<Night>) {
  const { seconds, length, most, pause, waiting, limit, sale } = facts;
  const isWide = width > 500;
  const booth = isWide ? 120 : 86;
  const [left, right, top, base] = [48, width - booth - (isWide ? 150 : 34), 36, height - 34];
  const totals = seconds.map(([first, retries]) => first + retries);
  const xOf = (second: number) => left + ((right - left) * second) / length;
  const yOf = (count: number) => base - (base - top) * (count / most);
  const areaOf = (counts: readonly number[]) =>
    `M${left} ${base} ${counts.map((count, i) => `L${xOf(i)} ${yOf(count)}`).join(" ")} V${base} Z`;
  const isSwamped = waiting > limit;
  const layers = { retry: totals, request: seconds.map(([first]) => first) };
  return (
    <>
      <Street width={width} height={height} />
      <Panel x={10} y={8} width={right + 2} height={height - 16} />
      <rect
        x={left}
        y={top}
        width={right - left}
        height={yOf(limit) - top}
        style={{ fill: tint("bad", 0.08) }}
      />
      {pause && (
        <>
          <rect
            x={xOf(pause.from)}
            y={top}
            width={Math.max(0, xOf(pause.to ?? seconds.length - 1) - xOf(pause.from))}
            height={base - top}
            style={{ fill: tint("gray", 0.35) }}
          />
          <Text x={xOf(pause.from)} y={base + 14} anchor="start" text="pause" size={13} />
        </>
      )}
      {Object.entries(layers).map(([name, counts]) => (
        <Explained
          key={name}
          as={
            seconds.length > 10 &&
            (name === "retry"
              ? "Top layer: retries in the queue"
              : "Bottom layer: first requests in the queue")
          }
        >
          <path
            d={areaOf(counts)}
            strokeWidth={1.5}
            style={{ fill: tint(hueOf(name), 0.4), stroke: color(hueOf(name)) }}
          />
        </Explained>
      ))}
      <path
        d={`M${left} ${yOf(limit)} H${right}`}
        strokeWidth={2}
        strokeDasharray="6 5"
        style={{ stroke: color("bad") }}
      />
      <path
        d={`M${left} ${top} V${base} H${right}`}
        strokeWidth={2}
        style={{ fill: "none", stroke: EDGE }}
      />
      <Text x={18} y={20} anchor="start" text="Requests in the queue" size={13} />
      <Text
        x={left + 0.2 * (right - left)}
        y={top + 12}
        anchor="start"
        text="calls time out"
        hue="bad"
        size={13}
      />
      {[0, most].map((count) => (
        <Text key={count} x={left - 6} y={yOf(count)} anchor="end" text={String(count)} size={13} />
      ))}
      <Text x={xOf(length / 2)} y={base + 14} text={`${length / 2} s`} size={13} hue="gray" />
      <Text x={right} y={base + 14} anchor="end" text={`${length} s`} size={13} hue="gray" />
      {isWide && (
        <At x={right + 76} y={height - 58}>
          <Person id="c1" size={88} mood={isSwamped ? "sad" : "happy"} />
          <Bubble
            y={-50}
            text={
              isSwamped
                ? `${Math.ceil(waiting * sale)} s in line?\nI’ll time out!`
                : "This line\nis fine!"
            }
            hue={isSwamped ? "bad" : "good"}
          />
        </At>
      )}
      <At x={width - booth / 2 - 12} y={14}>
        <rect
          x={-booth / 2}
          width={booth}
          height={height - 24}
          rx={5}
          strokeWidth={2}
          style={{ fill: SCENERY.velvet, stroke: EDGE }}
        />
        <rect
          x={8 - booth / 2}
          y={8}
          width={booth - 16}
          height={height - 72}
          strokeWidth={2}
          style={{ fill: SCENERY.paper, stroke: EDGE }}
        />
        <Person
          id="s1"
          look={4}
          y={height - 64 - 0.35 * booth}
          size={0.7 * booth}
          mood={isSwamped ? "worried" : "happy"}
        />
        <Awning width={booth + 8} drop={12} />
        <Chip
          y={height - 44}
          text={`${waiting} waiting`}
          size={isWide ? 16 : 13}
          hue={isSwamped ? "bad" : "good"}
        />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) => `Requests waiting: ${facts.waiting}.`,
  Picture,
} satisfies Drawing<Night>;
