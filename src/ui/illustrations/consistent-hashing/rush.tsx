/** A game about a hot key. The learner spends three upgrades on virtual nodes and on copies of the pizza. */
import { useState } from "react";
import type { Rush } from "../../../protocols/consistent-hashing/rush.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  ExampleTag,
  hueOf,
  Person,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Food } from "./parts/Food.tsx";
import { BUDGET, LIMIT, ordersAfter, type Upgrade } from "./parts/orders.ts";
import { Portrait } from "./parts/Portrait.tsx";
import { Wall } from "./parts/Props.tsx";

const WIDE = { font: 20, cell: 35, floor: 286, head: 38, button: 48 } as const;
const NARROW = { font: 13, cell: 21, floor: 204, head: 24, button: 42 } as const;
const PER_ROW = 4;

function remarkOn(upgrades: readonly Upgrade[], game: ReturnType<typeof ordersAfter>): string {
  if (game.isSolved) return "Pizza for everyone!";
  if (upgrades.length === 0) return "Where’s my pizza?";
  if (game.copies === 1) return "New arcs, but one pizza chef!";
  if (game.copies === 2) return "Two pizza chefs can’t keep up!";
  return "s3’s long arc was busy already!";
}

function Picture({ facts, width, height }: PictureProps<Rush>) {
  const [upgrades, setUpgrades] = useState<readonly Upgrade[]>([]);
  const { font, cell, floor, head, button } = width > 500 ? WIDE : NARROW;
  const game = ordersAfter(facts, upgrades);
  const { virtual, copies, orders, loads, isSolved } = game;
  const left = BUDGET - upgrades.length;
  const xOf = (server: number) => width * (0.14 + 0.24 * server);
  const depth = (cell * LIMIT) / PER_ROW;
  const more = facts.rings.find((ring) => ring.virtual > virtual)?.virtual;
  const tally = `${virtual} hat${virtual > 1 ? "s" : ""} each, ${copies} ${copies > 1 ? "copies" : "copy"}`;
  const offers = [
    { label: "Add virtual nodes", note: `${virtual} → ${more} per server`, upgrade: "hats" },
    { label: "Copy the pizza", note: `${copies} → ${copies + 1} copies`, upgrade: "copy" },
  ] as const;
  const buttons =
    left > 0
      ? offers.map(({ upgrade, ...offer }) => ({ ...offer, next: [...upgrades, upgrade] }))
      : [{ label: "Start over", note: `now ${tally}`, next: [] }];
  return (
    <>
      <Wall width={width} height={height} />
      <ExampleTag x={6} y={17} anchor="start" size={13} />
      <Person
        id="c1"
        x={width - 1.9 * font}
        y={2 * font}
        size={3.2 * font}
        mood={isSolved ? "happy" : left > 0 ? "worried" : "sad"}
      />
      <g aria-live="polite">
        <Bubble
          x={width - 3.4 * font}
          y={width > 500 ? 32 : 44}
          side="left"
          text={remarkOn(upgrades, game)}
          size={font}
        />
      </g>
      {loads.map((load, server) => (
        <At key={server} x={xOf(server)} y={floor}>
          <rect
            x={-2 * cell - 2}
            y={-depth}
            width={4 * cell + 4}
            height={depth + 2}
            rx={8}
            strokeWidth={2}
            style={{ fill: tint(hueOf(server + 1), 0.2), stroke: color(hueOf(server + 1)) }}
          />
          <At y={1.2 * head}>
            <Portrait server={server + 1} size={head} mood={load > LIMIT ? "worried" : "happy"} />
            <Chip
              y={head / 2 + 11}
              text={`s${server + 1}: ${load} of ${LIMIT}`}
              hue={load > LIMIT ? "bad" : hueOf(server + 1)}
              look="solid"
              size={Math.max(13, font - 4)}
            />
          </At>
        </At>
      ))}
      {orders.map(({ id, emblem, server, place }) => (
        <At
          key={id}
          x={xOf(server) + cell * ((place % PER_ROW) - 1.5)}
          y={floor - cell * (Math.floor(place / PER_ROW) + 0.5)}
        >
          <circle
            r={0.46 * cell}
            strokeWidth={2}
            style={
              place < LIMIT ? { fill: SURFACE } : { fill: tint("bad", 0.25), stroke: color("bad") }
            }
          />
          <Food name={emblem} size={0.72 * cell} />
        </At>
      ))}
      <At y={height - button / 2 - 10}>
        <Text x={0.11 * width} text={`Upgrades\nleft: ${left}`} size={Math.max(13, font - 2)} />
        {buttons.map(({ label, note, next }, i) => (
          <At key={label} x={width * (0.6 + 0.38 * (i - (buttons.length - 1) / 2))}>
            <Button
              label={label}
              width={(left > 0 ? 0.36 : 0.56) * width}
              height={button}
              onPress={() => setUpgrades(next)}
            >
              <Text y={-0.2 * button} text={label} size={Math.max(13, font - 2)} hue="blue" />
              <Text y={0.23 * button} text={note} size={13} weight={500} />
            </Button>
          </At>
        ))}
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
    "An example. There are 20 orders for pizza and one for each other recipe. At first, s4 gets 22 orders and s3 gets 9.",
  Picture,
} satisfies Drawing<Rush>;
