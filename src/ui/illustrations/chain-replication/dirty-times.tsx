/** A moving timeline of when each server is dirty, with Bob's reads and his waits under it. */
import type { DirtyTimes, Period } from "../../../protocols/chain-replication/dirty-times.ts";
import {
  Arrow,
  Chip,
  color,
  EDGE,
  Explained,
  LabNode,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Choice, distanceTo } from "./parts/Choice.tsx";

/** How far back the timeline goes, in µs. */
const WINDOW = 1_700_000;
const TOP = 34;
const ROLE_HUES = { head: "orange", middle: "blue", tail: "purple" } as const;

const seconds = ({ from, to }: Period, time: number) =>
  `${(((to ?? time) - from) / 1e6).toFixed(2)} s`;

function Picture({ facts: { rows, dirty, reads }, width, height, time }: PictureProps<DirtyTimes>) {
  const { isPlanning } = useEnvironment();
  const isWide = width > 500;
  const [left, right, size, person] = isWide ? [116, width - 20, 19, 74] : [76, width - 8, 13, 46];
  const floor = height - (isWide ? 1.5 : 1.8) * person;
  const pitch = (floor - TOP) / rows.length;
  const [bar, waits] = [0.62 * pitch, floor + 0.45 * person];
  const xOf = (at: number) => Math.max(left, right - ((right - left) * (time - at)) / WINDOW);
  const yOf = (id: string) => TOP + (rows.indexOf(id) + 0.5) * pitch;
  const spanOf = ({ from, to }: Period) => ({ x: xOf(from), width: xOf(to ?? time) - xOf(from) });
  const isServed = reads.length > 0 && reads.every(({ to }) => to !== null);
  const mood = reads.some(({ arrival }) => arrival?.isDirty)
    ? "worried"
    : isServed
      ? "happy"
      : "neutral";
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Text x={left} y={20} anchor="start" text={`${WINDOW / 1e6} s ago`} size={13} hue="gray" />
      <Text x={right} y={20} anchor="end" text="now" size={13} hue="gray" />
      {rows.map((id, i) => {
        const span = dirty[id] && spanOf(dirty[id]);
        const y = yOf(id);
        const role = i === 0 ? "head" : i === rows.length - 1 ? "tail" : "middle";
        return (
          <g key={id}>
            <LabNode id={id} x={4} y={y - pitch / 2 + 2} width={left - 8} height={pitch - 4}>
              <rect
                x={8}
                y={y - pitch / 2 + 4}
                width={left - 16}
                height={pitch - 8}
                rx={6}
                strokeWidth={2}
                style={{ fill: tint(ROLE_HUES[role], 0.35), stroke: EDGE }}
              />
              <Text x={left / 2} y={y} text={`${id}\n${role}`} size={size} />
            </LabNode>
            <g strokeWidth={2} style={{ stroke: EDGE }}>
              <rect
                x={left}
                y={y - bar / 2}
                width={right - left}
                height={bar}
                rx={4}
                style={{ fill: tint("good", 0.25) }}
              />
              {span && span.width > 0 && (
                <rect
                  {...span}
                  y={y - bar / 2}
                  height={bar}
                  style={{ fill: tint("orange", 0.6) }}
                />
              )}
            </g>
            {isPlanning && (
              <Text
                x={left + 10}
                y={y}
                anchor="start"
                text={`${distanceTo(i)} ms from c2`}
                size={size}
              />
            )}
            {span && span.width > 3 * size && (
              <Text x={span.x + span.width / 2} y={y} text="dirty" size={size} />
            )}
            {(!span || span.x + span.width < right - 3.6 * size) && (
              <Text x={right - 8} y={y} anchor="end" text="clean" size={size} hue="good" />
            )}
          </g>
        );
      })}
      <Person id="c2" x={left / 2} y={waits} size={person} mood={mood} />
      <Text x={left / 2} y={waits + 0.5 * person + 10} text="c2" size={size} />
      {reads
        .filter(({ from }) => time - from < WINDOW)
        .map((read) => {
          const { arrival } = read;
          const span = spanOf(read);
          const hue = arrival?.isDirty ? "orange" : "good";
          return (
            <g key={read.from}>
              <rect {...span} y={waits - 8} height={16} rx={3} style={{ fill: color(hue) }} />
              {arrival && rows.includes(arrival.id) && (
                <>
                  <Arrow
                    from={[span.x, waits - 8]}
                    to={[xOf(arrival.at), yOf(arrival.id) + bar / 2 + 8]}
                    hue="blue"
                    width={3}
                  />
                  <Explained
                    as={arrival.isDirty && "Dirty copy: this read found a write with no ack yet"}
                  >
                    <Mark
                      kind={arrival.isDirty ? "unknown" : "check"}
                      x={xOf(arrival.at)}
                      y={yOf(arrival.id) + bar / 2}
                      size={size + 3}
                    />
                  </Explained>
                </>
              )}
              <Chip
                x={Math.min(span.x + span.width / 2, right - 2.4 * size)}
                y={waits + 14 + 1.5 * size}
                text={`waits\n${seconds(read, time)}`}
                size={size}
                hue={hue}
              />
            </g>
          );
        })}
      <Choice width={width} height={height} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { reads }, time }) =>
    reads
      .map(
        ({ arrival, ...period }) =>
          `c2 waits ${seconds(period, time)}${arrival ? ` for ${arrival.id}, which was ${arrival.isDirty ? "dirty" : "clean"}` : ""}.`,
      )
      .join(" ") || "c2 hasn’t asked yet.",
  Picture,
} satisfies Drawing<DirtyTimes>;
