/** A puzzle with two takeovers. The learner picks the history to adopt, and the wrong one sells a seat twice. */
import { useState } from "react";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  At,
  Chip,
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

const WIDE = { row: [400, 124], top: 146, booth: [170, 174], size: 18, button: 140 } as const;
const NARROW = { row: [204, 84], top: 96, booth: [108, 124], size: 13, button: 96 } as const;

/** What each round says after the right choice and after the wrong one. */
const VERDICTS = [
  {
    right: "Right. The epochs are tied,\nso the longer history wins.",
    wrong: "No. That history is missing\nBob’s committed sale.",
  },
  {
    right: "Right. Epoch 2 kept every committed\nsale, so A’s two weren’t committed.",
    wrong: "No. A’s history is longer, but it’s\nolder than Bob’s committed sale.",
  },
];
const UNKNOWN = Array.from({ length: SEATS }, () => ({ owners: [], isSkipped: false }));

function Picture({ width, height }: PictureProps<null>) {
  const { nameOf } = useEnvironment();
  const [round, setRound] = useState(0);
  const [adopted, setAdopted] = useState<string | null>(null);
  const { row, top, booth, size, button } = width > 500 ? WIDE : NARROW;
  const takeover = TAKEOVERS[round]!;
  const seats = adopted === null ? UNKNOWN : seatsAfter(takeover, adopted);
  const isRight = adopted !== null && seats.every(({ owners }) => owners.length < 2);
  const isSolved = isRight && round === TAKEOVERS.length - 1;
  const action = isRight ? "Next crash" : "Try again";
  const ground = top + booth[1];
  const spacing = (width - booth[0]) / 2 - (width > 500 ? 26 : 8);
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
      <ExampleTag x={6} y={24} anchor="start" size={13} isStacked />
      <At x={width / 2 + (width > 500 ? 0 : 20)}>
        <FrontRow
          seats={seats}
          first={1}
          width={row[0]}
          height={row[1]}
          isSecret={adopted === null}
        />
      </At>
      {takeover.histories.map(({ id, epoch, sales }, i) => {
        const isDown = id === takeover.crashed;
        return (
          <At key={id} x={width / 2 + (i - 1) * spacing} y={top}>
            <Booth
              booth={{
                id,
                state: isDown ? "down" : id === adopted ? "discovery" : "joining",
                promised: epoch,
                synchronized: epoch,
                sales: sales.map((sale, j) => ({
                  ...sale,
                  seat: j + 1,
                  state: isDown ? "applied" : "stored",
                })),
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
              isShuttered={isDown && adopted === null}
              isCompared={!isDown}
            />
            <At y={booth[1] + 1.3 * size + 8}>
              {adopted === null && !isDown && (
                <Button
                  label={`Adopt ${nameOf(id)}’s`}
                  width={button}
                  height={38}
                  onPress={() => setAdopted(id)}
                >
                  <Text text={`Adopt ${id}’s`} size={size} />
                </Button>
              )}
              {adopted === id && <Chip text="adopted" hue="purple" look="solid" size={size} />}
            </At>
          </At>
        );
      })}
      <At y={height - 1.2 * size - 14}>
        <g aria-live="polite">
          <Text
            x={12}
            anchor="start"
            text={
              adopted === null
                ? `Crash ${round + 1} of ${TAKEOVERS.length}: ${takeover.crashed} was the leader.\nAlice will buy the next seat.`
                : VERDICTS[round]![isRight ? "right" : "wrong"]
            }
            hue={adopted === null ? undefined : isRight ? "good" : "bad"}
            size={size}
          />
        </g>
        {adopted !== null && !isSolved && (
          <At x={width - button / 2 - 10}>
            <Button label={action} width={button} height={38} onPress={restart}>
              <Text text={action} size={size} />
            </Button>
          </At>
        )}
      </At>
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
    "A puzzle: pick the history that a new leader should adopt. In the first crash, B has 1:1, and C has 1:1 and 1:2, all from epoch 1. In the second, A has 1:1 and 1:2 from epoch 1, and B has 2:1 from epoch 2.",
  Picture,
} satisfies Drawing<null>;
