/** A hundred attackers on the staircase of the race, placed by their calculated odds after some number of blocks. */
import { useState } from "react";
import type { Race } from "../../../protocols/nakamoto/close-ups.ts";
import {
  At,
  Chip,
  EDGE,
  Emblem,
  ExampleTag,
  Head,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { leadOf } from "./parts/lead.ts";

const BLOCKS = [0, 1, 2, 3, 4, 6, 10, 20, 50];
const LEADS = [-3, -2, -1, 0, 1];
const [CROWD, COLUMNS] = [100, 8];

/** Returns how many attackers are expected to have at least each lead. One who gets ahead has won, and stays there. */
function countsAfter(blocks: number, { lead, share }: Race): number[] {
  const q = share / 100;
  // The index is the number of blocks that an attacker still has to gain.
  let odds = Array.from({ length: blocks + 5 }, (_, gap) => Number(gap === 1 - lead));
  for (let block = 0; block < blocks; block++)
    odds = odds.map(
      (own, gap, old) =>
        q * (old[gap + 1] ?? 0) + (gap === 0 ? own : gap === 1 ? 0 : (1 - q) * old[gap - 1]!),
    );
  return LEADS.map((step, i) =>
    i === 0 ? CROWD : Math.round(CROWD * odds.slice(0, 2 - step).reduce((a, b) => a + b)),
  );
}

function Picture({ facts, width, height }: PictureProps<Race>) {
  const [index, setIndex] = useState(0);
  const counts = countsAfter(BLOCKS[index]!, facts);
  const size = width > 500 ? 18 : 13;
  const tread = (width - 16) / LEADS.length;
  const cell = (tread - 6) / COLUMNS;
  const yOf = (step: number) => height * (0.66 - 0.07 * step);
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <ExampleTag x={10} y={30} anchor="start" size={13} />
      <Chip
        x={width - 10}
        y={26}
        anchor="end"
        text={`${counts.at(-1)} got the coin back`}
        hue={counts.at(-1)! > 0 ? "bad" : "gray"}
        look="solid"
        size={size}
      />
      {LEADS.map((lead, step) => (
        <At key={lead} x={8 + tread * (step + 0.5)} y={yOf(step)}>
          <rect
            x={-tread / 2}
            width={tread}
            height={0.81 * height - yOf(step)}
            rx={4}
            style={{ fill: lead > 0 ? tint("bad", 0.25) : SCENERY.sand, stroke: EDGE }}
          />
          <Text
            y={1.1 * size}
            text={String(counts[step]! - (counts[step + 1] ?? 0))}
            size={1.3 * size}
          />
          <Text
            y={2.7 * size}
            text={step === 0 ? "3+ behind" : leadOf(lead)}
            size={size}
            weight={500}
          />
          {lead > 0 && <Emblem name="coin" y={0.28 * height} size={0.6 * tread} />}
        </At>
      ))}
      {Array.from({ length: CROWD }, (_, i) => {
        const step = counts.findLastIndex((count) => i < count);
        const rank = i - (counts[step + 1] ?? 0);
        return (
          <At
            key={i}
            x={11 + tread * step + cell * ((rank % COLUMNS) + 0.5)}
            y={yOf(step) - cell * (Math.floor(rank / COLUMNS) + 0.6)}
          >
            <Head id="mallory" size={cell} mood={step === LEADS.length - 1 ? "happy" : "neutral"} />
          </At>
        );
      })}
      <Text x={width / 2} y={0.86 * height} text={`Blocks mined: ${BLOCKS[index]}`} size={size} />
      <Thumb
        dial={createDial("Blocks mined", [...BLOCKS.keys()], [index, setIndex], (i) =>
          String(BLOCKS[i]),
        )}
        at={(i) => [width * (0.1 + 0.1 * i), 0.94 * height]}
      />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `After 50 blocks, about ${countsAfter(50, facts).at(-1)} of 100 attackers have gotten ahead.`,
  Picture,
} satisfies Drawing<Race>;
