/** Figure 4 of the Raft paper and the simulation's optional rule, with each server standing in its current state. */
import type { Cluster } from "../../../lessons/raft-election/pictures.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Crown,
  SCENERY,
  Text,
  Timer,
  tint,
  Emblem,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";

/** Places are fractions of the picture's size. */
const STATES = [
  { role: "follower", name: "Follower", hue: "blue", x: 0.145 },
  { role: "candidate", name: "Candidate", hue: "purple", x: 0.5 },
  { role: "leader", name: "Leader", hue: "orange", x: 0.855 },
] as const;

function Picture({ facts: { servers }, width, height }: PictureProps<Cluster>) {
  const isWide = width > 500;
  const [radius, size] = isWide ? [74, 17] : [46, 13];
  const y = 0.47 * height;
  const [follower, candidate, leader] = STATES.map(({ x }) => x * width) as [
    number,
    number,
    number,
  ];
  /** Returns a point on a state's rim, at an angle in degrees, clockwise from its top. */
  const rim = (x: number, degrees: number): Point => {
    const angle = (Math.PI * degrees) / 180;
    return [x + (radius + 4) * Math.sin(angle), y - (radius + 4) * Math.cos(angle)];
  };
  const line = { width: isWide ? 4 : 2.5 };
  const [loopStart, loopEnd] = [rim(candidate, -18), rim(candidate, 18)];
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.paper }} />
      <Arrow from={[follower - 0.5 * radius, y - 1.9 * radius]} to={rim(follower, -14)} {...line} />
      <Text x={follower - 0.35 * radius} y={y - 1.9 * radius - size} text="starts up" size={size} />
      <Arrow
        from={rim(follower, 45)}
        to={rim(candidate, -45)}
        bend={0.24 * radius}
        hue="purple"
        {...line}
      />
      <Text
        x={(follower + candidate) / 2}
        y={y - 1.45 * radius}
        text={"timer\nexpires"}
        hue="purple"
        size={size}
      />
      <Arrow from={loopStart} to={loopEnd} bend={0.8 * radius} hue="purple" {...line} />
      <Text
        x={candidate}
        y={y - 2.25 * radius}
        text={"timer expires again:\nnew term"}
        hue="purple"
        size={size}
      />
      <Arrow
        from={rim(candidate, 45)}
        to={rim(leader, -45)}
        bend={0.24 * radius}
        hue="orange"
        {...line}
      />
      <Text
        x={(candidate + leader) / 2}
        y={y - 1.45 * radius}
        text={"wins a\nmajority"}
        hue="orange"
        size={size}
      />
      <Arrow
        from={rim(candidate, -135)}
        to={rim(follower, 135)}
        bend={0.24 * radius}
        hue="blue"
        {...line}
      />
      <Text
        x={(isWide ? 0.45 : 0.485) * width}
        y={y + 1.45 * radius}
        text={"hears from its term’s leader,\nor sees a higher term"}
        hue="blue"
        size={size}
      />
      <Text
        x={(isWide ? 0.45 : 0.485) * width}
        y={y + 1.45 * radius + 1.9 * size}
        text="(here, also if it loses)"
        hue="gray"
        size={isWide ? 15 : 13}
      />
      <Arrow
        from={rim(leader, 180)}
        to={rim(follower, 195)}
        bend={(isWide ? 1.5 : 2.1) * radius}
        hue="blue"
        {...line}
      />
      <Text
        x={candidate}
        y={height - (isWide ? 24 : 14)}
        text="sees a higher term"
        hue="blue"
        size={size}
      />
      {STATES.map(({ role, name, hue, x }) => {
        const ids = servers.flatMap((server) => (server.role === role ? server.id : []));
        const icon = { y: -0.52 * radius, size: 0.52 * radius };
        return (
          <At key={role} x={x * width} y={y}>
            <circle
              r={radius}
              strokeWidth={3.5}
              style={{ fill: tint(hue, 0.2), stroke: color(hue) }}
            />
            {role === "follower" && <Timer left={0.7} hue={hue} {...icon} size={0.44 * radius} />}
            {role === "candidate" && <Emblem name="ballot-box-with-ballot" {...icon} />}
            {role === "leader" && <Crown {...icon} />}
            <Text text={name} size={isWide ? 23 : 15} weight={800} />
            {ids.length > 0 && (
              <Chip y={0.48 * radius} text={ids.join(" ")} hue={hue} look="solid" size={size} />
            )}
          </At>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "A server starts as a follower, and becomes a candidate when its timer expires. A candidate starts a new term if its timer expires again, leads if it wins a majority, and follows if it hears from its term’s leader or sees a higher term, or optionally if a majority refuses it. A leader follows if it sees a higher term.",
  Picture,
} satisfies Drawing<Cluster>;
