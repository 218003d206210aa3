/** Each climber's heartbeat gaps, piled up under the bell curve that phi accrual fits to them. */
import type { Gaps } from "../../../protocols/failure-detection/club.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  Explained,
  FAINT,
  Panel,
  SCENERY,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Climber, Heart, Helicopter, seconds } from "./parts/Scenery.tsx";

/** The longest gap on the axis, and the width of one pile of bricks, in µs. */
const [LONGEST, BIN] = [3.6e6, 0.1e6];
const SAMPLES = 144;

/** How much time the row of heartbeats covers, in µs. */
const RECENT = 8.5e6;

interface RhythmProps {
  readonly gaps: readonly number[];
  readonly silence: number;
  readonly width: number;
  readonly size: number;
}

/** Draws the latest heartbeats as they arrived, from the top left corner. The newest is on the right. */
function Rhythm({ gaps, silence, width, size }: RhythmProps) {
  const ages = gaps
    .reduceRight((later, gap) => [...later, later.at(-1)! + gap], [silence])
    .filter((age) => age < RECENT);
  return (
    <>
      <Panel x={0} y={0} width={width} height={4.2 * size} />
      <Text x={width / 2} y={size} text="Latest heartbeats" size={size} />
      <path d={`M8 ${2.8 * size} H${width - 8}`} strokeWidth={2} style={{ stroke: FAINT }} />
      {ages.map((age, i) => (
        <g
          key={i}
          transform={`translate(${width - size - ((width - 2 * size) * age) / RECENT} ${2.8 * size})`}
        >
          <Heart size={width / 18} />
        </g>
      ))}
    </>
  );
}

interface RowProps {
  readonly peer: Gaps["peers"][number];
  /** The time since the latest heartbeat, in µs. */
  readonly silence: number;
  readonly width: number;
  readonly height: number;
}

function Row({
  peer: { id, gaps, mean, deviation, timeout, levels },
  silence,
  width,
  height,
}: RowProps) {
  const isNarrow = width < 500;
  const [left, size, figure] = isNarrow ? [56, 13, 42] : [116, 16, 80];
  const ground = height - 2 * size;
  const xOf = (gap: number) => left + (width - left - 10) * Math.min(1, gap / LONGEST);
  const peak = (ground - 22) * Math.min(1, Math.sqrt(BIN / deviation));
  const curve = Array.from({ length: SAMPLES + 1 }, (_, i) => {
    const gap = (i * LONGEST) / SAMPLES;
    return `L${xOf(gap)} ${ground - peak * Math.exp(-0.5 * ((gap - mean) / deviation) ** 2)}`;
  });
  const bins = gaps.map((gap) => Math.round(gap / BIN));
  const below = bins.map((bin, i) => bins.slice(0, i).filter((other) => other === bin).length);
  const brick = xOf(BIN) - left;
  const rise = Math.min(0.85 * brick, (ground - 44) / Math.max(1, ...below));
  // The flags get taller toward the left, so that their labels clear the next poles.
  const flags = levels.length > 0 || timeout === null ? levels : [timeout];
  const alarm = timeout === null ? width : xOf(timeout);
  const isTall = height > 300;
  const isLeftward = alarm > 0.62 * width;
  const topOf = (i: number) => 18 + (isLeftward ? flags.length - 1 - i : i) * 1.9 * size;
  return (
    <>
      {/* A mountain would look like a second bell curve. */}
      <rect width={width} height={ground} style={{ fill: SCENERY.sky }} />
      <rect
        x={alarm}
        width={width - alarm}
        height={ground}
        style={{ fill: tint("orange", 0.16) }}
      />
      <rect y={ground} width={width} height={height - ground} style={{ fill: SCENERY.grass }} />
      {timeout !== null && (
        <path
          d={`M${left} ${ground} ${curve.join(" ")} V${ground} Z`}
          strokeWidth={2}
          style={{ fill: SURFACE, stroke: color("gray") }}
        />
      )}
      <At x={left / 2} y={ground - figure / 2}>
        <Climber id={id} mood="happy" size={figure} />
        {isTall && (
          <Bubble y={-figure / 2 - 4} shift={size} text={"I’m never\nlate!"} size={size} />
        )}
        <Text y={figure / 2 + size} text={id} size={size} />
      </At>
      {[1, 2, 3].map((second) => (
        <Text
          key={second}
          x={xOf(second * 1e6)}
          y={ground + size}
          text={`${second} s gap`}
          size={size}
        />
      ))}
      {timeout === null && (
        <At x={0.52 * width} y={10}>
          <Rhythm gaps={gaps} silence={silence} width={0.46 * width} size={size} />
        </At>
      )}
      {timeout === null && (
        <Explained
          as="Current gap: it grows until the next heartbeat arrives"
          forChild="Orange line: the quiet time so far"
        >
          <rect
            x={left}
            y={ground + 1}
            width={Math.max(5, xOf(silence) - left)}
            height={5}
            rx={2}
            style={{ fill: color("orange") }}
          />
        </Explained>
      )}
      {bins.map((bin, i) => (
        <Explained
          key={i}
          as="Past gap: the time between two heartbeats, stacked by length"
          forChild="Block: one quiet time between two knocks"
        >
          <rect
            x={xOf(bin * BIN) - brick / 2}
            y={ground - (below[i]! + 1) * rise}
            width={brick}
            height={rise}
            rx={2}
            strokeWidth={Math.min(1, rise / 4)}
            style={{ fill: color("purple"), stroke: SURFACE }}
          />
        </Explained>
      ))}
      {timeout !== null && (
        <At x={(alarm + width) / 2} y={isTall ? ground / 2 : ground - 0.4 * figure}>
          <Explained as="Alarm zone: a silence this long makes Amy call for help">
            <Helicopter size={isTall ? 2.4 * figure : figure} />
          </Explained>
        </At>
      )}
      {flags.map((at, i) => (
        <path
          key={i}
          d={`M${xOf(at)} ${ground} V${topOf(i) + 0.8 * size}`}
          strokeWidth={2.5}
          style={{ stroke: color("orange") }}
        />
      ))}
      {flags.map((at, i) => (
        <Chip
          key={i}
          x={xOf(at)}
          y={topOf(i)}
          anchor={isLeftward ? "end" : "start"}
          text={
            levels.length > 0
              ? `φ = ${i + 1}${i === flags.length - 1 ? `: call at ${seconds(at)}` : ""}`
              : `timeout ${seconds(at)}`
          }
          width={levels.length > 0 ? (i === flags.length - 1 ? 10.5 : 4) * size : 0}
          hue="orange"
          look={i === flags.length - 1 ? "solid" : "soft"}
          size={size}
        />
      ))}
    </>
  );
}

function Picture({ facts: { peers }, width, height, time }: PictureProps<Gaps>) {
  return peers.map((peer, i) => (
    <At key={peer.id} y={(i * height) / peers.length}>
      <Row
        peer={peer}
        silence={Math.max(0, time - peer.heardAt)}
        width={width}
        height={height / peers.length}
      />
    </At>
  ));
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.peers
      .map(
        ({ id, mean, timeout }) =>
          `${id}: average gap ${seconds(mean)}${timeout === null ? "" : `, timeout ${seconds(timeout)}`}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Gaps>;
