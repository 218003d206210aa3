/** A puzzle with three takeovers. The learner picks the history to adopt, and the wrong one sells a seat twice. */
import { useState } from "react";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  At,
  ExampleTag,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { SEATS, seatsAfter, TAKEOVERS } from "./parts/adoption.ts";
import { Booth } from "./parts/Booth.tsx";
import { FrontRow } from "./parts/FrontRow.tsx";

const WIDE = { row: [320, 124], top: 146, booth: [220, 170], size: 18, button: 150 } as const;
const NARROW = { row: [170, 84], top: 96, booth: [160, 132], size: 14, button: 130 } as const;

/** What each round says before the choice, after the right one, and after the wrong one. */
const LINES = [
  {
    task: "Crash 1 of 3: Alice and Bob have tickets.",
    right: "Right. The epochs are tied,\nso the longer history wins.",
    wrong: "No. That history is missing Bob’s sale,\nso his seat gets sold again.",
  },
  {
    task: "Crash 2 of 3: Only Bob has a ticket.",
    right: "Right. Newer beats longer.\nAlice’s two sales were never committed.",
    wrong: "No. That history is longer, but it’s\nolder than Bob’s committed sale.",
  },
  {
    task: "Crash 3 of 3: Like a real leader,\nyou can’t see who has a ticket.",
    right: "Right. Epoch 3 started with every committed\nsale, so 2:1 wasn’t one of them.",
    wrong: "No. Epoch 3 came later, and it\ngave seat 2 to Alice.",
  },
];

function Picture({ width, height }: PictureProps<null>) {
  const { nameOf } = useEnvironment();
  const [round, setRound] = useState(0);
  const [adopted, setAdopted] = useState<string | null>(null);
  const { row, top, booth, size, button } = width > 500 ? WIDE : NARROW;
  const takeover = TAKEOVERS[round]!;
  const seats = seatsAfter(takeover, adopted);
  const isRight = adopted !== null && seats.every(({ owners }) => owners.length < 2);
  const isLast = round === TAKEOVERS.length - 1;
  const isSolved = isRight && isLast;
  const action = isRight ? "Next crash" : "Try again";
  const ground = top + booth[1];
  const buttonY = ground + 1.3 * size + 10;
  function restart(): void {
    if (isRight) setRound(round + 1);
    setAdopted(null);
  }
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Scenery
        y={ground - 6}
        width={width}
        height={height - ground + 6}
        rx={12}
        fill={SCENERY.sand}
      />
      <ExampleTag x={6} y={24} anchor="start" size={13} />
      <At x={width / 2}>
        <FrontRow
          seats={seats}
          first={1}
          width={row[0]}
          height={row[1]}
          isSecret={isLast && adopted === null}
        />
      </At>
      {takeover.histories.map(({ id, epoch, sales }, i) => (
        <At
          key={i}
          x={width / 2 + (i - 0.5) * 1.15 * booth[0]}
          opacity={adopted === null || adopted === id ? 1 : 0.45}
        >
          <At y={top}>
            <Booth
              booth={{
                id,
                state: id === adopted ? "discovery" : "joining",
                promised: epoch,
                synchronized: epoch,
                sales: sales.map((sale, j) => ({ ...sale, seat: j + 1, state: "stored" })),
                gaps: [],
                last: sales.length,
                skipped: 0,
                hasCaughtUp: false,
                discarded: [],
              }}
              first={1}
              seats={SEATS}
              width={booth[0]}
              height={booth[1]}
              isShuttered={false}
              isCompared
              hidesEpoch
            />
          </At>
          {adopted === null && (
            <At y={buttonY}>
              <Button
                label={`Adopt ${nameOf(id)}’s`}
                width={button}
                height={38}
                onPress={() => setAdopted(id)}
              >
                <Text text={`Adopt ${id}’s`} size={size} />
              </Button>
            </At>
          )}
        </At>
      ))}
      {adopted !== null && !isSolved && (
        <At x={width / 2} y={buttonY}>
          <Button label={action} width={button} height={38} onPress={restart}>
            <Text text={action} size={size} />
          </Button>
        </At>
      )}
      <g aria-live="polite">
        <Text
          x={width / 2}
          y={(buttonY + 19 + height) / 2}
          text={LINES[round]![adopted === null ? "task" : isRight ? "right" : "wrong"]}
          hue={adopted === null ? undefined : isRight ? "good" : "bad"}
          size={size}
        />
      </g>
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
    "A puzzle: pick the history that a new leader should adopt. In the first crash, B has 1:1, and C has 1:1 and 1:2, all from epoch 1. In the second, A has 1:1 and 1:2 from epoch 1, and B has 2:1 from epoch 2. In the third, A has 1:1 and 3:1 from epoch 3, and C has 1:1 and 2:1 from epoch 2.",
  Picture,
} satisfies Drawing<null>;
