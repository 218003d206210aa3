/** A vertical line that the learner drags along the diagram, to compare the real balances with the photos. */
import { useState } from "react";
import type { Town } from "../../../../protocols/global-snapshot/town.ts";
import {
  At,
  Chip,
  color,
  Explained,
  SCENERY,
  Scenery,
  Text,
  tint,
  type PictureProps,
} from "../../kit/index.ts";
import { Thumb } from "../../kit/Thumb.tsx";
import { createDial } from "../../kit/use-dial.ts";
import { balanceBefore } from "./balance-before.ts";
import { Photo } from "./Bank.tsx";
import { Diagram, scaleOf } from "./Ledger.tsx";
import { matchingSpans } from "./matching-spans.ts";

/** The time between two places of the line, in simulated µs. */
const STEP = 50_000;

export function Instant({ facts, width, height, time }: PictureProps<Town>) {
  const { diagram, banks, audit } = facts;
  const [{ index, farthest }, setLine] = useState({ index: 0, farthest: 0 });
  const setIndex = (next: number) =>
    setLine((line) => ({ index: next, farthest: Math.max(line.farthest, next) }));
  const [zoom, band] = width < 500 ? [1, 104] : [1.4, 136];
  const size = { width: width / zoom, height: (height - band) / zoom };
  const { xOf, yOf } = scaleOf(diagram, size.width, size.height);
  const momentOf = (i: number) => diagram.from + (i + 2.5) * STEP;
  const balances = banks.map(({ id }) => balanceBefore(facts, id, momentOf(index)));
  const matching = banks.filter(({ photo }, i) => photo?.balance === balances[i]);
  const verdict =
    matching.length === 0 ? "Neither photo matches" : `Only ${matching[0]!.id} matches`;
  const [x, top, bottom] = [xOf(momentOf(index)), yOf(banks[0]!.id), yOf(banks[1]!.id)];
  // The line would pass through the payments' labels and coins.
  const messages = diagram.messages.map(({ crosses: _, ...rest }) => ({ ...rest, label: "" }));
  const isDone = audit.total !== null;
  // The orange recording would compete with the green trail that the line leaves.
  const plainBanks = banks.map((bank) => ({ ...bank, inlets: [] }));
  const trail = banks.flatMap(({ id }) =>
    matchingSpans(facts, id, momentOf(farthest)).map(
      ([start, end]) => `M${xOf(start)} ${yOf(id)} H${xOf(end)}`,
    ),
  );
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <At scale={zoom}>
        <Diagram
          facts={{ ...facts, banks: plainBanks, diagram: { ...diagram, messages } }}
          {...size}
          time={time}
          only={null}
          hasMarkers={false}
        >
          {isDone && (
            <Explained as="Match: the bank’s balance is the same as in its photo">
              <path
                d={trail.join(" ")}
                strokeWidth={12}
                strokeLinecap="butt"
                style={{ stroke: tint("good", 0.6) }}
              />
            </Explained>
          )}
        </Diagram>
        {isDone && (
          <>
            <path d={`M${x} ${top} V${bottom}`} strokeWidth={4} style={{ stroke: color("blue") }} />
            <Thumb
              dial={createDial(
                "The instant",
                Array.from({ length: 19 }, (_, i) => i),
                [index, setIndex],
                (i) => `${(momentOf(i) / 1e6).toFixed(2)} s`,
              )}
              at={(i) => [xOf(momentOf(i)), (top + bottom) / 2]}
            />
          </>
        )}
      </At>
      {banks.map((bank, i) => (
        <At key={bank.id} x={width * (0.12 + 0.76 * i)} y={height - 0.58 * band}>
          <Photo photo={bank.photo} scale={0.8 * zoom} isHidden={false} />
          <Text y={0.44 * band} text={bank.id} size={13 * zoom} />
        </At>
      ))}
      {isDone && (
        <At x={width / 2} y={height - band / 2}>
          <g aria-live="polite">
            <Chip
              y={-16 * zoom}
              text={`At the line: ${balances.join(" and ")}`}
              hue="blue"
              look="solid"
              size={16 * zoom}
            />
            <Text
              y={16 * zoom}
              text={matching.length === banks.length ? "Both photos match" : verdict}
              size={15 * zoom}
            />
          </g>
        </At>
      )}
    </>
  );
}
