/** A game of hiring three translators whose majority vote gets every dish right. */
import { useState } from "react";
import type { Dish } from "../../../protocols/agents/menu.ts";
import { Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { At, Bubble, Chip, Emblem, ExampleTag, Mark, Panel } from "../kit/index.ts";
import {
  color,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Robot } from "./parts/Agent.tsx";
import { isOutvoted, TEAM_SIZE, TRANSLATORS, type Translator } from "./parts/teams.ts";

function Picture({ facts: dishes, width, height }: PictureProps<readonly Dish[]>) {
  const [team, setTeam] = useState<readonly Translator[]>([]);
  const isFull = team.length === TEAM_SIZE;
  const blunder = isFull ? dishes.find(({ emblem }) => isOutvoted(team, emblem)) : undefined;
  const isWon = isFull && !blunder;
  const isWide = width > 500;
  const [font, top, row] = isWide ? [19, 58, 52] : [13, 40, 40];
  const xOf = (dish: number) => width * (0.4 + 0.095 * dish);
  const foot = top + row * TRANSLATORS.length;
  const remark = blunder
    ? `“${blunder.wrong}”?! That mistake won 2 to 1.`
    : isWon
      ? "Perfect! Every mistake got outvoted."
      : `I’m hungry. Hire ${TEAM_SIZE - team.length}${team.length > 0 ? " more" : " agents"}!`;
  // A fourth hire replaces the first.
  const toggle = (one: Translator) =>
    setTeam(
      team.includes(one) ? team.filter((other) => other !== one) : [...team, one].slice(-TEAM_SIZE),
    );
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <ExampleTag x={8} y={top / 2} anchor="start" size={13} />
      {dishes.map(({ emblem }, i) => (
        <At key={emblem} x={xOf(i)}>
          <Emblem name={emblem} y={top / 2} size={0.7 * top} />
          <Mark
            y={foot + 0.38 * row}
            kind={!isFull ? "unknown" : isOutvoted(team, emblem) ? "cross" : "check"}
            size={0.66 * row}
          />
        </At>
      ))}
      {TRANSLATORS.map((one, k) => {
        const isHired = team.includes(one);
        return (
          <At key={one.name} y={top + row * (k + 0.5)}>
            <Pressable
              label={`${isHired ? "Dismiss" : "Hire"} ${one.name}`}
              onPress={() => toggle(one)}
            >
              <Panel
                x={6}
                y={2 - row / 2}
                width={width - 12}
                height={row - 4}
                hue={isHired ? "blue" : undefined}
              />
              <At x={8 + row / 2} y={1} scale={row / 100}>
                <Robot hue={one.hue} face={isHired ? "proud" : "idle"} />
              </At>
              <Text x={10 + row} anchor="start" text={one.name} size={font} />
              {dishes.map(({ emblem }, i) => (
                <At key={emblem} x={xOf(i)} opacity={isFull && !isHired ? 0.35 : 1}>
                  <Mark
                    kind={one.blindSpots.includes(emblem) ? "cross" : "check"}
                    size={(one.blindSpots.includes(emblem) ? 0.62 : 0.34) * row}
                  />
                </At>
              ))}
              <Chip
                x={0.9 * width}
                text={isHired ? "Hired" : "Hire"}
                hue="blue"
                look={isHired ? "solid" : "soft"}
                width={0.12 * width}
                size={font}
              />
            </Pressable>
          </At>
        );
      })}
      {blunder && (
        <rect
          x={xOf(dishes.indexOf(blunder)) - 0.045 * width}
          y={3}
          width={0.09 * width}
          height={foot + 0.76 * row - 3}
          rx={10}
          strokeWidth={3}
          style={{ fill: "none", stroke: color("bad") }}
        />
      )}
      <Text x={14} y={foot + 0.38 * row} anchor="start" text="Majority vote" size={font} />
      <Person
        look={4}
        x={0.08 * width}
        y={height - (isWide ? 46 : 30)}
        size={isWide ? 84 : 52}
        mood={blunder ? "sad" : isWon ? "happy" : "neutral"}
      />
      <g aria-live="polite">
        <Bubble
          x={0.15 * width}
          y={height - (isWide ? 46 : 30)}
          side="right"
          text={remark}
          hue={blunder ? "bad" : isWon ? "good" : undefined}
          max={0.75 * width}
          size={font + 1}
        />
      </g>
      <Cheer when={isWon} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `An example. ${TRANSLATORS.map(
      ({ name, blindSpots }) =>
        `${name} mistranslates: ${facts
          .filter(({ emblem }) => blindSpots.includes(emblem))
          .map(({ right }) => right)
          .join(", ")}.`,
    ).join(" ")}`,
  Picture,
} satisfies Drawing<readonly Dish[]>;
