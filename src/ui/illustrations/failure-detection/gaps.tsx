/** Each climber's heartbeat gaps, piled up under the bell curve that phi accrual fits to them. */
import { useState } from "react";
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
  Scenery,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { BIN, LONGEST, Pile } from "./parts/Pile.tsx";
import { oddsOf, phiOf, rarityOf } from "./parts/rarity.ts";
import { Climber, Heart, Helicopter, seconds } from "./parts/Scenery.tsx";
import { Worry } from "./parts/Worry.tsx";

const SAMPLES = 288;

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

/** The silences that the learner can try, in µs. */
const SILENCES = Array.from({ length: 25 }, (_, i) => (10 + i) * BIN);

interface RowProps {
  readonly onProbe: (silence: number) => void;
  readonly peer: Gaps["peers"][number];
  /** The time since the latest heartbeat, or the silence that the learner is trying, in µs. */
  readonly silence: number;
  readonly width: number;
  readonly height: number;
}

function Row({
  peer: { id, gaps, mean, deviation, timeout, levels },
  onProbe,
  silence,
  width,
  height,
}: RowProps) {
  const isNarrow = width < 500;
  const [left, size, figure] = isNarrow ? [56, 13, 42] : [116, 16, 80];
  const ground = height - 2 * size;
  const xOf = (gap: number) => left + (width - left - 10) * Math.min(1, gap / LONGEST);
  const isProbed = levels.length > 0;
  const meter = isProbed ? 7.8 * size + (isNarrow ? 0 : 10) : 0;
  const ceiling = ground - meter - (timeout === null ? 22 : (isProbed ? 5 : 3.9) * size);
  const peak = ceiling * (isProbed ? 0.85 : Math.min(1, Math.sqrt(BIN / deviation)));
  const curveFrom = (start: number) =>
    Array.from({ length: SAMPLES + 1 }, (_, i) => {
      const gap = start + (i * (LONGEST - start)) / SAMPLES;
      return `L${xOf(gap)} ${ground - peak * Math.exp(-0.5 * ((gap - mean) / deviation) ** 2)}`;
    });
  const isTall = height > 300;
  const alarm = timeout === null || isProbed ? width : xOf(timeout);
  const hue = isProbed ? "blue" : "orange";
  const mark = isProbed ? silence : timeout;
  const threshold = Math.round(phiOf(((timeout ?? mean) - mean) / deviation));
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
      <Scenery y={ground} width={width} height={height - ground} fill={SCENERY.grass} />
      {timeout !== null && (
        <path
          d={`M${left} ${ground} ${curveFrom(0).join(" ")} V${ground} Z`}
          strokeWidth={2}
          style={{ fill: SURFACE, stroke: color("gray") }}
        />
      )}
      {isProbed && (
        <path
          d={`M${xOf(silence)} ${ground} ${curveFrom(silence).join(" ")} V${ground} Z`}
          style={{ fill: tint("blue", 0.6) }}
        />
      )}
      <At x={left / 2} y={ground - figure / 2}>
        <Climber id={id} mood="happy" size={figure} />
        {isTall && !isProbed && (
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
      <Pile
        gaps={gaps}
        xOf={xOf}
        ground={ground}
        room={timeout === null ? ceiling - 22 : 0.8 * ceiling}
      />
      {timeout !== null && !isProbed && (
        <At x={(alarm + width) / 2} y={ground - (isTall ? 0.72 : 0.3) * figure}>
          <g opacity={0.55}>
            <Explained as="Alarm zone: a silence this long makes Amy call for help">
              <Helicopter size={isTall ? 2.4 * figure : figure} />
            </Explained>
          </g>
          <Text
            y={-(isTall ? 0.72 : 0.3) * figure - 1.3 * size}
            text={width - alarm > 12 * size ? "Call for help" : "Call for\nhelp"}
            hue="orange"
            size={isTall ? 1.3 * size : size}
          />
        </At>
      )}
      {mark !== null && (
        <>
          <path
            d={`M${xOf(mark)} ${ground} V${meter + 3.2 * size}`}
            strokeWidth={3}
            style={{ stroke: color(hue) }}
          />
          <Chip
            x={Math.min(xOf(mark), width - (isProbed ? 7.2 : 5.6) * size)}
            y={meter + 2 * size}
            text={
              isProbed
                ? `Silent for ${seconds(mark)}\n${rarityOf((mark - mean) / deviation)}`
                : `Timeout ${seconds(mark)}\nφ = ${threshold} (${oddsOf(threshold)})`
            }
            hue={hue}
            size={1.1 * size}
          />
        </>
      )}
      {isProbed && <Worry phi={phiOf((silence - mean) / deviation)} width={width} height={meter} />}
      {isProbed && (
        <Thumb
          isBare
          at={(gap) => [xOf(gap), meter + 5.2 * size]}
          dial={createDial("Silence", SILENCES, [silence, onProbe], seconds)}
        />
      )}
    </>
  );
}

/** The score is explained on the last link alone, whose gaps vary the most. */
const shownOf = ({ peers }: Gaps) =>
  peers.some(({ levels }) => levels.length > 0) ? peers.slice(-1) : peers;

function Picture({ facts, width, height, time }: PictureProps<Gaps>) {
  const peers = shownOf(facts);
  const [probe, setProbe] = useState(2e6);
  return peers.map((peer, i) => (
    <At key={peer.id} y={(i * height) / peers.length}>
      <Row
        peer={peer}
        silence={peer.levels.length > 0 ? probe : Math.max(0, time - peer.heardAt)}
        onProbe={setProbe}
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
    shownOf(facts)
      .map(
        ({ id, mean, timeout }) =>
          `${id}: average gap ${seconds(mean)}${timeout === null ? "" : `, timeout ${seconds(timeout)}`}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Gaps>;
