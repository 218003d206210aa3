/** The learner merges two G-counters by setting each entry of the result. */
import { useState } from "react";
import type { Copy } from "../../../protocols/crdt/party.ts";
import {
  At,
  Chip,
  Emblem,
  ExampleTag,
  Explained,
  Panel,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Contents, hueOfReplica } from "./parts/Contents.tsx";
import { Board, Room, Sheet } from "./parts/Props.tsx";

const IDS = ["n1", "n2", "n3"];
const OWN = [3, 1, 1];
const SENT = [1, 2, 1];
const MERGED = OWN.map((count, i) => Math.max(count, SENT[i]!));
const STOPS = [0, 1, 2, 3, 4];

const sumOf = (counts: readonly number[]) => counts.reduce((a, b) => a + b);

const copyOf = (counts: readonly number[]): Copy => ({
  type: "g-counter",
  value: String(sumOf(counts)),
  items: IDS.map((by, i) => ({ text: "like", by, count: counts[i]!, isGone: false })),
});

/** Says what's wrong with the first wrong entry, if there is one. */
function mistakeIn(counts: readonly number[]): string | null {
  const i = counts.findIndex((count, k) => count !== MERGED[k]);
  if (i < 0) return null;
  return counts[i]! > MERGED[i]!
    ? `No, ${IDS[i]} never got that many likes.`
    : `No, you lost some of ${IDS[i]}’s likes.`;
}

function Picture({ width, height }: PictureProps<object>) {
  const { nameOf } = useEnvironment();
  const [counts, setCounts] = useState([0, 0, 0]);
  const [isChecked, setChecked] = useState(false);
  const mistake = mistakeIn(counts);
  const isSolved = isChecked && mistake === null;
  const { card, top, row, size } =
    width > 500
      ? { card: { width: 210, height: 176 }, top: 222, row: 54, size: 19 }
      : { card: { width: 140, height: 134 }, top: 162, row: 41, size: 14 };
  const inside = { width: card.width - 16, height: card.height - 39, ids: IDS };
  const panel = { x: 0.5 * width - 4.4 * row, width: 8.8 * row };
  const xOf = (count: number) => panel.x + (2.1 + 1.55 * count) * row;
  const y = 0.07 * height;
  return (
    <>
      <Room width={width} height={height} floor={0.68 * height} />
      <At x={(width - card.width) / 2 - 38} y={y}>
        <Board id="n1" {...card}>
          <Contents copy={copyOf(OWN)} {...inside} />
        </Board>
      </At>
      <Explained as="Handshake: merge two copies">
        <Emblem name="handshake" x={width / 2} y={y + card.height / 2} size={row} />
      </Explained>
      <ExampleTag x={width / 2} y={y + 12} size={13} />
      <At x={(width + card.width) / 2 + 38} y={y + 31}>
        <Sheet from="n2" heading="" width={card.width} height={card.height - 31}>
          <Contents copy={copyOf(SENT)} {...inside} />
        </Sheet>
        <Text y={-17} text="n2’s copy" hue="orange" size={18} weight={800} />
      </At>
      <Panel {...panel} y={top} height={3 * row + 4} hue={isSolved ? "good" : undefined} />
      {IDS.map((id, i) => {
        const middle = top + 2 + (i + 0.5) * row;
        const dial = createDial(`${nameOf(id)}’s entry`, STOPS, [
          counts[i]!,
          (count) => {
            setCounts((old) => old.with(i, count));
            setChecked(false);
          },
        ]);
        return (
          <g key={id}>
            <Chip
              x={panel.x + 10}
              y={middle}
              anchor="start"
              text={`${id} = ${counts[i]}`}
              hue={hueOfReplica(id)}
              look="solid"
              size={size}
            />
            <Thumb dial={dial} at={(count) => [xOf(count), middle]} />
            <g pointerEvents="none">
              {STOPS.slice(0, counts[i]).map((k) => (
                <Emblem
                  key={k}
                  name={isChecked && k >= MERGED[i]! ? "ghost" : "red-heart"}
                  x={xOf(k + 0.45)}
                  y={middle}
                  size={0.7 * row}
                />
              ))}
            </g>
          </g>
        );
      })}
      <At x={width / 2} y={(top + 3 * row + 4 + height) / 2}>
        {!isChecked && (
          <Button label="Check" width={120} height={32} onPress={() => setChecked(true)}>
            <Text text="Check" hue="blue" size={size + 1} />
          </Button>
        )}
        <g aria-live="polite">
          {isChecked && (
            <Chip
              text={mistake ?? `Right! That’s ${sumOf(counts)} likes.`}
              hue={isSolved ? "good" : "bad"}
              look="solid"
              size={size}
            />
          )}
        </g>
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
    "An example: n1 has the entries n1 = 3, n2 = 1, and n3 = 1. The copy from n2 has n1 = 1, n2 = 2, and n3 = 1. Set each entry of the merged copy.",
  Picture,
} satisfies Drawing<object>;
