/** The second half of the proof, as a what-if: two texts arrive in either order, and the hikers can't tell which. */
import type { Orders } from "../../../protocols/consensus-impossibility/valence.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  EDGE,
  Emblem,
  Envelope,
  ExampleTag,
  Explained,
  Head,
  Panel,
  Person,
  SCENERY,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Backdrop } from "./parts/Backdrop.tsx";
import { cueAt, LAST_CUE } from "./parts/cues.ts";
import { EmptyBattery } from "./parts/Phone.tsx";
import { Bridge, Cabin, hueFor, nameOf } from "./parts/Places.tsx";

/** Each sender's text keeps its color throughout the proof. */
const HUES = ["orange", "gray", "blue"] as const;
const VERDICTS = {
  pivot: "Could one swap really flip the decision?",
  swap: "Same phones, so it must be the same decision.",
  fork: "The survivors can’t tell the two apart.",
};
/** The senders, in the order in which their texts arrive. */
const ROWS = [
  [0, 1, 2],
  [1, 0, 2],
  [1, 2, 0],
] as const;

function Place({
  value,
  scale,
  font,
}: {
  readonly value: 0 | 1;
  readonly scale: number;
  readonly font: number;
}) {
  return (
    <>
      <At scale={scale}>{value === 1 ? <Cabin /> : <Bridge />}</At>
      <Text y={10 * scale + 9} text={`${nameOf(value)}?`} hue={hueFor(value)} size={font} />
    </>
  );
}

/** Draws three orders of arrival, in which the first hiker's text comes later and later. */
function Pivot({ facts: { ids }, width, height, time }: PictureProps<Orders>) {
  const cue = cueAt(time);
  const [scale, font] = width > 500 ? [1, 16] : [0.58, 13];
  const pitch = 0.255 * height;
  const xOf = (k: number) => width * (0.14 + 0.2 * k);
  return (
    <>
      {cue >= LAST_CUE && (
        <Panel
          x={12}
          y={0.1 * height + pitch}
          width={width - 24}
          height={2 * pitch}
          hue="warning"
        />
      )}
      {["First", "Second", "Third"].map((text, k) => (
        <Chip key={text} x={xOf(k)} y={0.065 * height} text={text} size={font} />
      ))}
      {cue >= LAST_CUE &&
        ([0, 2] as const).map((sender) => (
          <Arrow
            key={sender}
            from={[xOf(ROWS[1].indexOf(sender)), 0.1 * height + 1.5 * pitch - 6]}
            to={[xOf(ROWS[2].indexOf(sender)), 0.1 * height + 2.5 * pitch - 6]}
            gap={62 * scale}
            hue={HUES[sender]}
            width={5 * scale}
          />
        ))}
      {ROWS.map((order, row) => {
        if (cue < 1.5 * row - 0.75) return null;
        // A row starts as a copy of the one above it, and then two of its texts trade places.
        const isSwapped = cue >= 1.5 * row;
        const senders: readonly number[] = isSwapped ? order : ROWS[row - 1]!;
        const value = row < 2 ? 1 : 0;
        return (
          <At key={row} y={0.1 * height + (row + 0.5) * pitch}>
            <Arrow from={[xOf(0), -6]} to={[0.74 * width, -6]} isDashed />
            {isSwapped && (
              <>
                <Arrow
                  from={[xOf(row), -6]}
                  to={[0.75 * width, -6]}
                  hue={hueFor(value)}
                  width={9 * scale}
                />
                <Explained as="Lock: from here on, the decision is settled">
                  <Emblem name="locked" x={xOf(row + 0.5)} y={-6 - 5 * scale} size={38 * scale} />
                </Explained>
              </>
            )}
            {ROWS[0].map((sender) => (
              <At key={sender} x={xOf(senders.indexOf(sender))} y={-6}>
                <Envelope hue={HUES[sender]} size={88 * scale} />
                <Head id={ids[sender]!} mood="neutral" size={40 * scale} />
                <Text
                  y={30 * scale + 14}
                  text={`${ids[sender]}’s`}
                  hue={HUES[sender]}
                  size={font}
                />
              </At>
            ))}
            <At x={0.85 * width} y={20 * scale} opacity={isSwapped ? 1 : 0}>
              <Place value={value} scale={0.88 * scale} font={font} />
            </At>
          </At>
        );
      })}
    </>
  );
}

