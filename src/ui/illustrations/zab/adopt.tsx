/** A puzzle with three takeovers. The learner picks the history to adopt, and the wrong one sells a seat twice. */
import { useState } from "react";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  At,
  Chip,
  ExampleTag,
  Mark,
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

const WIDE = { row: [400, 124], top: 146, booth: [190, 174], size: 18, button: 150 } as const;
const NARROW = { row: [230, 84], top: 96, booth: [108, 132], size: 14, button: 104 } as const;

/** What each round says before the choice, and after adopting each of its histories. */
const LINES = [
  {
    task: "Crash 1 of 3: Three tickets are out.\nD and E had all three sales.",
    replies: [
      "No. A missed two sales,\nso those seats get sold again.",
      "Right. All three synced in epoch 1,\nso the longest history wins.",
      "No. C missed the last sale,\nso seat 3 gets sold again.",
    ],
  },
  {
    task: "Crash 2 of 3: Like a real leader,\nyou can’t see who has a ticket.",
    replies: [
      "No. A’s history is the longest, but it’s\nolder than Bob’s committed sale, 2:1.",
      "No. B synced in epoch 2,\nbut then it missed Bob’s sale.",
      "Right. Epoch 2 beats epoch 1,\nand C has more of it than B does.",
    ],
  },
  {
    task: "Crash 3 of 3: Epoch 4’s leader\ncrashed in the middle of its takeover.",
    replies: [
      "Right. Joining an epoch is only a promise.\nA synced last, in epoch 3.",
      "No. B joined epoch 4, but it last synced\nin epoch 2, before Alice’s 3:1.",
      "No. C joined epoch 4, but it\nhasn’t synced since epoch 1.",
    ],
  },
];

function Picture({ width, height }: PictureProps<null>) {
  const { nameOf } = useEnvironment();
  const [round, setRound] = useState(0);
  const [adopted, setAdopted] = useState<string | null>(null);
  const { row, top, booth, size, button } = width > 500 ? WIDE : NARROW;
  const takeover = TAKEOVERS[round]!;
  const { task, replies } = LINES[round]!;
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
          isSecret={round > 0 && adopted === null}
        />
      </At>
      <At x={(3 * width + row[0]) / 4} y={row[1] / 2}>
        {["D", "E"].map((name, i) => (
          <At key={name} y={(i - 1) * 1.9 * size}>
            <Chip x={-0.7 * size} text={name} hue="gray" size={size} />
            <Mark kind="cross" x={size} size={size} />
          </At>
        ))}
        <Text y={1.7 * size} text="crashed" size={size} />
      </At>
      {takeover.histories.map(({ id, promised, synchronized, sales }, i) => (
        <At
          key={i}
          x={width / 2 + (i - 1) * 0.325 * width}
          opacity={adopted === null || adopted === id ? 1 : 0.45}
        >
          <At y={top}>
            <Booth
              booth={{
                id,
                state: id === adopted ? "discovery" : "joining",
                promised,
                synchronized,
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
          text={replies[takeover.histories.findIndex(({ id }) => id === adopted)] ?? task}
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
    "A puzzle: pick the history that a new leader should adopt. Servers D and E are down. In the first crash, all three servers synced in epoch 1. A has one sale, B has three, and C has two. In the second, A synced in epoch 1 and has three sales. B and C synced in epoch 2, and have one and two. In the third, A synced in epoch 3 and has two sales. B and C joined epoch 4, but B synced in epoch 2 and has three sales, and C synced in epoch 1 and has two.",
  Picture,
} satisfies Drawing<null>;
