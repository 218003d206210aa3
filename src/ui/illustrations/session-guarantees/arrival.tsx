/** A visitor's last two reads, and the hall on the day that they lead to. It's low enough to show for two runs. */
import type { Street } from "../../../protocols/session-guarantees/illustrations.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  hueOf,
  Panel,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { daysOf, Hall } from "./parts/Hall.tsx";
import { Partygoer } from "./parts/Partygoer.tsx";
import { GROUND, Page } from "./parts/Props.tsx";

/** `pages` are the places of the two reads, and `page` and `hall` are scales. */
const WIDE = { panel: 250, pages: [70, 196], page: 1.5, x: 450, hall: 1, person: 64, size: 16 };
const NARROW = { panel: 146, pages: [39, 119], page: 1, x: 258, hall: 0.66, person: 46, size: 13 };

function Picture({ facts, width, height }: PictureProps<Street>) {
  const { today, booked } = daysOf(facts);
  const isWide = width > 500;
  const { panel, pages, page, x, hall, person, size } = isWide ? WIDE : NARROW;
  const ground = height - (isWide ? 22 : 52);
  const reads = facts.trail.filter(({ f }) => f === "read").slice(-2);
  // The visitor doesn't pick a day until the second read returns.
  const hasAnswer = reads.length === 2;
  const isOpen = hasAnswer && today === booked;
  const remark = isOpen
    ? ({ text: `It’s ${today}.\nParty time!`, hue: "good" } as const)
    : ({ text: `It’s ${today}. Where\nis everybody?`, hue: "bad" } as const);
  const visitor = facts.visit?.client;
  const row = height / 2 - 2;
  return (
    <>
      <Scenery
        width={width}
        height={height}
        rx={12}
        fill={isOpen || !hasAnswer ? SCENERY.sky : SCENERY.night}
      />
      <rect
        y={ground - 10}
        width={width}
        height={height - ground + 10}
        rx={12}
        style={{ fill: GROUND }}
      />
      <Panel x={6} y={10} width={panel} height={height - 20} />
      {visitor && <Text x={6 + panel / 2} y={30} text={`What ${visitor} saw`} size={size} />}
      <Arrow from={[pages[0]!, row]} to={[pages[1]!, row]} gap={27 * page} hue="gray" />
      {pages.map((at, i) => {
        const read = reads[i];
        return (
          <At key={at} x={at} y={row}>
            <At scale={page}>
              <Page value={read?.value ?? "?"} />
            </At>
            {read?.server && (
              <Text
                y={23 * page + (isWide ? 18 : 24)}
                text={`from${isWide ? " " : "\n"}${read.server}`}
                hue={read.isBadRead ? "bad" : "ink"}
                size={size}
              />
            )}
          </At>
        );
      })}
      <At x={x} y={ground} scale={hall}>
        <Hall isOpen={isOpen} />
      </At>
      <Chip
        x={x}
        y={ground - 134 * hall}
        text={`Booked for ${booked}`}
        hue={hueOf(booked)}
        look="solid"
        size={size}
      />
      {visitor && (
        <At x={isWide ? x + 70 : x - 72} y={height - 0.6 * person}>
          <Partygoer
            id={visitor}
            size={person}
            mood={isOpen ? "happy" : hasAnswer ? "sad" : "neutral"}
          />
          <Bubble
            x={0.42 * person}
            side="right"
            {...(hasAnswer ? remark : { text: "Let me\ncheck again…" })}
            size={size}
          />
        </At>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe({ facts }) {
    const { today, booked } = daysOf(facts);
    return `The hall is booked for ${booked}, and ${facts.visit?.client ?? "no one"} last read ${today}.`;
  },
  Picture,
} satisfies Drawing<Street>;
