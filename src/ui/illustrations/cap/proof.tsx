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
import { Crack, Note } from "./parts/Things.tsx";

interface WorldProps {
  readonly facts: Proof;
  readonly didWrite: boolean;
  /** What Bob's replica says in both worlds, or null if it waits. */
  readonly answer: string | null;
  readonly width: number;
  readonly height: number;
}

/** Where the partition is, as a fraction of the width. */
const CRACK = 0.5;

function World({ facts: [hers, his], didWrite, answer, width, height }: WorldProps) {
  const isWide = width > 500;
  const old = his.values[0] ?? "nothing";
  const plan = didWrite ? (hers.values[0] ?? old) : old;
  const isRight = answer === plan;
  const mistake = answer === null ? "stuck" : didWrite ? "stale" : "wrong";
  const y = 0.6 * height;
  const [size, person] = isWide ? [16, 76] : [13, 46];
  const body = isWide ? { width: 104, height: 76 } : { width: 78, height: 58 };
  const [near, far] = [0.28 * width, 0.67 * width];
  return (
    <>
      <Text
        x={12}
        y={isWide ? 22 : 20}
        anchor="start"
        size={isWide ? 18 : 13}
        max={CRACK * width - 30}
        text={didWrite ? `c1 wrote ${plan}` : "What if she hadn’t?"}
      />
      <Person id="c1" x={0.085 * width} y={y} size={person} mood={isRight ? "happy" : "sad"} />
      <Machine kind="database" id={hers.id} x={near} y={y} {...body}>
        <Note value={plan} size={size} />
      </Machine>
      {didWrite && (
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

function Worlds({ facts, answer, width, height }: Omit<WorldProps, "didWrite">) {
  const row = height / 2 - 8;
  const isWide = width > 500;
  const [left, span] = isWide ? [0.57 * width, 0.2 * width] : [0.55 * width, 0.24 * width];
  return (
    <>
      <Panel x={1} y={1} width={width - 2} height={row} />
      <Panel x={1} y={height - row - 1} width={width - 2} height={row} isDashed />
      <rect
        x={left}
        y={12}
        width={span}
        height={height - 24}
        rx={16}
        strokeWidth={3}
        style={{ fill: tint("blue", 0.14), stroke: color("blue") }}
      />
      <Crack from={[CRACK * width, 6]} to={[CRACK * width, height - 6]} />
      {[true, false].map((didWrite, i) => (
        <At key={i} y={i * (height - row)}>
          <World answer={answer} facts={facts} didWrite={didWrite} width={width} height={row} />
        </At>
      ))}
      <Chip
        x={left + span / 2}
        y={height / 2}
        text={isWide ? "Same view" : "Same"}
        hue="blue"
        look="solid"
        size={isWide ? 18 : 13}
      />
    </>
  );
}

/** The height of the strip where the learner picks the answer. */
const CONTROL = 62;

function Picture({ facts, width, height }: PictureProps<Proof>) {
  // The learner has just watched Bob's replica give the first answer.
  const [tried, setTried] = useState<readonly number[]>([0]);
  const answers = [...facts.toReversed().map(({ values }) => values[0] ?? "nothing"), null];
  const choice = tried.at(-1)!;
  const [pitch, size] = [width / answers.length, width > 500 ? 16 : 13];
  return (
    <>
      <Worlds
        facts={facts}
        answer={answers[choice] ?? null}
        width={width}
        height={height - CONTROL}
      />
      <ExampleTag x={10} y={height - CONTROL - (width > 500 ? 15 : 7)} anchor="start" size={13} />
      {answers.map((answer, i) => {
        const label = answer === null ? "Wait" : `Say ${answer}`;
        const cost = answer === null ? "Not available" : "Not consistent";
        const isTried = tried.includes(i);
        return (
          <At key={i} x={(i + 0.5) * pitch} y={height - 29}>
            <Button
              label={isTried ? `${label}: ${cost}` : label}
              width={pitch - 10}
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
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: [hers, his] }) =>
    `${hers.id} has ${hers.values.join()}, but no message crosses the partition. ${his.id} would see the same if there had been no write, so any answer is wrong in one world, and waiting gives up availability.`,
  Picture,
} satisfies Drawing<Proof>;
