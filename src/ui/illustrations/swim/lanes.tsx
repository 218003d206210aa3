/** A few links up close, with a lane in each direction: Amy's detours to Bo, or all of Bo's links in a group of four. */
import type { Table } from "../../../protocols/swim/table.ts";
import {
  along,
  Arrow,
  At,
  Bubble,
  Chip,
  Clickable,
  Envelope,
  Explained,
  Person,
  SURFACE,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { HUES } from "./parts/hues.ts";
import { hueOfMessage } from "./parts/Messages.tsx";
import { Duck, Pool } from "./parts/Pool.tsx";
import { Room } from "./parts/Room.tsx";
import { Seat } from "./parts/Seat.tsx";
import { Tube } from "./parts/Tube.tsx";

type Props = PictureProps<Table>;

const [AMY, BO] = ["n1", "n2"];
const HELPERS = ["n3", "n5", "n8"];
/** The hops of the top detour, which is the only one that has room for labels. */
const STEPS = [
  [AMY, "n3"],
  ["n3", BO],
  [BO, "n3"],
  ["n3", AMY],
] as const;
/** How far each of those labels moves to the right, to stay clear of its slanted arrow. */
const LABEL_SHIFTS = { wide: [-34, 0, 0, 0], narrow: [-16, 14, -12, 12] };

interface RoadProps extends Props {
  readonly a: string;
  readonly b: string;
  readonly from: Point;
  readonly to: Point;
}

/** Draws both lanes of a link. A cut lane ends in a cross, and a lane that carried part of the probe has its color. */
function Road({ a, b, from, to, facts, messages, width }: RoadProps) {
  const { isCut, isChallenge } = useEnvironment();
  const [x, y] = along(from, to, 0.5);
  const length = Math.hypot(to[0] - from[0], to[1] - from[1]);
  const side = (width > 500 ? 12 : 8) / length;
  // In the exercise, the button of a one-way cut sits on its cross, so that the working arrow stays clear.
  const lean = isChallenge ? 0 : (Number(isCut(a, b)) - Number(isCut(b, a))) * (13 / length);
  const reach = lean === 0 ? 22 : 15;
  const lane = (sender: string, receiver: string, start: Point, end: Point) => {
    const [dx, dy] = [side * (end[1] - start[1]), side * (start[0] - end[0])];
    const path = { from: [start[0] + dx, start[1] + dy], to: [end[0] + dx, end[1] + dy] } as const;
    const isOwn = (one: { from: string; to: string }) => one.from === sender && one.to === receiver;
    const hop = facts.hops.find((one) => isOwn(one) && one.fate === "arrived");
    const flying = messages.filter((one) => isOwn(one) && one.fate === "flying");
    return isCut(sender, receiver) ? (
      <Explained
        as="Cut: messages in this direction are lost"
        forChild="Broken string: no calls get through this way"
      >
        <Arrow {...path} hue="bad" progress={0.5} isDashed isLost />
      </Explained>
    ) : (
      <g>
        <Arrow {...path} hue={hop ? HUES[hop.kind] : "gray"} width={hop ? 4.5 : 2.5} />
        {flying.map(({ id, label, progress }) => {
          const [left, top] = along(path.from, path.to, progress);
          return <Envelope key={id} x={left} y={top} hue={hueOfMessage(label)} />;
        })}
      </g>
    );
  };
  return (
    <g>
      <g pointerEvents="none">
        <path
          d={`M${from.join(" ")} L${to.join(" ")}`}
          strokeWidth={2 * side * length + 14}
          strokeLinecap="butt"
          opacity={0.55}
          style={{ stroke: SURFACE }}
        />
        {lane(a, b, from, to)}
        {lane(b, a, to, from)}
      </g>
      <Clickable
        subject={{ type: "link", from: a, to: b }}
        x={x + lean * (to[1] - from[1]) - reach}
        y={y + lean * (from[0] - to[0]) - reach}
        width={2 * reach}
        height={2 * reach}
      >
        {null}
      </Clickable>
    </g>
  );
}

function Detours(props: Props) {
  const { facts, width, height } = props;
  const { isCut, isForChild } = useEnvironment();
  const [size, edge] = width > 500 ? [80, 74] : [46, 42];
  const placeOf = (id: string): Point =>
    id === AMY || id === BO
      ? [id === AMY ? edge : width - edge, 0.38 * height]
      : [width / 2, height * [0.14, 0.58, 0.82][HELPERS.indexOf(id)]!];
  const links = [
    [AMY, BO],
    ...HELPERS.flatMap((id) => [
      [AMY, id],
      [id, BO],
    ]),
  ];
  const isOut = facts.players[0]?.list.some(
    ({ member, status }) => member === BO && status === "confirm",
  );
  const hasAck = facts.hops.some(({ to, fate }) => to === AMY && fate === "arrived");
  const mood = isOut ? "sad" : hasAck ? "happy" : "worried";
  // Bo knows only that he was pinged. He can't tell whether his ack gets to Amy, or what she decides.
  const isPinged = facts.hops.some(({ to, fate }) => to === BO && fate === "arrived");
  // If every detour works, the ones without labels fade.
  const isClear = links.slice(1).every(([a = "", b = ""]) => !isCut(a, b) && !isCut(b, a));
  const isSpare = (id: string) => isClear && HELPERS.indexOf(id) > 0;
  // The lanes meet Amy and Bo at different heights, so that their arrowheads stay apart.
  const endOf = (id: string, other: string): Point => {
    const [[x, y], [farX, farY]] = [placeOf(id), placeOf(other)];
    return [
      x + Math.sign(farX - x) * (width > 500 ? 0.6 : 0.54) * size,
      y + (HELPERS.includes(id) ? 0 : 0.33 * (farY - y)),
    ];
  };
  return (
    <g>
      {!isForChild &&
        width > 500 &&
        [0.1, 0.2, 0.88].map((x, i) => (
          <At key={x} x={x * width} y={(0.84 + 0.05 * (i % 2)) * height} scale={size / 64}>
            <Duck status="up" />
          </At>
        ))}
      {links.map(([a = "", b = ""]) => (
        <g key={a + b} opacity={isSpare(a) || isSpare(b) ? 0.3 : 1}>
          <Road {...props} a={a} b={b} from={endOf(a, b)} to={endOf(b, a)} />
        </g>
      ))}
      {STEPS.map(([from, to], i) => {
        const hop = facts.hops.find(
          (one) =>
            one.from === from &&
            one.to === to &&
            (one.fate === "arrived" || (one.fate === "flying" && !isCut(from, to))),
        );
        const [x, y] = along(endOf(from, to), endOf(to, from), 0.5);
        return (
          hop && (
            <Text
              key={i}
              x={x + LABEL_SHIFTS[width > 500 ? "wide" : "narrow"][i]!}
              y={y + (i < 2 ? -1 : 0.85) * (width > 500 ? 40 : 33)}
              text={`${i + 1}. ${hop.kind}`}
              hue={HUES[hop.kind]}
              size={width > 500 ? 19 : 13}
            />
          )
        );
      })}
      {[AMY, BO, ...HELPERS].map((id) => (
        <At key={id} x={placeOf(id)[0]} y={placeOf(id)[1]}>
          <Person
            id={id}
            size={size}
            mood={id === AMY ? mood : id === BO && isPinged ? "happy" : "neutral"}
          />
          {!isForChild && <Tube size={size} />}
          <Chip y={size / 2 + 6} text={id} size={13} />
          {id === AMY && (hasAck || isOut) && (
            <Bubble
              y={-size / 2 - 6}
              text={`${BO}’s\n${isOut ? (isForChild ? "asleep" : "gone") : "here"}!`}
              hue={isOut ? "bad" : "good"}
              size={width > 500 ? 18 : 13}
            />
          )}
          {id === BO && isPinged && !isOut && (
            <Bubble y={-size / 2 - 6} text={"Still\nhere!"} size={width > 500 ? 18 : 13} />
          )}
          {id === BO && isOut && !isForChild && (
            <Chip y={-size / 2 - 16} text="out" hue="bad" look="solid" />
          )}
        </At>
      ))}
    </g>
  );
}

/** Bo gloats once he has lasted until this time, in simulated µs. */
const GLOATS_AT = 5_500_000;

/** Returns what Bo says about the attempt to get rid of him. */
function remarkOf({ facts: { players }, time }: Props, isMuted: boolean): string {
  if (players.some(({ id, rejoins }) => id !== BO && rejoins > 0))
    return "If I go, you’re\ncoming with me!";
  const isOut = players.some(
    ({ list, rejoins }) =>
      rejoins > 0 || list.some(({ member, status }) => member === BO && status === "confirm"),
  );
  if (isOut) return isMuted ? "Hello? Hello?\nAm I on mute?" : "Hey!\nI was winning!";
  return time < GLOATS_AT ? "Did I mention\nthat I’m winning?" : "Still here!\nStill winning!";
}

function BosLinks(props: Props) {
  const { facts, width, height, time } = props;
  const { isCut } = useEnvironment();
  const isNarrow = width < 500;
  const [edge, half] = isNarrow ? [60, 50] : [112, 94];
  const others = facts.players.filter(({ id }) => id !== BO).map(({ id }) => id);
  const yOf = (id: string) =>
    height / 2 + (id === BO ? 0 : (isNarrow ? 100 : 136) * (others.indexOf(id) - 1));
  return (
    <g>
      {others.map((id, i) => (
        <Road
          key={id}
          {...props}
          a={BO}
          b={id}
          from={[edge + half, yOf(BO) + 42 * (i - 1)]}
          to={[width - edge - half, yOf(id)]}
        />
      ))}
      {!isNarrow &&
        others.map((id, i) => {
          const [isDeaf, isMute] = [isCut(id, BO), isCut(BO, id)];
          const oneWay = isDeaf ? `${BO} can’t hear ${id}` : `${id} can’t hear ${BO}`;
          return (
            <Text
              key={id}
              x={width / 2}
              y={height / 2 + [-144, -32, 144][i]!}
              text={
                isDeaf !== isMute ? oneWay : isDeaf ? "Neither can hear" : `${id}’s link: no cut`
              }
              hue={isDeaf || isMute ? "bad" : "gray"}
              size={16}
            />
          );
        })}
      {facts.players.map((player) => (
        <At key={player.id} x={player.id === BO ? edge : width - edge} y={yOf(player.id)}>
          <Seat
            player={player}
            isNarrow={isNarrow}
            hasTimedOut={false}
            hasNumbers={false}
            isAccused={
              player.id === BO &&
              facts.players.some(({ list }) =>
                list.some(({ member, status }) => member === player.id && status !== "alive"),
              )
            }
            isUpset={player.rejoins > 0}
            time={time}
            timeout={facts.timeout}
          />
        </At>
      ))}
      <Bubble
        x={isNarrow ? 44 : 64}
        y={yOf(BO) - 62}
        shift={isNarrow ? 30 : 64}
        text={remarkOf(
          props,
          others.every((id) => isCut(BO, id)),
        )}
        size={isNarrow ? 13 : 24}
      />
      <Text
        x={26}
        y={height - 46}
        anchor="start"
        text={"The other three can\nalways reach each other."}
        hue="gray"
        size={13}
      />
    </g>
  );
}

function Picture(props: Props) {
  const { facts, width, height } = props;
  const { isForChild } = useEnvironment();
  const isDetour = facts.players.length > 4;
  return (
    <g>
      <Room width={width} height={height} />
      {!isForChild && <Pool y={6} width={width} height={height - 12} />}
      {isDetour ? <Detours {...props} /> : <BosLinks {...props} />}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { hops } }) =>
    [
      "Each link has two directions.",
      ...hops.map(({ from, to, kind, fate }) => `The ${kind} from ${from} to ${to}: ${fate}.`),
    ].join(" "),
  Picture,
} satisfies Drawing<Table>;
