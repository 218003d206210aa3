/** The first half of the proof, as a what-if: each column changes one input, so the decision flips somewhere, and one crash hides that input. */
import { useState } from "react";
import type { Inputs } from "../../../protocols/consensus-impossibility/valence.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  Arrow,
  At,
  Chip,
  color,
  ExampleTag,
  Explained,
  Head,
  Mark,
  Panel,
  Text,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Backdrop } from "./parts/Backdrop.tsx";
import { cueAt, LAST_CUE } from "./parts/cues.ts";
import { Bridge, Cabin, hueFor, nameOf, Token } from "./parts/Places.tsx";
import { decisionOf, isRefutedBy, RULES, type Rule } from "./parts/puzzles.ts";

const NAMES = ["Alice", "Bob", "Carol"];
const fontOf = (width: number): number => (width > 500 ? 18 : 13);

interface StartsProps extends PictureProps<Inputs> {
  readonly rule: Rule;
  readonly heading: string;
  readonly verdict: string | null;
  readonly hue: Hue;
  /** The hiker whose input is the only difference between the two highlighted starts. */
  readonly focus: number | null;
  /** Makes the hikers buttons. The hiker in focus has then crashed. */
  readonly onCrash?: (hiker: number) => void;
}

function Starts(props: StartsProps) {
  const { facts, width, height, time, rule, heading, verdict, hue, focus, onCrash } = props;
  const { ids } = facts;
  const cue = onCrash ? LAST_CUE : cueAt(time);
  const crashed = onCrash ? focus : null;
  const [gutter, size] = [0.235 * width, fontOf(width)];
  const room = (width - gutter - 6) / (ids.length + 1);
  const [top, row, ground] = [0.135 * height, 0.125 * height, 0.72 * height];
  const yOf = (i: number) => top + (i + 0.5) * row;
  const plate = { width: 0.88 * gutter, height: row - 5 };
  return (
    <>
      <Backdrop width={width} height={height} horizon={0.3 * height} />
      <Chip x={width / 2} y={0.052 * height} text={heading} size={size} />
      {focus !== null && (
        <Panel
          x={gutter + focus * room}
          y={0.108 * height}
          width={2 * room}
          height={0.7 * height}
          hue={hue}
        />
      )}
      {ids.map((id, i) => {
        const hiker = (
          <>
            <Head
              id={id}
              x={-0.24 * gutter}
              size={0.66 * row}
              mood={i === crashed ? "asleep" : "neutral"}
            />
            <Text x={0.16 * gutter} text={id} size={size} />
          </>
        );
        return (
          <At key={id} x={gutter / 2} y={yOf(i)}>
            {onCrash ? (
              <Button label={`Crash ${NAMES[i]}`} onPress={() => onCrash(i)} {...plate}>
                {hiker}
              </Button>
            ) : (
              <>
                <Panel x={-plate.width / 2} y={-plate.height / 2} {...plate} />
                {hiker}
              </>
            )}
          </At>
        );
      })}
      {Array.from({ length: ids.length + 1 }, (_, ones) => {
        // The two unanimous starts come first, because validity fixes their decisions.
        if (cue < (ones === 0 ? 0 : ones === ids.length ? 1 : ones + 1)) return null;
        const decision = decisionOf(rule, ones);
        const isFaded = crashed !== null && ones !== crashed && ones !== crashed + 1;
        return (
          <At key={ones} x={gutter + room * (ones + 0.5)} opacity={isFaded ? 0.3 : 1}>
            <Panel x={-0.55 * row} y={top - 4} width={1.1 * row} height={ids.length * row + 8} />
            {ids.map((id, i) => (
              <At key={id} y={yOf(i)}>
                {i === ones - 1 && cue >= ones && !onCrash && (
                  <Explained as="Ring: the one input that differs from the column to its left">
                    <circle
                      r={0.46 * row}
                      strokeWidth={4}
                      style={{ fill: "none", stroke: color("orange") }}
                    />
                  </Explained>
                )}
                {i === crashed ? (
                  <Explained as="Crash: the others never see this input">
                    <Mark kind="cross" size={0.6 * row} />
                  </Explained>
                ) : (
                  <Explained as="Input: the place that this hiker starts with">
                    <Token value={i < ones ? 1 : 0} size={0.78 * row} />
                  </Explained>
                )}
              </At>
            ))}
            <Arrow
              from={[0, top + ids.length * row + 8]}
              to={[0, ground - 0.42 * room]}
              hue={hueFor(decision)}
            />
            <At y={ground} scale={room / 180}>
              {decision === 1 ? <Cabin /> : <Bridge />}
            </At>
            {!isFaded && (
              <Text
                y={ground + 0.05 * height}
                text={nameOf(decision)}
                hue={hueFor(decision)}
                size={size}
              />
            )}
          </At>
        );
      })}
      {focus !== null && (
        <g transform={`translate(${gutter + (focus + 1) * room} 0)`}>
          <Text y={yOf(focus)} text={crashed === null ? "≠" : "="} size={1.6 * size} />
          <Text
            y={ground - 0.2 * room}
            text={isRefutedBy(rule, focus) ? "≠" : "="}
            size={1.6 * size}
            hue={hue}
          />
        </g>
      )}
      {verdict !== null && (
        <Chip x={width / 2} y={0.857 * height} text={verdict} hue={hue} size={size} />
      )}
      <ExampleTag x={62} y={0.945 * height} size={13} />
    </>
  );
}

