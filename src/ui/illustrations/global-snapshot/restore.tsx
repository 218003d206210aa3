/** A puzzle in which the learner rolls the banks and their channels back to a checkpoint. */
import { useState } from "react";
import type { Restore } from "../../../protocols/global-snapshot/restore.ts";
import {
  along,
  At,
  Chip,
  ExampleTag,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Grab } from "../kit/Grab.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { useNamedDial } from "../kit/use-dial.ts";
import { Accusation } from "./parts/Accusation.tsx";
import { Bank, Photo } from "./parts/Bank.tsx";
import { endsOf, layoutOfThree } from "./parts/layouts.ts";
import { Coin, Pipe } from "./parts/Pipe.tsx";

/** The indexes of each channel's sender and receiver. */
const CHANNELS = [
  [0, 1],
  [1, 0],
  [0, 2],
  [2, 0],
  [1, 2],
  [2, 1],
] as const;
const IDLE = { from: "", delay: 0, state: "idle", coins: 0, waiting: [] } as const;

interface Attempt {
  /** The total, or null while a bank is down. */
  readonly total: number | null;
  /** A bank that hasn't been restored, preferably one that is down. */
  readonly skipped: string | undefined;
  readonly isRightPipe: boolean;
}

function verdictOf({ total, skipped, isRightPipe }: Attempt, money: number) {
  if (total === null) return { text: `${skipped} is still down.`, hue: "purple" } as const;
  if (total !== money) {
    const error = total < money ? "are missing" : "too many";
    return { text: `${Math.abs(total - money)} coins ${error}!`, hue: "bad" } as const;
  }
  if (skipped) return { text: `Just luck. You skipped ${skipped}.`, hue: "warning" } as const;
  return isRightPipe
    ? ({ text: "Back in business!", hue: "good" } as const)
    : ({ text: "Right total, wrong pipe!", hue: "warning" } as const);
}

