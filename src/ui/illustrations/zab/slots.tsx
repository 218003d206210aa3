/** Multi-Paxos as two ballot boxes, one per slot. The second sale wins its vote, although the first one loses. */
import {
  Arrow,
  At,
  Chip,
  color,
  EDGE,
  ExampleTag,
  Head,
  hueOf,
  Mark,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { FrontRow } from "./parts/FrontRow.tsx";

const SERVERS = ["n1", "n2", "n3"];
const CRASHED = "n1";
const SLOTS = [
  { buyer: "c1", value: "3", voters: ["n1"] },
  { buyer: "c2", value: "4", voters: SERVERS },
];
const WIDE = { row: [620, 134], box: [250, 120], card: [62, 78], arrow: 48, size: 19 } as const;
const NARROW = { row: [300, 96], box: [140, 88], card: [40, 60], arrow: 32, size: 14 } as const;

const isChosen = (voters: readonly string[]) => 2 * voters.length > SERVERS.length;

function Picture({ width, height }: PictureProps<null>) {
  const { row, box, card, arrow, size } = width > 500 ? WIDE : NARROW;
  const pitch = row[0] / (row[0] > 300 ? 2.7 : 2);
  const lid = height - box[1] - 16;
  const boxWidth = Math.min(box[0], pitch - 18);
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <Scenery y={height - 40} width={width} height={40} rx={12} fill={SCENERY.sand} />
      <At x={width / 2} y={width > 500 ? 36 : 30}>
        <FrontRow
          seats={SLOTS.map(({ buyer, voters }) => ({
            owners: isChosen(voters) ? [buyer] : [],
            isSkipped: !isChosen(voters),
          }))}
          first={1}
          width={row[0]}
          height={row[1]}
          isSecret={false}
        />
      </At>
      <ExampleTag x={6} y={16} anchor="start" size={13} />
      <At x={width > 500 ? 28 : width - 96} y={width > 500 ? lid - 0.5 * card[1] : 16}>
        <Mark kind="cross" size={size + 2} />
        <Text x={size - 2} anchor="start" text={`${CRASHED} crashed`} size={size - 1} />
      </At>
      {SLOTS.map(({ buyer, value, voters }, i) => {
        const hue = isChosen(voters) ? "good" : "bad";
        const top = -card[1] + 4;
        return (
          <At key={buyer} x={width / 2 + (i - 0.5) * pitch} y={lid}>
            <Arrow from={[0, top - 8]} to={[0, top - arrow]} hue={hue} width={5} />
            {SERVERS.map((id, j) => {
              const hasVoted = voters.includes(id);
              const isDown = id === CRASHED;
              return (
                <At key={id} x={(j - 1) * (card[0] + 4)} y={top}>
                  <rect
                    x={-card[0] / 2}
                    width={card[0]}
                    height={card[1]}
                    rx={5}
                    strokeWidth={2}
                    strokeDasharray={hasVoted ? undefined : "6 4"}
                    style={{
                      fill: isDown ? SCENERY.stone : hasVoted ? SCENERY.paper : "none",
                      stroke: EDGE,
                    }}
                  />
                  <Text y={0.2 * card[1]} text={id} size={size} />
                  {isDown && <Mark kind="cross" x={-card[0] / 2 + 2} y={2} size={size + 2} />}
                  {hasVoted ? (
                    <Head id={buyer} mood="neutral" y={0.62 * card[1]} size={0.42 * card[1]} />
                  ) : (
                    <Text y={0.6 * card[1]} text="lost" hue="bad" size={size - 1} />
                  )}
                </At>
              );
            })}
            <rect
              x={-boxWidth / 2}
              width={boxWidth}
              height={box[1]}
              rx={8}
              strokeWidth={2.5}
              style={{ fill: tint(hue, 0.2), stroke: color(hue) }}
            />
            <Text y={0.2 * box[1]} text={`Slot ${i + 1}`} size={1.2 * size} weight={800} />
            <Chip
              y={0.5 * box[1]}
              text={`seat ${i + 1} for ${buyer}`}
              hue={hueOf(value)}
              look="solid"
              size={size}
            />
            <Text
              y={0.82 * box[1]}
              text={`${voters.length} of 3: ${isChosen(voters) ? "chosen" : "left empty"}`}
              hue={hue}
              size={size}
            />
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
    "An example: only A, which then crashes, votes for Alice’s sale in slot 1, which is left empty. All three servers vote for Bob’s sale in slot 2, which is chosen. Seat 1 is skipped.",
  Picture,
} satisfies Drawing<null>;
