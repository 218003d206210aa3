/** A puzzle in which the learner gives fig to acceptors, and Bob looks for a majority that doesn't have it. */
import { useState } from "react";
import { Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  Arrow,
  At,
  Bubble,
  color,
  ExampleTag,
  hueOf,
  Machine,
  Panel,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Fruit } from "./parts/Fruit.tsx";
import { ACCEPTORS, MAJORITIES, majoritiesWithout } from "./parts/majorities.ts";

/** Bob's remark for each number of acceptors with fig. */
const REMARKS = [
  "No fig anywhere.\nKiwi it is!",
  "I’ll just ask\nthese three. Kiwi!",
  "Ha! One majority\nleft. Still kiwi!",
  "Fig in every one!\nFine, I adopt it.",
];

/** The heights of the acceptors, of Bob, and of the list's heading; the sizes of Bob and of the text. */
const WIDE = { row: 88, bob: 252, list: 334, person: 104, size: 19 };
const NARROW = { row: 68, bob: 176, list: 230, person: 68, size: 13 };

function Picture({ width, height }: PictureProps<null>) {
  const [holders, setHolders] = useState<readonly string[]>([]);
  const isWide = width > 500;
  const { row, bob, list, person, size } = isWide ? WIDE : NARROW;
  const pitch = (width - 16) / ACCEPTORS.length;
  const xOf = (id: string) => 8 + (ACCEPTORS.indexOf(id) + 0.5) * pitch;
  const open = majoritiesWithout(holders);
  const isCaught = open.length === 0;
  const countIn = (group: readonly string[]) => group.filter((id) => holders.includes(id)).length;
  const asked = MAJORITIES.toSorted((a, b) => countIn(a) - countIn(b))[0]!;
  const isSolved = isCaught && countIn(asked) === 1;
  const [box, tall] = isWide ? [108, 92] : [58, 66];
  const card = (height - list - size - 2) / 2;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <ExampleTag x={8} y={16} anchor="start" size={13} />
      <Text
        x={width - 12}
        y={isWide ? 19 : 16}
        anchor="end"
        text={
          isSolved
            ? "Three of five: fig is chosen!"
            : isCaught
              ? "That works, but you can use fewer"
              : "Fig isn’t chosen yet"
        }
        hue={isSolved ? "good" : undefined}
        size={size}
      />
      {asked.map((id) => (
        <Arrow
          key={id}
          from={[xOf(id), row + tall / 2 + 8]}
          to={[width / 2 + 0.14 * (xOf(id) - width / 2), bob - person / 2 - 6]}
          hue={holders.includes(id) ? hueOf("fig") : "gray"}
          width={holders.includes(id) ? 5 : 2.5}
        />
      ))}
      {ACCEPTORS.map((id) => {
        const hasFig = holders.includes(id);
        return (
          <At key={id} x={xOf(id)} y={row}>
            <Pressable
              label={hasFig ? `Take fig from ${id}` : `Give fig to ${id}`}
              onPress={() =>
                setHolders(hasFig ? holders.filter((one) => one !== id) : [...holders, id])
              }
            >
              <Panel
                x={-box / 2 - 4}
                y={-tall / 2 - 4}
                width={box + 8}
                height={tall + 8}
                hue="blue"
              />
              <Machine id={id} width={box} height={tall} hue={hasFig ? hueOf("fig") : undefined}>
                {hasFig ? (
                  <Fruit value="fig" size={tall - 34} />
                ) : (
                  <Text text="+ fig" hue="blue" size={size} />
                )}
              </Machine>
            </Pressable>
          </At>
        );
      })}
      <At x={width / 2} y={bob}>
        <Person id="Bob" size={person} mood={isCaught ? "worried" : "happy"} />
        <Fruit
          value={isCaught ? "fig" : "kiwi"}
          x={-0.62 * person}
          y={0.2 * person}
          size={0.55 * person}
        />
        <Bubble
          x={0.5 * person}
          y={0.1 * person}
          side="right"
          text={REMARKS[Math.min(holders.length, REMARKS.length - 1)]!}
          hue={hueOf(isCaught ? "fig" : "kiwi")}
          size={size}
        />
      </At>
      <Text
        x={width / 2}
        y={list}
        text={`Majorities that miss fig: ${open.length} of ${MAJORITIES.length}`}
        size={size}
      />
      {MAJORITIES.map((group, i) => {
        const fruit = open.includes(group) ? "kiwi" : "fig";
        const [wide, high] = [pitch - 6, card - 6];
        return (
          <At
            key={group.join("")}
            x={xOf(ACCEPTORS[i % ACCEPTORS.length]!)}
            y={list + size - 2 + (Math.floor(i / ACCEPTORS.length) + 0.5) * card}
          >
            <Panel x={-wide / 2} y={-high / 2} width={wide} height={high} hue={hueOf(fruit)} />
            {group === asked && (
              <rect
                x={-wide / 2}
                y={-high / 2}
                width={wide}
                height={high}
                rx={10}
                strokeWidth={4.5}
                style={{ fill: "none", stroke: color(hueOf(fruit)) }}
              />
            )}
            <Text x={-0.16 * wide} text={group.join(isWide ? " " : "")} size={size} />
            <Fruit value={fruit} x={0.29 * wide} size={isWide ? 30 : 20} />
          </At>
        );
      })}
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
    "In this example, you give fig to some of five acceptors. Bob tries all ten groups of three, looking for one in which no acceptor has fig.",
  Picture,
} satisfies Drawing<null>;
