/** A puzzle about synchronous consensus: a crash can split the first round, and a second round repairs it. */
import { useState } from "react";
import type { Cast } from "../../../protocols/consensus-impossibility/valence.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  Arrow,
  At,
  Chip,
  EDGE,
  ExampleTag,
  Explained,
  Mark,
  Person,
  SCENERY,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Backdrop } from "./parts/Backdrop.tsx";
import { EmptyBattery } from "./parts/Phone.tsx";
import { Bridge, Cabin, hueFor, nameOf, Token as Ballot } from "./parts/Places.tsx";
import { picksOf } from "./parts/puzzles.ts";

const SURVIVORS = ["Alice", "Bob"];

function Case({ fill }: { readonly fill: string }) {
  return (
    <rect
      x={-28}
      y={-48}
      width={56}
      height={96}
      rx={10}
      strokeWidth={4}
      style={{ fill, stroke: EDGE }}
    />
  );
}

function Picture({ facts: { ids }, width, height }: PictureProps<Cast>) {
  const [reached, setReached] = useState([true, true]);
  const [rounds, setRounds] = useState(1);
  const [scale, size] = width > 500 ? [1, 17] : [0.6, 13];
  const picks = picksOf(reached, rounds);
  const wasSplit = reached[0] !== reached[1];
  const isSplit = picks[0] !== picks[1];
  const isRepaired = wasSplit && !isSplit;
  const xOf = (side: number, share: number) => width * (0.5 + (2 * side - 1) * share);
  const [high, low] = [0.23 * height, 0.64 * height];
  const toggle = (side: number) => {
    setReached(reached.map((isReached, i) => (i === side ? !isReached : isReached)));
    setRounds(1);
  };
  return (
    <g>
      <Backdrop width={width} height={height} horizon={0.3 * height} />
      <Chip x={width / 2} y={22} text="Rule: pick Bridge if it’s on your list" size={size} />
      <At x={width / 2} y={high} scale={0.85 * scale}>
        <Person id={ids[2]!} x={-36} size={96} mood="asleep" />
        <At x={42}>
          <Case fill={SCENERY.metal} />
          <EmptyBattery y={0} />
        </At>
      </At>
      <Chip x={width / 2} y={high + 41 * scale + 14} text={ids[2]!} />
      {picks.map((pick, side) => {
        const way = 2 * side - 1;
        return (
          <g key={side}>
            <At x={xOf(side, 0.39)} y={0.3 * height} scale={0.9 * scale}>
              {side === 0 ? <Cabin /> : <Bridge />}
            </At>
            <Arrow
              from={[xOf(side, 0.11), high + 16 * scale]}
              to={[xOf(side, 0.28), low - 56 * scale]}
              hue={reached[side] ? hueFor(0) : "gray"}
              isDashed={!reached[side]}
              width={4}
            />
            <At x={xOf(side, 0.19)} y={0.38 * height}>
              <Button
                label={`${reached[side] ? "Stop" : "Send"} the text to ${SURVIVORS[side]}`}
                onPress={() => toggle(side)}
                width={20 + 34 * scale}
                height={20 + 34 * scale}
              >
                {reached[side] ? (
                  <Ballot value={0} size={40 * scale} />
                ) : (
                  <Explained as="Unsent: the phone died before this text left">
                    <Mark kind="cross" size={34 * scale} />
                  </Explained>
                )}
              </Button>
            </At>
            <At x={xOf(side, 0.345)} y={low}>
              <At scale={scale}>
                <Person
                  id={ids[side]!}
                  x={36 * way}
                  size={96}
                  mood={isSplit ? "worried" : "happy"}
                />
                <At x={-42 * way}>
                  <Case fill={SURFACE} />
                  <Explained as="List: the inputs that this hiker has seen">
                    <Ballot y={-21} value={1} size={36} />
                    <Ballot y={21} value={pick === 0 ? 0 : undefined} size={36} />
                  </Explained>
                </At>
              </At>
              <Chip
                x={-14 * way}
                y={48 * scale + 20}
                text={`${ids[side]} picks ${nameOf(pick)}`}
                hue={hueFor(pick)}
                look="solid"
                size={size}
              />
            </At>
            {isRepaired && reached[side] && (
              <>
                <Arrow
                  from={[xOf(side, 0.21), low]}
                  to={[xOf(1 - side, 0.21), low]}
                  hue={hueFor(0)}
                  width={4}
                />
                <Ballot x={width / 2} y={low} value={0} size={40 * scale} />
              </>
            )}
          </g>
        );
      })}
      {isSplit && (
        <At x={width / 2} y={low}>
          <Button label="Add round 2" onPress={() => setRounds(2)} width={8 * size} height={40}>
            <Text text="Add round 2" size={size} />
          </Button>
        </At>
      )}
      <Chip
        x={width / 2}
        y={0.875 * height}
        text={
          isRepaired
            ? "Round 2: they share lists and agree!"
            : isSplit
              ? "Round 1: one crash splits them up!"
              : reached[0]
                ? "Round 1: both get her text and agree."
                : "Round 1: neither gets it, so they agree."
        }
        hue={isRepaired ? "good" : isSplit ? "bad" : "gray"}
        size={size}
      />
      <ExampleTag x={62} y={height - 15} size={13} />
      <Cheer when={isRepaired} />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Carol’s phone dies while she’s texting Bridge to Alice and Bob. Each of them picks Bridge if it’s on their list.",
  Picture,
} satisfies Drawing<Cast>;
