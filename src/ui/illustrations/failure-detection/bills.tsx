/** For each detector, how long a fallen climber waits and how many helicopters fly for nothing. */
import type { Bills } from "../../../protocols/failure-detection/club.ts";
import {
  At,
  Chip,
  Explained,
  SCENERY,
  Text,
  Timer,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { dollars, Helicopter, Peak, seconds } from "./parts/Scenery.tsx";

/** Above this many false alarms, one helicopter stands for several. */
const [MAX_SINGLES, GROUP] = [18, 15];
const MAX_DRAWN = 112;

function Picture({ facts: { detectors }, width, height }: PictureProps<Bills>) {
  const isNarrow = width < 500;
  const [column, ground, size] = [
    width / detectors.length,
    height - (isNarrow ? 84 : 104),
    isNarrow ? 13 : 18,
  ];
  const isGrouped = detectors.some(({ count }) => count > MAX_SINGLES);
  const longest = Math.max(1, ...detectors.map(({ wait }) => wait));
  const perRow = isGrouped ? 8 : detectors.every(({ count }) => count <= 6) ? 2 : 3;
  const cell = (0.86 * column) / perRow;
  return (
    <>
      <Peak width={width} height={ground} isPale />
      <rect y={ground} width={width} height={height - ground} style={{ fill: SCENERY.paper }} />
      {isGrouped && (
        <Text
          x={width - 10}
          y={18}
          anchor="end"
          text={`1 helicopter = ${GROUP} false alarms`}
          size={isNarrow ? 13 : 15}
          hue="gray"
        />
      )}
      {detectors.map(({ name, wait, count, bill }, i) => {
        const drawn = Math.min(MAX_DRAWN, isGrouped ? Math.round(count / GROUP) : count);
        const top = ground - Math.ceil(drawn / perRow) * 0.64 * cell - 14;
        return (
          <At key={i} x={(i + 0.5) * column}>
            {Array.from({ length: drawn }, (_, k) => (
              <At
                key={k}
                x={((k % perRow) - (Math.min(drawn, perRow) - 1) / 2) * cell}
                y={ground - 6 - (Math.floor(k / perRow) + 0.5) * 0.64 * cell}
              >
                <Helicopter size={0.95 * cell} />
              </At>
            ))}
            <Text
              y={top - 2.5 * size}
              text={`${count.toLocaleString("en-US")} ${isNarrow ? "" : "false "}alarm${count === 1 ? "" : "s"}`}
              size={size}
            />
            <Chip
              y={top - 0.8 * size}
              text={dollars(bill)}
              hue={count > 0 ? "bad" : "good"}
              look="solid"
              size={size + 2}
            />
            <Explained as="Wait: the silence before a call for help (fuller is longer)">
              <Timer
                y={ground + 0.38 * (height - ground)}
                left={wait / longest}
                size={isNarrow ? 38 : 50}
              />
            </Explained>
            <Text
              y={height - 17}
              text={`${name}${name === "Phi" ? (isNarrow ? " avg." : " average") : ""} ${seconds(wait)}`}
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
  describe: ({ facts }) =>
    facts.detectors
      .map(({ name, wait, count }) => `${name} ${seconds(wait)}: ${count} false alarms.`)
      .join(" "),
  Picture,
} satisfies Drawing<Bills>;
