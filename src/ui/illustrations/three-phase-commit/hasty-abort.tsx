/** A majority that skips the pre-abort. The learner looks for the faults that make the next backup commit anyway. */
import { useState } from "react";
import type { Shop } from "../../../protocols/two-phase-commit/street.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  Arrow,
  At,
  Bubble,
  color,
  ExampleTag,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Storefront } from "../two-phase-commit/parts/Storefront.tsx";
import { Backdrop } from "../two-phase-commit/parts/Vignette.tsx";
import { Grandma } from "./parts/Grandma.tsx";
import {
  isDelivered,
  isSplit,
  STATES_BEFORE,
  statesAfter,
  type Sabotage,
} from "./parts/hasty-abort.ts";

const SHOPS = ["Hall", "Bakery", "Band"];
/** The shops' places, as fractions of the picture's width. */
const COLUMNS = [0.16, 0.53, 0.84];
const NO_SABOTAGE: Sabotage = { isDropped: false, crashed: null };

function shopOf(index: number, state: Shop["state"], isDown: boolean): Shop {
  const isLocked = state === "uncertain" || state === "committable";
  const locks = { lock: isLocked ? "Mon" : null, locks: Number(isLocked) };
  return { id: SHOPS[index]!, state, tx: 1, record: null, isDown, isMissing: false, ...locks };
}

function Picture({ width, height }: PictureProps<null>) {
  const [sabotage, setSabotage] = useState(NO_SABOTAGE);
  const [isHealed, setHealed] = useState(false);
  const { isDropped, crashed } = sabotage;
  const change = (next: Partial<Sabotage>) => {
    setSabotage({ ...sabotage, ...next });
    setHealed(false);
  };
  const states = isHealed ? statesAfter(sabotage) : STATES_BEFORE;
  const isLost = isHealed ? !isDelivered(sabotage) : isDropped;
  const isSolved = isSplit(states);
  const [size, shopWidth, shopHeight] = width > 500 ? [19, 180, 160] : [13, 102, 104];
  const [ground, road] = [0.62 * height, 0.8 * height];
  const xOf = (i: number) => COLUMNS[i]! * width;
  const verdict = !isHealed
    ? "All or nothing,\nplease, dear."
    : isSolved
      ? "No one heard “abort.”\nA party with no cake?!"
      : `The ${crashed === 1 ? "band" : "bakery"} knew,\nso no one commits.`;
  const action = isHealed ? "Try again" : "Heal the partition";
  const drop = `${isDropped ? "Deliver" : "Drop"} “abort”`;
  return (
    <>
      <Backdrop width={width} height={height} ground={ground} />
      <ExampleTag x={8} y={16} anchor="start" size={13} />
      <Cheer when={isSolved} />
      <At x={width - 2.6 * size} y={3 * size}>
        <Grandma size={2.7 * size} mood={isSolved ? "sad" : "neutral"} />
        <Bubble
          x={-1.9 * size}
          y={0.6 * size}
          side="left"
          text={verdict}
          hue={isSolved ? "bad" : "gray"}
          size={size}
        />
      </At>
      {!isHealed && (
        <path
          d={`M${0.345 * width - 6} ${ground - shopHeight} ${`l12 ${height / 22} l-12 ${height / 22} `.repeat(6)}`}
          strokeWidth={4}
          style={{ fill: "none", stroke: color("bad") }}
        />
      )}
      {states.map((state, i) => (
        <g key={i}>
          <At x={xOf(i)} y={ground - shopHeight}>
            <Storefront
              index={i}
              width={shopWidth}
              height={shopHeight}
              shop={shopOf(i, state, crashed === i)}
              time={0}
              isPlain
              isHidden={false}
              isLab={false}
            />
          </At>
          <At x={xOf(i)} y={ground + 23}>
            <Button
              label={`${crashed === i ? "Spare" : "Crash"} the ${SHOPS[i]!.toLowerCase()}`}
              width={5.6 * size}
              height={32}
              onPress={() => change({ crashed: crashed === i ? null : i })}
            >
              <Text
                text={crashed === i ? "Crashed" : "Crash"}
                hue={crashed === i ? "bad" : undefined}
                size={size}
              />
            </Button>
          </At>
        </g>
      ))}
      <Arrow
        from={[xOf(1) - size, road]}
        to={[xOf(2) + size, road]}
        hue="blue"
        width={4}
        isLost={isLost}
        progress={isHealed || isLost || width < 500 ? 1 : 0.8}
      />
      <At x={0.66 * width} y={road}>
        <Button
          label={drop}
          width={7 * size}
          height={32}
          onPress={() => change({ isDropped: !isDropped })}
        >
          <Text
            text={isDropped ? "Dropped" : drop}
            hue={isDropped ? "bad" : undefined}
            size={size}
          />
        </Button>
      </At>
      <At x={width / 2} y={height - 25}>
        <Button
          label={action}
          width={12 * size}
          height={36}
          onPress={() => (isHealed ? change(NO_SABOTAGE) : setHealed(true))}
        >
          <Text text={action} size={size} weight={800} />
        </Button>
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "A puzzle: the hall is committable and cut off. The bakery aborted, and it sends “abort” to the band. You can drop that message and crash one shop.",
  Picture,
} satisfies Drawing<null>;
