/** The club around the mountain, with either its links or its needless helicopters. */
import type { Club } from "../../../protocols/failure-detection/club.ts";
import {
  along,
  At,
  Chip,
  color,
  Explained,
  FAINT,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Climber, dollars, Heart, Helicopter, Peak } from "./parts/Scenery.tsx";

const [MAX_HELICOPTERS, PER_ROW] = [15, 5];

const totalOf = ({ climbers }: Club): number => climbers.reduce((sum, { bill }) => sum + bill, 0);

function Picture({ facts, width, height, messages }: PictureProps<Club>) {
  const { climbers, showsBills } = facts;
  const isNarrow = width < 500;
  const size = isNarrow ? 36 : 58;
  const placeOf = (i: number): Point => {
    const angle = (2 * Math.PI * i) / climbers.length;
    return [
      width / 2 + (width / 2 - size) * Math.cos(angle),
      height / 2 - 8 + (height / 2 - size + (isNarrow ? 0 : 10)) * Math.sin(angle),
    ];
  };
  const flights = showsBills ? climbers.reduce((sum, { alarms }) => sum + alarms, 0) : 0;
  const first = climbers[0]!.id;
  const links = climbers.length * (climbers.length - 1);
  return (
    <>
      <Peak width={width} height={height} isPale />
      {!showsBills &&
        climbers.flatMap((_, i) =>
          climbers
            .slice(0, i)
            .map((__, k) => (
              <path
                key={`${i} ${k}`}
                d={`M${placeOf(i).join(" ")} L${placeOf(k).join(" ")}`}
                strokeWidth={k === 0 ? 2.5 : 0.8}
                style={{ stroke: k === 0 ? color("purple") : FAINT }}
              />
            )),
        )}
      {!showsBills &&
        messages
          .filter(({ from, fate }) => from === first && fate !== "arrived")
          .map(({ id, to, fate, progress }) => {
            const [x, y] = along(
              placeOf(0),
              placeOf(climbers.findIndex((one) => one.id === to)),
              fate === "lost" ? 0.4 : 0.22 + 0.78 * progress,
            );
            return (
              <At key={id} x={x} y={y}>
                <Explained
                  as={
                    fate === "lost"
                      ? "Lost heartbeat: sent, but it never arrived"
                      : "Heartbeat: an “I’m alive” message (only Amy’s are drawn)"
                  }
                >
                  <Heart size={0.42 * size} isLost={fate === "lost"} />
                </Explained>
              </At>
            );
          })}
      {climbers.map(({ id, alarms }, i) => {
        const [x, y] = placeOf(i);

        const count = showsBills ? alarms : 0;
        return (
          <At key={id} x={x} y={y}>
            <Climber
              id={id}
              size={size}
              mood={count > 1 ? "sad" : count > 0 ? "worried" : "happy"}
            />
            <Chip
              y={size / 2 + 8}
              text={count > 0 ? `${id} ×${alarms}` : id}
              hue={count > 0 ? "bad" : "gray"}
              size={isNarrow ? 13 : 14}
            />
          </At>
        );
      })}
      {Array.from({ length: Math.min(flights, MAX_HELICOPTERS) }, (_, i) => (
        <At
          key={i}
          x={width / 2 + (isNarrow ? 35 : 74) * ((i % PER_ROW) - 2)}
          y={height / 2 + 0.8 * size * (Math.floor(i / PER_ROW) - 1.5)}
        >
          <Explained as="False alarm: a $5,000 flight for a climber who was fine">
            <Helicopter size={isNarrow ? 31 : 66} />
          </Explained>
        </At>
      ))}
      {showsBills ? (
        <Chip
          x={width / 2}
          y={height / 2 + 1.3 * size}
          text={`−${dollars(totalOf(facts))}`}
          hue="bad"
          look="solid"
          size={isNarrow ? 16 : 28}
        />
      ) : (
        <Chip
          x={6}
          y={isNarrow ? 14 : 26}
          anchor="start"
          text={
            isNarrow
              ? `${links} ♥/s`
              : `${climbers.length} × ${climbers.length - 1} = ${links}\nper second`
          }
          hue="purple"
          look="solid"
          size={isNarrow ? 13 : 15}
        />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.showsBills
      ? `The club has paid ${dollars(totalOf(facts))} for false alarms.`
      : `Each of the ${facts.climbers.length} climbers has a link to every other one.`,
  Picture,
} satisfies Drawing<Club>;
