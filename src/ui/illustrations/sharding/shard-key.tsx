/** An example in which the learner picks a shard key and a way to split it, and the rows move to their shards. */
import { useState } from "react";
import {
  At,
  Bubble,
  Chip,
  Emblem,
  ExampleTag,
  Explained,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Booth, Card, Room } from "./parts/Booth.tsx";
import {
  COLUMNS,
  MAX_ROWS,
  METHODS,
  placeRows,
  rangeOf,
  ROWS,
  SHARDS,
  ZOO,
  type Column,
  type Method,
} from "./parts/shard-keys.ts";

interface OptionsProps<T> {
  readonly title: string;
  readonly options: readonly T[];
  readonly chosen: T;
  readonly onChoose: (option: T) => void;
  readonly step: number;
  readonly size: number;
}

/** Draws a row of buttons under a title, starting at the origin. */
function Options<T extends string>(props: OptionsProps<T>) {
  const { title, options, chosen, onChoose, step, size } = props;
  return (
    <>
      <Text x={(step * options.length) / 2} y={size} text={title} size={size} />
      {options.map((option, i) => (
        <At key={option} x={step * (i + 0.5)} y={2 * size + 15}>
          <Button label={option} width={step - 4} height={36} onPress={() => onChoose(option)}>
            {option === chosen ? (
              <Chip text={option} hue="blue" look="solid" size={size} width={step - 10} />
            ) : (
              <Text text={option} hue="blue" size={size} />
            )}
          </Button>
        </At>
      ))}
    </>
  );
}

function verdictOf(column: Column, { fullest, lookups }: ReturnType<typeof placeRows>): string {
  if (fullest <= MAX_ROWS)
    return lookups === 1 ? "One stop, and no pileup!" : "My packages are scattered!";
  return {
    Time: "Every new row lands on D!",
    City: "Rome can’t be split up!",
    Customer: "Too many names are in S–Z!",
  }[column];
}

function Picture({ width, height }: PictureProps<null>) {
  const [column, setColumn] = useState<Column>("Time");
  const [method, setMethod] = useState<Method>("Range");
  const result = placeRows(column, method);
  const { owners, loads, fullest, lookups, isSolved } = result;
  const isWide = width > 500;
  const [size, top, booth, row] = isWide ? [17, 78, 282, 27] : [13, 66, 186, 21];
  const [track, wide, narrow] = [width / 4, 0.21 * width, 0.15 * width];
  const card = track / 2 - (isWide ? 16 : 5);
  const score = { y: top + booth + (isWide ? 22 : 16), size };
  return (
    <>
      <Room width={width} height={height} floor={top + booth - 6} />
      <At x={0.015 * width}>
        <Options
          title="Shard key"
          options={COLUMNS}
          chosen={column}
          onChoose={setColumn}
          step={wide}
          size={size}
        />
      </At>
      <At x={0.685 * width}>
        <Options
          title="Split by"
          options={METHODS}
          chosen={method}
          onChoose={setMethod}
          step={narrow}
          size={size}
        />
      </At>
      {SHARDS.map((id, i) => (
        <Booth
          key={id}
          id={id}
          x={track * (i + 0.5)}
          y={top}
          width={track - (isWide ? 12 : 2)}
          height={booth}
          mood={loads[i]! > MAX_ROWS ? "worried" : loads[i] ? "happy" : "asleep"}
          hasFreeCorner={loads[i]! <= 2 * MAX_ROWS}
        >
          <Text
            y={0.7 * size}
            text={method === "Hash" ? "hashes" : rangeOf(column, i)}
            size={size}
          />
        </Booth>
      ))}
      {ROWS.map((values, i) => {
        const place = owners.slice(0, i).filter((owner) => owner === owners[i]).length;
        const isZoo = values.Customer === ZOO;
        return (
          <At
            key={values.Time}
            x={track * (owners[i]! + 0.5) + ((place % 2) - 0.5) * (card + 2)}
            y={top + 28 + 1.5 * size + row * (Math.floor(place / 2) + 0.5)}
          >
            <Explained as={isZoo && "Green row: one of the zoo’s packages"}>
              <Card
                text={values[column]}
                width={card}
                height={row - 1}
                size={isWide ? 16 : size}
                hue={isZoo ? "lime" : undefined}
              />
            </Explained>
          </At>
        );
      })}
      <Chip
        {...score}
        x={0.25 * width}
        text={`Biggest pile: ${fullest} (goal: ${MAX_ROWS})`}
        hue={fullest > MAX_ROWS ? "bad" : "good"}
      />
      <Chip
        {...score}
        x={0.74 * width}
        text={`Zoo’s shards: ${lookups} (goal: 1)`}
        hue={lookups > 1 ? "bad" : "good"}
      />
      <At x={isWide ? 230 : 24} y={height - (isWide ? 28 : 23)}>
        <Emblem name="panda" size={isWide ? 48 : 34} />
        <Bubble
          x={isWide ? 26 : 18}
          side="right"
          text={verdictOf(column, result)}
          hue={isSolved ? "good" : "warning"}
          size={size}
          max={width}
        />
      </At>
      <ExampleTag x={width - 6} y={height - 20} anchor="end" size={13} />
      <Cheer when={isSolved} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    `An example: choose a shard key for ${ROWS.length} packages. No shard should get more than ${MAX_ROWS}, and the zoo’s should share a shard.`,
  Picture,
} satisfies Drawing<null>;
