/** The first half of the proof, as a what-if: each column changes one input, so the decision flips somewhere. */
import type { Inputs } from "../../../protocols/consensus-impossibility/valence.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Explained,
  Head,
  Mark,
  Panel,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Backdrop } from "./parts/Backdrop.tsx";
import { cueAt, LAST_CUE } from "./parts/cues.ts";
import { Bridge, Cabin, hueFor, nameOf, Token } from "./parts/Places.tsx";

function Picture({ facts: { ids, isMasked }, width, height, time }: PictureProps<Inputs>) {
  const cue = cueAt(time);
  const room = width / (ids.length + 1);
  const middle = ids.length >> 1;
  const row = Math.min((0.4 * height) / ids.length, 0.42 * room);
  const size = width > 500 ? 18 : 13;
  const Sign = width > 500 ? Text : Chip;
  const [top, ground] = [0.08 * height, 0.76 * height];
  return (
    <g>
      <Backdrop width={width} height={height} horizon={0.3 * height} />
      {cue >= LAST_CUE && (
        <Panel
          x={middle * room}
          y={8}
          width={2 * room}
          height={0.84 * height}
          hue={isMasked ? "bad" : "warning"}
        />
      )}
      {Array.from({ length: ids.length + 1 }, (_, ones) => {
        // The two unanimous starts come first, because validity fixes their decisions.
        if (cue < (ones === 0 ? 0 : ones === ids.length ? 1 : ones + 1)) return null;
        const decision = ones > middle ? 1 : 0;
        const isAtFlip = ones === middle || ones === middle + 1;
        return (
          <At key={ones} x={room * (ones + 0.5)} opacity={isMasked && !isAtFlip ? 0.25 : 1}>
            <Panel x={-1.05 * row} y={top - 4} width={2.1 * row} height={ids.length * row + 8} />
            {ids.map((id, i) => {
              const isDead = isMasked && isAtFlip && i === middle;
              return (
                <At key={id} y={top + (i + 0.5) * row}>
                  <Head
                    id={id}
                    x={-row / 2}
                    size={0.66 * row}
                    mood={isDead ? "asleep" : "neutral"}
                  />
                  {i === ones - 1 && cue >= ones && !isMasked && (
                    <Explained as="Ring: the one input that differs from the column to its left">
                      <circle
                        cx={row / 2}
                        r={0.46 * row}
                        strokeWidth={4}
                        style={{ fill: "none", stroke: color("orange") }}
                      />
                    </Explained>
                  )}
                  {isDead ? (
                    <Mark kind="cross" x={row / 2} size={0.6 * row} />
                  ) : (
                    <Explained as="Input: the place that this hiker starts with">
                      <Token x={row / 2} value={i < ones ? 1 : 0} size={0.8 * row} />
                    </Explained>
                  )}
                </At>
              );
            })}
            <Arrow
              from={[0, top + ids.length * row + 8]}
              to={[0, ground - 0.42 * room]}
              hue={hueFor(decision)}
            />
            <At y={ground} scale={room / 190}>
              {decision === 1 ? <Cabin /> : <Bridge />}
            </At>
            {(isAtFlip || !isMasked) && (
              <Text y={ground + 20} text={nameOf(decision)} hue={hueFor(decision)} size={size} />
            )}
          </At>
        );
      })}
      <At opacity={cue >= LAST_CUE ? 1 : 0}>
        {/* On a phone, the sign is wider than the gap between the panels, so it needs a plate. */}
        <Sign
          x={(middle + 1) * room}
          y={top + (middle + 0.5) * row}
          text={isMasked ? "=" : "≠"}
          size={width > 500 ? 1.6 * size : 16}
        />
        <Text
          x={(middle + 1) * room}
          y={ground - 0.15 * room}
          text="≠"
          size={1.6 * size}
          hue={isMasked ? "bad" : undefined}
        />
        <Chip
          x={width / 2}
          y={0.93 * height}
          text={
            isMasked
              ? "Same view, different decisions? Impossible!"
              : `Changing only ${ids[middle]}’s input flips the decision.`
          }
          hue={isMasked ? "bad" : "warning"}
          size={size}
        />
      </At>
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.isMasked
      ? "Without the hiker whose input differs, two starts look the same but decide differently."
      : "From three Bridges to three Cabins, one changed input flips the decision.",
  Picture,
} satisfies Drawing<Inputs>;
