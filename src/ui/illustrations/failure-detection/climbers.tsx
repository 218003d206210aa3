/** The lab's climbers around the mountain. Each has a stopwatch for every peer, and a suspect gets a helicopter. */
import type { Climbers } from "../../../protocols/failure-detection/climbers.ts";
import {
  along,
  At,
  Chip,
  Clickable,
  Explained,
  Link,
  Mark,
  SCENERY,
  Scenery,
  Timer,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Character, Heart, Helicopter, Peak } from "./parts/Scenery.tsx";

type Climber = Climbers["climbers"][number];

/** Where each climber stands, and where their first stopwatch and their helicopter are. */
const WIDE = {
  size: 84,
  font: 16,
  spots: [
    { at: [620, 290], watches: [550, 386], rescue: [630, 170] },
    { at: [100, 290], watches: [40, 386], rescue: [90, 170] },
    { at: [360, 72], watches: [456, 44], rescue: [220, 44] },
  ],
} as const;
const NARROW = {
  size: 50,
  font: 13,
  spots: [
    { at: [306, 208], watches: [240, 279], rescue: [318, 126] },
    { at: [64, 208], watches: [20, 279], rescue: [52, 126] },
    { at: [178, 48], watches: [240, 26], rescue: [84, 26] },
  ],
} as const;

const suspectsOf = ({ opinions }: Climber) =>
  opinions.filter(({ isSuspected }) => isSuspected).map(({ peer }) => peer);

/** Draws a bedroom for each child. */
function Rooms({ width, height }: PictureProps<Climbers>) {
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.night} />
      <path
        d={`M0 ${0.27 * height} L${width / 2} ${height / 2} L${width} ${0.27 * height} M${width / 2} ${height / 2} V${height}`}
        strokeWidth={14}
        strokeLinecap="butt"
        style={{ fill: "none", stroke: SCENERY.wood }}
      />
    </>
  );
}

function Picture(props: PictureProps<Climbers>) {
  const { facts, width, height, time, messages } = props;
  const { isForChild, isLab } = useEnvironment();
  const { size, font, spots } = width > 500 ? WIDE : NARROW;
  const { climbers } = facts;
  const placeOf = (id: string): Point => spots[climbers.findIndex((one) => one.id === id)]!.at;
  /** Returns where the link from `a` to `b` begins, which is clear of the climber. */
  const endOf = (a: string, b: string): Point => {
    const [from, to] = [placeOf(a), placeOf(b)];
    return along(from, to, (0.85 * size) / Math.hypot(to[0] - from[0], to[1] - from[1]));
  };
  const suspects = climbers.flatMap(suspectsOf);
  const suspicionOf = (peer: string) =>
    isForChild && isLab ? `${peer} asleep?` : `suspects ${peer}`;
  const trustOf = (peer: string) => (isForChild && isLab ? `${peer} awake` : `trusts ${peer}`);
  const rescues = {
    crashed: { text: isForChild ? "Good guess!" : "Rescue!", hue: "good" },
    paused: { text: "Only paused!", hue: "bad" },
    up: { text: "But I’m fine!", hue: "bad" },
  } as const;
  return (
    <>
      {isForChild ? <Rooms {...props} /> : <Peak width={width} height={height} isPale />}
      {climbers.flatMap(({ id: a }, i) =>
        climbers
          .slice(i + 1)
          .map(({ id: b }) => <Link key={a + b} a={a} b={b} from={endOf(a, b)} to={endOf(b, a)} />),
      )}
      <g pointerEvents="none">
        {messages
          .filter(({ fate }) => fate !== "arrived")
          .map(({ id, from, to, fate, progress }) => {
            const isLost = fate === "lost";
            // A lost heartbeat stays on its sender's half of the link.
            const t = isLost ? 0.1 + 0.2 * progress : progress;
            const [x, y] = along(endOf(from, to), endOf(to, from), t);
            return (
              <At key={id} x={x} y={y}>
                <Heart size={0.4 * size} isLost={isLost} />
              </At>
            );
          })}
      </g>
      {climbers.map((climber, i) => {
        const { id, status, opinions } = climber;
        const { at, watches, rescue } = spots[i]!;
        const isDown = status === "crashed";
        const awake = suspectsOf(climber).length > 0 ? "worried" : "happy";
        return (
          <g key={id}>
            <At x={at[0]} y={at[1]}>
              <Clickable
                subject={{ type: "node", id }}
                x={-0.7 * size}
                y={-0.6 * size}
                width={1.4 * size}
                height={1.1 * size + 28}
              >
                <At rotate={isDown && !isForChild ? -78 : 0}>
                  <Character id={id} mood={isDown ? "asleep" : awake} size={size} />
                </At>
                {status !== "up" && (
                  <Mark kind={isDown ? "cross" : "waiting"} x={0.5 * size} y={-0.4 * size} />
                )}
                <Chip
                  y={size / 2 + 13}
                  text={status === "up" ? id : `${id}: ${status}`}
                  hue={isDown ? "bad" : "gray"}
                  size={font}
                />
              </Clickable>
            </At>
            {opinions.map(({ peer, isSuspected, due, timeout }, row) => (
              <At key={peer} x={watches[0]} y={watches[1] + 2.4 * font * row}>
                <Explained
                  as="Timeout: time left to hear from that peer"
                  forChild="Stopwatch: time left to hear that friend knock"
                >
                  <Timer left={due === null ? 0 : (due - time) / timeout} size={1.9 * font} />
                </Explained>
                <Chip
                  x={1.3 * font}
                  anchor="start"
                  text={isSuspected ? suspicionOf(peer) : trustOf(peer)}
                  hue={isSuspected ? "orange" : "green"}
                  look={isSuspected ? "solid" : "soft"}
                  size={font}
                />
              </At>
            ))}
            {suspects.includes(id) && (
              <At x={rescue[0]} y={rescue[1]}>
                {!isForChild && <Helicopter size={1.25 * size} />}
                <Chip y={0.34 * size + 16} size={font} {...rescues[status]} />
              </At>
            )}
          </g>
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
  describe: ({ facts }) =>
    facts.climbers
      .map((one) =>
        one.status === "up"
          ? `${one.id} suspects ${suspectsOf(one).join(" and ") || "no one"}.`
          : `${one.id} is ${one.status}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Climbers>;