function Picture({ facts: { banks, payment, money }, width, height }: PictureProps<Restore>) {
  const { nameOf, nodeOf } = useEnvironment();
  const [restored, setRestored] = useState<readonly string[]>([]);
  const routeOf = (sender: number, receiver: number) =>
    `${nameOf(banks[sender]!.id)} to ${nameOf(banks[receiver]!.id)}`;
  const routes = CHANNELS.map(([sender, receiver]) => routeOf(sender, receiver));
  const dial = useNamedDial("The saved coins", ["Checkpoint", ...routes], 0);
  const isNarrow = width < 500;
  const layout = layoutOfThree(width);
  const { scale, radius, horizon, sum } = layout;
  const [size, photoScale] = isNarrow ? [17, 0.72] : [20, 1];
  const shelf: Point = isNarrow ? [300, 210] : [360, 166];
  const pipes = CHANNELS.map(([sender, receiver]) => endsOf(layout, sender, receiver));
  const places: readonly Point[] = [
    [shelf[0], shelf[1] + (isNarrow ? 48 : 64)],
    ...pipes.map(({ from, to }) => along(from, to, 0.35)),
  ];
  const handles: readonly Point[] = [
    [places[0]![0] + radius + 14, places[0]![1]],
    ...pipes.map(({ from, to }) =>
      along(from, to, 0.35 + (radius + 14) / Math.hypot(to[0] - from[0], to[1] - from[1])),
    ),
  ];
  function moveCoins([x, y]: Point): void {
    const distanceTo = (point: Point) => Math.hypot(point[0] - x, point[1] - y);
    const distances = [
      distanceTo(places[0]!),
      ...pipes.map(({ from, to }) =>
        Math.min(...Array.from({ length: 21 }, (_, i) => distanceTo(along(from, to, i / 20)))),
      ),
    ];
    void dial.set(distances.indexOf(Math.min(...distances)));
  }
  const balances = banks.map(({ id, balance, saved }) =>
    restored.includes(id) ? saved : nodeOf(id)?.status === "crashed" ? null : balance,
  );
  const terms = [...balances, ...(dial.value > 0 ? [payment.coins] : [])];
  const total = terms.includes(null) ? null : terms.reduce<number>((a, b) => a + (b ?? 0), 0);
  const route = routeOf(payment.sender, payment.receiver);
  const skipped = banks[balances.indexOf(null)] ?? banks.find(({ id }) => !restored.includes(id));
  const { text, hue } = verdictOf(
    { total, skipped: skipped?.id, isRightPipe: routes[dial.value - 1] === route },
    money,
  );
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <Scenery
        y={horizon}
        width={width}
        height={height - horizon}
        opacity={0.7}
        fill={SCENERY.grass}
      />
      <ExampleTag x={0.67 * width} y={isNarrow ? 12 : 16} size={13} />
      {pipes.map((ends, i) => (
        <Pipe key={i} {...ends} inlet={IDLE} radius={radius} isCut={false} />
      ))}
      {banks.map(({ id, balance, saved }, i) => {
        const isRestored = restored.includes(id);
        const [x, y] = layout.photos[i]!;
        // A photo that hangs under its bank moves down to make room for its button.
        const drop = y < height / 2 ? 18 : 0;
        return (
          <g key={id}>
            <At x={layout.banks[i]![0]} y={layout.banks[i]![1]}>
              <Bank id={id} balance={isRestored ? saved : balance} {...{ scale, isRestored }} />
            </At>
            <At x={x} y={y + drop}>
              <Pressable
                label={`${isRestored ? "Undo restoring" : "Restore"} ${nameOf(id)}`}
                onPress={() =>
                  setRestored(isRestored ? restored.filter((one) => one !== id) : [...restored, id])
                }
              >
                <Photo
                  photo={{ balance: saved, isOld: false }}
                  scale={photoScale}
                  isHidden={false}
                />
                <Chip
                  y={isNarrow ? -38 : -51}
                  text={isRestored ? "undo" : "restore"}
                  hue={isRestored ? "gray" : "blue"}
                  look={isRestored ? "soft" : "solid"}
                  size={isNarrow ? 13 : 16}
                />
              </Pressable>
            </At>
          </g>
        );
      })}
      <Chip
        x={shelf[0]}
        y={shelf[1]}
        text={`Saved in transit:\n${route}`}
        hue="purple"
        size={isNarrow ? 13 : 17}
      />
      {!isNarrow && (
        <Accusation
          audit={{ balances, caught: 0, total, money }}
          at={[92, 388]}
          reach={42}
          isStuck
          reaction={hue === "warning" ? "suspicious" : undefined}
        />
      )}
      <At x={sum[0]} y={sum[1]}>
        <g aria-live="polite">
          <Chip
            y={-0.5 * size}
            text={`${terms.map((term) => term ?? "?").join(" + ")} = ${total ?? "?"}`}
            hue={hue}
            look={total === null ? "soft" : "solid"}
            size={size}
          />
          <Text y={0.5 * size + 9} text={text} size={isNarrow ? 13 : 16} hue={hue} />
        </g>
      </At>
      <Thumb dial={dial} at={(i) => handles[i]!} isBare />
      <Grab onMove={({ at }) => moveCoins(at)} onEnd={(last) => moveCoins(last?.at ?? places[0]!)}>
        {/* This takes over the handle's drags, because a handle snaps to points and not to whole pipes. */}
        <circle
          cx={handles[dial.value]![0]}
          cy={handles[dial.value]![1]}
          r={24}
          fill="transparent"
        />
        <At x={places[dial.value]![0]} y={places[dial.value]![1]}>
          <Coin text={String(payment.coins)} radius={radius + 2} />
        </At>
      </Grab>
      <Cheer when={hue === "good"} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { banks, payment } }) =>
    [
      ...banks.map(
        ({ id, balance, saved }) => `${id} has ${balance}, and its photo says ${saved}.`,
      ),
      `The checkpoint also has ${payment.coins} coins in transit from ${banks[payment.sender]!.id} to ${banks[payment.receiver]!.id}.`,
    ].join(" "),
  Picture,
} satisfies Drawing<Restore>;
