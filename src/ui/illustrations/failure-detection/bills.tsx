/** For each detector, how long a fallen climber waits and how many helicopters fly for nothing. */
import type { Bills } from "../../../protocols/failure-detection/club.ts";
import {
  At,
  Bubble,
  Chip,
  Explained,
  SCENERY,
  Text,
  Timer,
  type Drawing,
  type Mood,
  type PictureProps,
} from "../kit/index.ts";
import { Climber, dollars, Helicopter, Peak, seconds } from "./parts/Scenery.tsx";

/** Above this many false alarms, one helicopter stands for several. */
const [MAX_SINGLES, GROUP] = [18, 15];
const MAX_DRAWN = 112;

/** Returns how Bo would take a wait of this many µs after a real fall. */
function reactionTo(wait: number): { text: string; mood: Mood } {
  if (wait < 2e6) return { text: "That was fast!", mood: "happy" };
  return wait < 3e6 ? { text: "Hello?", mood: "worried" } : { text: "Still waiting!", mood: "sad" };
}

function Picture({ facts: { detectors }, width, height }: PictureProps<Bills>) {
  const isNarrow = width < 500;
  const [column, ground, size] = [
    width / detectors.length,
    height - (isNarrow ? 134 : 166),
    isNarrow ? 13 : 18,
  ];
  const isGrouped = detectors.some(({ count }) => count > MAX_SINGLES);
  const longest = Math.max(1, ...detectors.map(({ wait }) => wait));
  const figure = isNarrow ? 42 : 60;
  const perRow = isGrouped ? 9 : detectors.every(({ count }) => count <= 6) ? 2 : 4;
  const cell = (0.86 * column) / perRow;
  return (
    <>
      <Peak width={width} height={ground} isPale />
      <rect y={ground} width={width} height={height - ground} style={{ fill: SCENERY.paper }} />
      <Text x={width / 2} y={ground + size} text="But if n2 really falls…" size={size} hue="gray" />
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
        const { text, mood } = reactionTo(wait);
        const row = height - 30 - figure / 2;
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
            <At x={-0.55 * figure} y={row} rotate={-78}>
              <Climber id="n2" mood={mood} size={figure} />
            </At>
            <Bubble
              x={-0.55 * figure}
              y={row - 0.45 * figure}
              shift={0.5 * figure}
              text={text}
              size={isNarrow ? 13 : 15}
            />
            <Explained as="Wait: the silence before a call for help (fuller is longer)">
              <Timer x={0.65 * figure} y={row + 4} left={wait / longest} size={0.75 * figure} />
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
