/** The home leader refuses Bob’s conditional write. Its answer travels as fast as the run’s reply. */
import {
  along,
  Arrow,
  At,
  Bubble,
  Chip,
  ExampleTag,
  Person,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { LEADER_HUES } from "./parts/Card.tsx";
import { Coasts } from "./parts/Coasts.tsx";
import { NARROW, WIDE } from "./parts/layout.ts";
import { Building, BUILDING, Ticket } from "./parts/Shore.tsx";

const OSLO = { value: "Oslo", by: "n1", vector: [1, 0], at: 0 };

function Picture({ width, height, time, messages }: PictureProps<null>) {
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const { coast, site, scale, person, tall, ticket, props, size } = isWide ? WIDE : NARROW;
  const mirror = (side: number, x: number) => (side ? width - x : x);
  const reply = messages.find(({ from, to }) => from === "n1" && to === "c2");
  const hasHeard = reply?.fate === "arrived";
  const desk: Point = [site[0] + scale * BUILDING.side, site[1] + scale * BUILDING.bottom - 14];
  const bob: Point = [width - person[0] - tall / 2, person[1]];
  const [x, y] = along(desk, bob, reply ? 0.3 + 0.25 * reply.progress : 0.3);
  return (
    <>
      <Coasts width={width} height={height} coast={coast} />
      <Arrow
        from={reply ? desk : bob}
        to={reply ? bob : desk}
        gap={3}
        width={3}
        hue={reply ? "warning" : "blue"}
      />
      {[0, 1].map((side) => {
        const [client, left] = [`c${side + 1}`, mirror(side, person[0])];
        const isBooked = side === 0 || hasHeard;
        return (
          <g key={client}>
            <At x={mirror(side, site[0])} y={site[1]} scale={scale}>
              <Building
                site={{ id: `n${side + 1}`, got: [], row: side === 0 || reply ? [OSLO] : [] }}
                rule="home"
                hue={LEADER_HUES[side]!}
                time={time}
                isHidden={false}
              />
            </At>
            <Person
              id={client}
              x={left}
              y={person[1]}
              size={tall}
              mood={isBooked ? "happy" : "neutral"}
            />
            <Chip x={left} y={person[1] + tall / 2 + 8} text={client} size={size} />
            {isBooked && (
              <At x={mirror(side, ticket[0])} y={ticket[1]} scale={props}>
                <Ticket flight={{ value: "Oslo", fate: "kept", wait: 0 }} />
              </At>
            )}
          </g>
        );
      })}
      <Chip
        x={x}
        y={y}
        text={reply ? "No, c1 already\npicked Oslo" : "Rome, if there’s\nno plan yet"}
        hue={reply ? "warning" : "blue"}
        look="solid"
        size={isWide ? 20 : 13}
      />
      {hasHeard && (
        <Bubble
          x={width - person[0] + 8}
          y={person[1] - tall / 2 - 4}
          shift={30}
          text={`Good thing I\nhadn’t ${isForChild ? "packed" : "paid"}.\nOslo it is!`}
          hue="good"
          size={size}
        />
      )}
      <ExampleTag x={width / 2} y={20} anchor="middle" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "n1 already has Oslo, so it refuses Rome and tells c2 why. c1 and c2 both go to Oslo.",
  Picture,
} satisfies Drawing<null>;
