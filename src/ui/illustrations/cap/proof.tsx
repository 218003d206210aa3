/** Gilbert and Lynch's proof: two worlds that look the same from Bob's side of the partition. */
import { useState } from "react";
import type { Proof } from "../../../protocols/replicated-store/pictures.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  ExampleTag,
  color,
  hueOf,
  Machine,
  Mark,
  Panel,
  Person,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Crack, Note } from "./parts/Things.tsx";

interface WorldProps {
  readonly facts: Proof;
  readonly didWrite: boolean;
  /** What Bob's replica says in both worlds, or null if it waits. */
  readonly answer: string | null;
  /** Whether Alice's replica refuses her write. */
  readonly isRefused: boolean;
  readonly width: number;
  readonly height: number;
}

/** Where the partition is, as a fraction of the width. */
const CRACK = 0.5;

function World({ facts: [hers, his], didWrite, answer, isRefused, width, height }: WorldProps) {
  const isWide = width > 500;
  const old = his.values[0] ?? "nothing";
  const wish = hers.values[0] ?? old;
  const isSaved = didWrite && !isRefused;
  const hasError = didWrite && isRefused;
  const plan = isSaved ? wish : old;
  const isRight = answer === plan;
  const mistake = answer === null ? "stuck" : didWrite ? "stale" : "wrong";
  const y = 0.57 * height;
  const [size, person] = isWide ? [16, 76] : [13, 46];
  const body = isWide ? { width: 104, height: 76 } : { width: 78, height: 58 };
  const [near, far] = [0.28 * width, 0.67 * width];
  return (
    <>
      <Text
        x={isWide ? 12 : 7}
        y={height - (isWide ? 18 : 11)}
        anchor="start"
        size={isWide ? 18 : 13}
        text={didWrite ? `World 1: c1 writes ${wish}` : "World 2: she doesn’t"}
      />
      <Person
        id="c1"
        x={0.085 * width}
        y={y}
        size={person}
        mood={isRight && !hasError ? "happy" : "sad"}
      />
      {hasError && <Mark kind="cross" x={0.085 * width} y={y - 0.8 * person} size={0.4 * person} />}
      <Machine kind="database" id={hers.id} x={near} y={y} {...body}>
        <Note value={plan} size={size} />
      </Machine>
      {didWrite && (
        <Bubble
          x={near}
          y={y - body.height / 2 - 2}
          text={isSaved ? `Saved ${plan}` : "Error!"}
          hue={isSaved ? "good" : "bad"}
          size={size}
        />
      )}
      {isSaved && (
        <Arrow
          from={[near + body.width / 2 + 3, y]}
          to={[CRACK * width - 22, y]}
          hue={hueOf(plan)}
          width={4}
          isLost
        />
      )}
      <Machine kind="database" id={his.id} x={far} y={y} {...body}>
        <Note value={old} size={size} />
      </Machine>
      <Bubble
        x={far}
        y={y - body.height / 2 - 2}
        text={answer === null ? "…" : `It’s ${answer}.`}
        size={size}
      />
      {answer !== null && (
        <Arrow
          from={[far + body.width / 2 + 3, y]}
          to={[0.9 * width - person / 2, y]}
          hue={hueOf(answer)}
          width={isWide ? 4 : 2}
        />
      )}
      <Person id="c2" x={0.9 * width} y={y} size={person} mood={isRight ? "happy" : "sad"} />
      <Mark
        kind={isRight ? "check" : "cross"}
        x={0.9 * width}
        y={y - 0.8 * person}
        size={0.4 * person}
      />
      <Chip
        x={0.9 * width}
        y={y + person / 2 + 14}
        text={isRight ? "right" : mistake}
        hue={isRight ? "good" : "bad"}
        look="solid"
        size={size}
      />
    </>
  );
}

function Worlds({ width, height, ...world }: Omit<WorldProps, "didWrite">) {
  const row = height / 2 - 4;
  const isWide = width > 500;
  const [left, span] = isWide ? [0.57 * width, 0.2 * width] : [0.55 * width, 0.24 * width];
  return (
    <>
      <Panel x={1} y={1} width={width - 2} height={row} />
      <Panel x={1} y={height - row - 1} width={width - 2} height={row} isDashed />
      <rect
        x={left}
        y={6}
        width={span}
        height={height - 12}
        rx={16}
        strokeWidth={3}
        style={{ fill: tint("blue", 0.14), stroke: color("blue") }}
      />
      <Crack from={[CRACK * width, 6]} to={[CRACK * width, height - 6]} />
      {[true, false].map((didWrite, i) => (
        <At key={i} y={i * (height - row)}>
          <World {...world} didWrite={didWrite} width={width} height={row} />
        </At>
      ))}
      <ExampleTag x={8} y={height - row + 18} anchor="start" size={13} />
      <Chip
        x={left + span / 2}
        y={height / 2 - (isWide ? 0 : 7)}
        text={isWide ? "Same view" : "Same"}
        hue="blue"
        look="solid"
        size={isWide ? 18 : 13}
      />
    </>
  );
}

/** The height of the strip where the learner picks an option. */
const CONTROL = 58;

function Picture({ facts, ...frame }: PictureProps<Proof>) {
  // The learner has just watched the first option.
  const [tried, setTried] = useState<readonly number[]>([0]);
  const [hers, his] = facts;
  const [old, wish] = [his.values[0] ?? "nothing", hers.values[0] ?? "nothing"];
  const options = [
    { label: `${his.id}: say ${old}`, answer: old, isRefused: false },
    { label: `${his.id}: say ${wish}`, answer: wish, isRefused: false },
    { label: `${his.id}: wait`, answer: null, isRefused: false },
    { label: `${hers.id}: refuse`, answer: old, isRefused: true },
  ];
  const choice = tried.at(-1)!;
  const [margin, gap, size] = frame.width > 500 ? [10, 10, 16] : [4, 4, 13];
  const [width, height] = [frame.width - 2 * margin, frame.height - 2 * margin];
  const pitch = (width + gap) / options.length;
  return (
    <At x={margin} y={margin}>
      <Worlds {...options[choice]!} facts={facts} width={width} height={height - CONTROL} />
      {options.map(({ label, answer, isRefused }, i) => {
        const cost = answer === null || isRefused ? "Unavailable" : "Inconsistent";
        const isTried = tried.includes(i);
        return (
          <At key={i} x={(i + 0.5) * pitch - gap / 2} y={height - 26}>
            <Button
              label={isTried ? `${label}: ${cost}` : label}
              width={pitch - gap}
              height={52}
              onPress={() => setTried([...tried.filter((one) => one !== i), i])}
            >
              {i === choice ? (
                <Chip y={-11} text={label} hue="blue" look="solid" size={size} />
              ) : (
                <Text y={-11} text={label} hue="blue" size={size} />
              )}
              <Text
                y={13}
                text={isTried ? cost : "Try it"}
                hue={isTried ? "bad" : "gray"}
                size={size}
              />
            </Button>
          </At>
        );
      })}
      <Cheer when={tried.length === options.length} />
    </At>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: [hers, his] }) =>
    `${hers.id} has ${hers.values.join()}, but no message crosses the partition. ${his.id} would see the same if there had been no write.`,
  Picture,
} satisfies Drawing<Proof>;
