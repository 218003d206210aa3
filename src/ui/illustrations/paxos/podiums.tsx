/** Each acceptor's fruit on a podium that is as tall as its ballot, above the last proposer and her jars. */
import type { Factory } from "../../../protocols/paxos/factory.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  EDGE,
  Envelope,
  hueOf,
  Machine,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Batch } from "./parts/Batch.tsx";
import { Fruit } from "./parts/Fruit.tsx";

/** A podium stops growing at this ballot. */
const TALLEST = 4;

/** The fruit that the exercise asks for. */
const ORDER = "kiwi";

function Picture({
  facts: { acceptors, proposers, hasSecrets },
  width,
  height,
  messages,
}: PictureProps<Factory>) {
  const { id, promises, highest, proposal, state, wants } = proposers.at(-1)!;
  const { isForChild } = useEnvironment();
  const scale = width > 500 ? 1.35 : 1;
  const zoom = scale * (acceptors.length > 3 ? 1 : 1.22);
  const made = state === "done" ? proposal : null;
  const isWrong = proposal !== null && proposal !== ORDER;
  const home: Point = [width / 2, 0.74 * height];
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Scenery y={0.78 * height} width={width} height={0.22 * height} rx={12} fill={SCENERY.sand} />
      {acceptors.map((acceptor, i) => {
        const report = promises.find(({ from }) => from === acceptor.id);
        const { accepted } = report ?? acceptor;
        const foot: Point = [
          6 + ((width - 12) * (i + 0.5)) / acceptors.length,
          0.45 * height + 32 * zoom,
        ];
        const letter = messages.find(
          ({ from, to, fate }) =>
            fate === "flying" && [from, to].includes(id) && [from, to].includes(acceptor.id),
        );
        const [x, y] = along(
          foot,
          home,
          letter?.to === id ? letter.progress : 1 - (letter?.progress ?? 0),
        );
        const rise = 14 + 15 * Math.min(TALLEST, accepted?.number ?? 0);
        const isHidden = hasSecrets && acceptor.isDown;
        // Once the proposer has her quorum, she ignores the promises of the other running acceptors.
        const isLate = proposal !== null && !report && !acceptor.isDown;
        const isWinner = proposal !== null && !!report && accepted?.number === highest?.number;
        return (
          <g key={acceptor.id}>
            {report && (
              <Arrow
                from={foot}
                to={home}
                gap={12}
                hue={isWinner ? hueOf(proposal) : "gray"}
                width={isWinner ? 5 : 2}
              />
            )}
            {letter && <Envelope x={x} y={y} hue="orange" />}
            <At x={foot[0]} y={0.45 * height} scale={zoom}>
              {accepted && !isLate && !isHidden && (
                <At y={-27 - rise} opacity={acceptor.isDown ? 0.4 : 1}>
                  <rect
                    x={-27}
                    width={54}
                    height={rise}
                    rx={3}
                    style={{ fill: isWinner ? SCENERY.sun : SCENERY.wood, stroke: EDGE }}
                  />
                  <Text
                    y={11}
                    text={`${isForChild ? "#" : "ballot "}${accepted.number}`}
                    size={13}
                  />
                  <Fruit value={accepted.value} y={-20} size={40} />
                </At>
              )}
              <Machine id={acceptor.id} width={62}>
                {isHidden ? (
                  <Mark kind="unknown" size={20} />
                ) : (
                  <Text
                    text={isLate ? "too late" : (accepted?.value ?? "empty")}
                    size={13}
                    weight={500}
                  />
                )}
              </Machine>
            </At>
          </g>
        );
      })}
      <Person
        id={id}
        x={home[0]}
        y={0.87 * height}
        size={64 * scale}
        mood={isWrong ? "worried" : undefined}
      />
      {isWrong && (
        <Chip
          x={width - 10}
          y={28 * scale}
          anchor="end"
          text={`Goal: ${ORDER},\nnot ${proposal}!`}
          hue="bad"
          look="solid"
          size={14 * scale}
        />
      )}
      <Chip
        x={0.4 * width}
        y={0.87 * height}
        anchor="end"
        text={
          proposal === null
            ? `${id} wants\n${wants ?? "jam"}`
            : `${id} ${isForChild ? "picks" : "proposes"}\n${proposal}`
        }
        hue={hueOf(proposal ?? wants ?? "")}
        size={14 * scale}
      />
      <At x={0.59 * width} y={height - 22}>
        <Batch batch={{ label: made, jam: made }} width={0.4 * width} scale={1} order={ORDER} />
      </At>
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.acceptors
      .filter(({ isDown }) => !(facts.hasSecrets && isDown))
      .map(
        ({ id, accepted }) =>
          `${id} has ${accepted ? `${accepted.value} from ballot ${accepted.number}` : "nothing"}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Factory>;
