/** The precedence graph, whose vertices are the two doctors. */
import type { Ward } from "../../../../protocols/isolation/ward.ts";
import { Arrow, At, Chip, Text, useEnvironment, type PictureProps } from "../../kit/index.ts";
import { NextStep } from "./NextStep.tsx";
import { HUES } from "./Schedule.tsx";

type GraphProps = PictureProps<Ward> & {
  readonly layout: {
    readonly size: number;
    readonly doctor: readonly [number, number];
    readonly floor: number;
  };
};

export function Graph({ layout, ...props }: GraphProps) {
  const { facts, width } = props;
  const { size, doctor, floor } = layout;
  const { isForChild } = useEnvironment();
  const isCycle = facts.precede!.length === facts.doctors.length;
  const aborted = facts.doctors.find(({ conflict }) => conflict === "cycle");
  const cycle = aborted ? `a cycle, so ${aborted.id} aborts` : "a cycle";
  // The first arrow gets no verdict until a doctor commits, because a second arrow might follow.
  const isUndecided =
    facts.precede!.length === 1 && facts.doctors.every(({ outcome }) => outcome === "running");
  const font = width < 500 ? 13 : 18;
  const [y, bend] = [0.47 * floor, 0.18 * floor];
  const ends = [doctor[0] + 0.7 * size, width - doctor[0] - 0.7 * size];
  return (
    <>
      {facts.doctors.map(({ id }, side) => {
        const lift = side === 0 ? -1 : 1;
        const { id: other, write } = facts.doctors[1 - side]!;
        if (!facts.precede!.includes(id)) return null;
        return (
          <g key={id}>
            <Arrow
              from={[ends[side]!, y + 14 * lift]}
              to={[ends[1 - side]!, y + 14 * lift]}
              bend={bend}
              hue={HUES[side]}
              width={font / 3}
            />
            {!isForChild && (
              <Text
                x={width / 2}
                y={y + lift * (bend + 14 + 1.45 * font)}
                text={
                  write
                    ? `${id} missed the write to ${other}’s row`
                    : `${other} read what ${id} wrote`
                }
                size={Math.max(13, font - 2)}
                hue={HUES[side]}
              />
            )}
            <Chip
              x={width / 2}
              y={y + lift * (bend + 14)}
              text={
                isForChild
                  ? write
                    ? `${id} needs ${other} to stay`
                    : `${id} went first`
                  : `${id} before ${other}`
              }
              hue={HUES[side]}
              look="solid"
              size={font}
            />
          </g>
        );
      })}
      {props.messages
        .filter(({ to, fate }) => to === "db" && fate === "flying")
        .map((message) => {
          const x = width < 500 ? 35 : doctor[0];
          const isLeft = message.from === facts.doctors[0]!.id;
          return (
            <At key={message.from} x={isLeft ? x : width - x} y={0.8 * floor}>
              <NextStep message={message} isSmall={width < 500} />
            </At>
          );
        })}
      {!isUndecided && (
        <Chip
          x={width / 2}
          y={y}
          text={isCycle ? cycle : "no cycle"}
          hue={isCycle ? "bad" : "good"}
          look="solid"
          size={1.2 * font}
        />
      )}
    </>
  );
}