function Flip(picture: PictureProps<Inputs>) {
  const [rule] = RULES;
  const isDone = cueAt(picture.time) >= LAST_CUE;
  const hiker = rule.cabins - 1;
  return (
    <Starts
      {...picture}
      rule={rule}
      heading={`Example rule: ${rule.name}`}
      focus={isDone ? hiker : null}
      hue="warning"
      verdict={
        isDone ? `Changing only ${picture.facts.ids[hiker]}’s input flips the decision.` : null
      }
    />
  );
}

function Puzzle(picture: PictureProps<Inputs>) {
  const { width, height } = picture;
  const [level, setLevel] = useState(0);
  const [crashed, setCrashed] = useState<number | null>(null);
  const rule = RULES[level]!;
  const isRefuted = crashed !== null && isRefutedBy(rule, crashed);
  const isLast = level === RULES.length - 1;
  const next = () => {
    setLevel(level + 1);
    setCrashed(null);
  };
  return (
    <>
      <Starts
        {...picture}
        rule={rule}
        heading={`Rule ${level + 1} of ${RULES.length}: ${rule.name}`}
        focus={crashed}
        onCrash={setCrashed}
        hue={isRefuted ? "bad" : "gray"}
        verdict={
          crashed === null
            ? "Whose phone should die?"
            : isRefuted
              ? "Same view, different decisions? Impossible!"
              : "Same view, same decision. Try again."
        }
      />
      <At x={0.62 * width} y={0.947 * height}>
        {isRefuted && !isLast && (
          <Button label="Try another rule" onPress={next} width={170} height={0.078 * height}>
            <Text text="Try another rule" size={fontOf(width)} />
          </Button>
        )}
        {isRefuted && isLast && (
          <Chip text="You broke all three rules!" hue="good" look="solid" size={fontOf(width)} />
        )}
      </At>
      <Cheer when={isRefuted && isLast} />
    </>
  );
}

function Picture(picture: PictureProps<Inputs>) {
  return <g>{picture.facts.isMasked ? <Puzzle {...picture} /> : <Flip {...picture} />}</g>;
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.isMasked
      ? "Four starts each differ from the next in one input: Alice’s, Bob’s, and then Carol’s. A crash hides that input."
      : "From three Bridges to three Cabins, one changed input flips the decision.",
  Picture,
} satisfies Drawing<Inputs>;