/** Draws the two texts reaching the phones, one at a time, in each of the two orders. */
function Phones({ facts: { ids, step }, width, height, time }: PictureProps<Orders>) {
  const cue = cueAt(time);
  const isCompared = cue >= LAST_CUE - 1;
  const hasCrash = step === "fork" && isCompared;
  const [scale, font] = width > 500 ? [1, 16] : [0.54, 13];
  const receiverOf = (sender: number): number => (step === "swap" && sender === 2 ? 0 : 1);
  const [middle, ground] = [0.46 * height, 0.8 * height];
  return (
    <>
      {(
        [
          [0, 2],
          [2, 0],
        ] as const
      ).map((senders, side) => (
        <At key={side} x={width * (0.24 + 0.52 * side)}>
          {senders.map((sender, k) => (
            <Chip
              key={sender}
              y={height * (0.065 + 0.075 * k)}
              text={`${k + 1}. ${ids[sender]} to ${ids[receiverOf(sender)]}`}
              hue={HUES[sender]}
              size={font}
              look={Math.floor(cue) === k ? "solid" : "soft"}
              width={0.3 * width}
            />
          ))}
          {ids.map((id, i) => {
            const isDead = hasCrash && i === 1;
            return (
              <At key={id} x={98 * scale * (i - 1)} y={middle} scale={scale}>
                <Person id={id} y={-82} size={60} mood={isDead ? "asleep" : "neutral"} />
                <rect
                  x={-38}
                  y={-54}
                  width={76}
                  height={116}
                  rx={12}
                  strokeWidth={4}
                  style={{ fill: isDead ? SCENERY.metal : SURFACE, stroke: EDGE }}
                />
                {isDead && <EmptyBattery y={4} />}
              </At>
            );
          })}
          {ids.map(
            (id, i) =>
              isCompared &&
              senders.every((sender) => receiverOf(sender) !== i) && (
                <Text
                  key={id}
                  x={98 * scale * (i - 1)}
                  y={middle}
                  text={"no\nnews"}
                  hue="gray"
                  size={font}
                />
              ),
          )}
          <At y={middle} scale={scale}>
            {!hasCrash &&
              senders.map((sender, k) => {
                const receiver = receiverOf(sender);
                const slot = step === "fork" ? 48 * k - 22 : -22;
                // Both texts are already in flight, so they wait below the phones until their turn.
                const [x, y] = along(
                  [49 * (sender - 1), 130],
                  [98 * (receiver - 1), slot],
                  Math.max(0, Math.min(1, cue - k)),
                );
                return (
                  <At key={sender} x={x} y={y}>
                    <Explained as="Text: a message, with its sender’s face">
                      <Envelope hue={HUES[sender]} size={56} />
                      <Head id={ids[sender]!} mood="neutral" size={26} />
                    </Explained>
                  </At>
                );
              })}
          </At>
          <At y={ground} opacity={isCompared ? 1 : 0}>
            <Place value={side === 0 ? 1 : 0} scale={Math.max(0.75, scale)} font={font} />
            <Emblem
              name="locked"
              x={(side === 0 ? -1 : 1) * (scale < 1 ? 62 : 92)}
              y={-22}
              size={scale < 1 ? 28 : 46}
            />
          </At>
        </At>
      ))}
      {isCompared && <Text x={width / 2} y={middle} text="=" size={48 * scale} />}
      <At opacity={cue >= LAST_CUE ? 1 : 0}>
        {[-1, 1].map((way) => (
          <Arrow
            key={way}
            from={[width / 2, ground - 26]}
            to={[width * (0.5 + way * (scale < 1 ? 0.14 : 0.17)), ground - 26]}
            hue="bad"
            width={4 * scale}
          />
        ))}
        <Chip
          x={width / 2}
          y={ground - 26}
          text={"Can’t be\nboth!"}
          hue="bad"
          look="solid"
          size={scale < 1 ? 13 : 20}
        />
      </At>
    </>
  );
}

function Picture(picture: PictureProps<Orders>) {
  const { facts, width, height } = picture;
  return (
    <g>
      <Backdrop width={width} height={height} horizon={0.3 * height} />
      {facts.step === "pivot" ? <Pivot {...picture} /> : <Phones {...picture} />}
      {cueAt(picture.time) >= LAST_CUE && (
        <Chip
          x={width / 2}
          y={0.935 * height}
          text={VERDICTS[facts.step]}
          hue="warning"
          size={width > 500 ? 17 : 13}
        />
      )}
      <ExampleTag x={facts.step === "pivot" ? width - 40 : width / 2} y={16} size={13} />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => VERDICTS[facts.step],
  Picture,
} satisfies Drawing<Orders>;
