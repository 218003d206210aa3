/** A what-if: three generals act out an algorithm for six, with two puppets each. One traitor then counts as two. */
import { useState } from "react";
import type { Puppets } from "../../../protocols/byzantine-generals/siege.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  At,
  Chip,
  color,
  Crown,
  EDGE,
  ExampleTag,
  Explained,
  Mark,
  SCENERY,
  Scenery,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Officer } from "./parts/Props.tsx";
import { worstCaseOf } from "./parts/strings.ts";

/** Each puppet's general, once they're shared evenly and when the puzzle starts. */
const EVEN = [0, 0, 1, 1, 2, 2];
const UNEVEN = [0, 0, 0, 0, 1, 1];
const STRINGS = ["purple", "orange", "blue"] as const;
const CONCLUSION = "If 6 can beat 2 traitors, then 3 can beat 1.";

function Picture({ facts, width, height }: PictureProps<Puppets>) {
  const { ids, hasTraitor } = facts;
  const [dealt, setDealt] = useState(UNEVEN);
  const owners = hasTraitor ? EVEN : dealt;
  const worst = worstCaseOf(owners);
  const traitor = hasTraitor || !worst.isTolerated ? worst.traitor : null;
  const pass = (k: number) =>
    setDealt(dealt.map((owner, i) => (i === k ? (owner + 1) % 3 : owner)));
  const xOf = (general: number) => width * (0.22 + 0.28 * general);
  const [person, font] = width > 500 ? [80, 18] : [46, 13];
  const [roof, floor] = [0.31 * height, 0.82 * height];
  const [bar, puppet] = [roof + 0.1 * height, floor - person / 2];
  const outline = { stroke: EDGE, strokeWidth: 1.6 };
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Scenery
        x={12}
        y={floor}
        width={width - 24}
        height={height - floor - 3}
        rx={4}
        fill={SCENERY.wood}
      />
      <g {...outline}>
        <rect
          x={12}
          y={roof}
          width={width - 24}
          height={floor - roof}
          style={{ fill: SCENERY.paper }}
        />
        {[-1, 1].map((side) => (
          <path
            key={side}
            d={`M${width / 2 + side * (width / 2 - 12)} ${roof} h${-side * 0.09 * width} Q${width / 2 + side * 0.43 * width} ${0.55 * height} ${width / 2 + side * (width / 2 - 20)} ${floor} h${side * 8} Z`}
            style={{ fill: SCENERY.velvet }}
          />
        ))}
        <rect
          x={12}
          y={roof - 6}
          width={width - 24}
          height={20}
          rx={4}
          style={{ fill: SCENERY.wood }}
        />
      </g>
      {ids.slice(0, 3).map((id, i) => {
        const hasHorns = i === traitor;
        return (
          <At key={id} x={xOf(i)}>
            <Officer
              {...{ id, hasHorns }}
              y={roof - 6 - 0.58 * person}
              size={1.2 * person}
              mood="happy"
            />
            {i === 0 && <Crown y={roof - 6 - 1.25 * person} size={0.42 * person} />}
            <path
              d={`M0 ${roof + 14} V${bar} M${-0.8 * person} ${bar} H${0.8 * person}`}
              strokeWidth={5}
              style={{ stroke: color(STRINGS[i]!) }}
            />
            <Chip y={roof + 4} text={id} hue={hasHorns ? "bad" : "gray"} size={13} />
          </At>
        );
      })}
      {owners.map((owner, k) => {
        const hasHorns = owner === traitor;
        const offset = ((k % 2) - 0.5) * 1.05 * person;
        const x = xOf(k >> 1) + offset;
        const hook =
          xOf(owner) + (owner === k >> 1 ? offset : Math.sign(x - xOf(owner)) * 0.7 * person);
        const figure = (
          <>
            <Officer
              id={ids[(k >> 1) + 3 * (k % 2)] ?? ids[k >> 1] ?? ""}
              hasHorns={hasHorns}
              size={0.85 * person}
              mood={worst.isTolerated && !hasHorns ? "happy" : "neutral"}
            />
            {k === 0 && <Crown y={-0.48 * person} size={0.32 * person} />}
          </>
        );
        return (
          <g key={k}>
            <path
              d={`M${x - 0.3 * person} ${puppet + 0.3 * person} V${puppet - 0.6 * person} L${hook} ${bar} L${x + 0.3 * person} ${puppet - 0.6 * person} V${puppet + 0.3 * person}`}
              strokeWidth={2}
              style={{ fill: "none", stroke: color(STRINGS[owner]!) }}
            />
            <At x={x} y={puppet}>
              {/* Only the real commander knows the order, so she keeps the crowned puppet. */}
              {hasTraitor || k === 0 ? (
                figure
              ) : (
                <Button
                  label={`Pass puppet ${k + 1}`}
                  onPress={() => pass(k)}
                  width={person}
                  height={person}
                >
                  {figure}
                </Button>
              )}
              {hasTraitor && !hasHorns && (
                <Explained as="Check mark: this loyal puppet agrees with the other loyal ones">
                  <Mark kind="check" x={0.3 * person} y={0.3 * person} size={0.32 * person} />
                </Explained>
              )}
            </At>
          </g>
        );
      })}
      <Chip
        x={width / 2}
        y={floor + 0.045 * height + 1}
        text={
          hasTraitor
            ? CONCLUSION
            : worst.isTolerated
              ? "Any traitor controls only 2 puppets!"
              : `One traitor could control ${worst.spoiled} puppets.`
        }
        hue={traitor === null ? "good" : "bad"}
        size={font}
      />
      <ExampleTag x={66} y={height - 17} size={13} />
      {!hasTraitor && <Cheer when={worst.isTolerated} />}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.hasTraitor ? CONCLUSION : "Three generals share the strings of six puppets.",
  Picture,
} satisfies Drawing<Puppets>;
