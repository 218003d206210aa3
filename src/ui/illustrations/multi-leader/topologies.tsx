/** A game in three rounds, one for each topology. The learner crashes a leader to keep West’s write from the others, and then repairs the damage. */
import { useState } from "react";
import {
  Arrow,
  At,
  Chip,
  color,
  Emblem,
  ExampleTag,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Button, Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { EMBLEMS } from "./parts/Card.tsx";
import { Island } from "./parts/Island.tsx";
import { blocksAll, canBlock, HUES, LEADERS, relay, repaired, TOPOLOGIES } from "./parts/relay.ts";

/** Each leader's place, as fractions of the picture's size. A star has its hub in the middle. */
const DIAMOND: readonly Point[] = [
  [0.14, 0.5],
  [0.5, 0.28],
  [0.82, 0.5],
  [0.5, 0.7],
];
const STAR: readonly Point[] = [DIAMOND[0]!, [0.82, 0.28], [0.5, 0.58], [0.82, 0.72]];

/** A move is the leader to crash, or a claim that no crash works. */
type Move = number | "impossible" | null;

function verdictOf(move: NonNullable<Move>, isWon: boolean, stranded: readonly number[]): string {
  if (move === "impossible")
    return isWon
      ? "Right! The price is more links, and\nwrites can overtake each other."
      : "It can! Who relays West’s write?";
  if (isWon) return `Blocked! ${LEADERS[move]} is a single point of failure.`;
  const lucky = LEADERS.filter((_, i) => i > 0 && i !== move && !stranded.includes(i));
  return `Oslo still reaches ${lucky.join(" and ")}.`;
}

function Picture({ width, height }: PictureProps<object>) {
  const [round, setRound] = useState(0);
  const [move, setMove] = useState<Move>(null);
  const [isRepaired, setIsRepaired] = useState(false);
  const original = TOPOLOGIES[round]!;
  const crashed = typeof move === "number" ? move : null;
  const topology = isRepaired && crashed !== null ? repaired(original, crashed) : original;
  const { used, stranded } = relay(topology, crashed);
  const isWon =
    move === "impossible" ? !canBlock(original) : move !== null && blocksAll(original, move);
  const isSolved = isWon && round === TOPOLOGIES.length - 1;
  const [scale, size] = width > 500 ? [1.5, 18] : [1, 13];
  const places = topology.name === "Star" ? STAR : DIAMOND;
  const placeOf = (i: number): Point => [places[i]![0] * width, places[i]![1] * height];
  const action = isRepaired ? "Next round" : isWon ? "Repair it" : "Can’t be done";
  function advance(): void {
    if (isRepaired) {
      setRound(round + 1);
      setMove(null);
    } else if (!isWon) setMove("impossible");
    setIsRepaired(isWon && !isRepaired);
  }
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.water} />
      <Text
        x={14}
        y={1.25 * size}
        anchor="start"
        text={`${topology.name} (round ${round + 1} of 3)`}
        size={1.3 * size}
        weight={800}
      />
      <Text x={14} y={2.7 * size} anchor="start" text={topology.definition} size={size} />
      <ExampleTag x={width - 8} y={17} anchor="end" size={13} />
      {topology.links.map((link) => {
        const [from, to] = link;
        const isTwoWay = topology.links.some(([a, b]) => a === to && b === from);
        const isUsed = used.includes(link);
        if (used.some(([a, b]) => a === to && b === from)) return null;
        return isTwoWay && !isUsed ? (
          from < to && (
            <polyline
              key={link.join()}
              points={link.map(placeOf).join(" ")}
              strokeWidth={2}
              style={{ stroke: color("gray") }}
            />
          )
        ) : (
          <Arrow
            key={link.join()}
            from={placeOf(from)}
            to={placeOf(to)}
            gap={46 * scale}
            width={isUsed ? 4 * scale : 2}
            hue={isUsed ? "green" : "gray"}
          />
        );
      })}
      {LEADERS.map((name, i) => {
        const [isDown, isStranded] = [i === crashed, stranded.includes(i)];
        const island = (
          <>
            <Island name={name} hue={isDown ? "gray" : HUES[i]!} />
            {isDown || isStranded ? (
              <Text y={9} size={isDown ? 15 : 26} text={isDown ? "down" : "?"} hue="bad" />
            ) : (
              <Emblem name={EMBLEMS["Oslo"]!} y={9} size={30} />
            )}
          </>
        );
        return (
          <At key={name} x={placeOf(i)[0]} y={placeOf(i)[1]} scale={scale}>
            {i === 0 || isWon ? (
              island
            ) : (
              <Pressable label={`Crash ${name}`} onPress={() => setMove(i)}>
                {island}
                {!isDown && <Chip y={38} text="Crash" hue="blue" look="solid" size={13} />}
              </Pressable>
            )}
            {isDown && <Emblem name="fire" x={40} y={-18} size={36} />}
          </At>
        );
      })}
      {!isSolved && (
        <At x={12 + 4.2 * size} y={0.78 * height}>
          <Button label={action} onPress={advance} width={8.4 * size} height={2.6 * size}>
            <Text text={action} size={size} hue="blue" />
          </Button>
        </At>
      )}
      <g aria-live="polite">
        {move !== null && (
          <Chip
            x={width / 2}
            y={height - (isSolved ? 1.7 : 1.2) * size}
            text={isRepaired ? `Fixed! ${topology.repair?.text}` : verdictOf(move, isWon, stranded)}
            hue={isWon ? "good" : "warning"}
            look="solid"
            size={size}
          />
        )}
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
    "West sends Oslo to three other leaders. In the ring, it goes to South, then East, then North. In the star, East is the hub. In all-to-all, every pair has a link.",
  Picture,
} satisfies Drawing<object>;
