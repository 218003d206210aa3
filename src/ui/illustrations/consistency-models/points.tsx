/** Three example histories. The learner places the linearization points of two slow writes, or says that none work. */
import { useEffect, useState } from "react";
import {
  Arrow,
  At,
  Chip,
  color,
  ExampleTag,
  Head,
  hueOf,
  Mark,
  Panel,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import {
  changesOf,
  explainedBy,
  explainsAll,
  HISTORIES,
  ordersOf,
  type History,
} from "./parts/histories.ts";
import { END, OneCopy } from "./parts/OneCopy.tsx";
import { Page } from "./parts/Props.tsx";

/** How long the search shows each order, in wall ms. */
const SEARCH_STEP = 450;

/** Tracks the learner's points, and tries every order if the learner says that none works. */
function useAttempt(history: History) {
  const [placed, setPlaced] = useState(history.start);
  const [isMistaken, setMistaken] = useState(false);
  /** How many orders the search has ruled out, once it has started. */
  const [failed, setFailed] = useState<number | null>(null);
  const orders = ordersOf(history);
  const working = orders.filter((order) => explainsAll(history, order)).length;
  const isSearching = failed !== null && failed < orders.length;
  useEffect(() => {
    if (!isSearching) return undefined;
    const timer = setInterval(() => setFailed((count) => count! + 1), SEARCH_STEP);
    return () => clearInterval(timer);
  }, [isSearching]);

  const points = isSearching ? orders[failed]! : placed;
  const explained = explainedBy(history, points);
  const isExplained = explained.length === history.reads.length;
  const isDecided = isExplained || (failed !== null && !isSearching);
  function status(): string {
    if (isSearching) return `Order ${failed + 1} of ${orders.length} fails…`;
    if (isExplained) return `Linearizable!\n${history.moral}`;
    if (isDecided) return `Right! All ${orders.length} orders fail.\n${history.moral}`;
    if (isMistaken) return `No, ${working} of the ${orders.length} orders works.\nKeep looking!`;
    return `${explained.length} of ${history.reads.length} reads match the copy`;
  }
  return {
    points,
    explained,
    isExplained,
    isDecided,
    isSearching,
    isMistaken,
    status: status(),
    place: (write: number, moment: number) => {
      setPlaced((old) => old.with(write, moment));
      setMistaken(false);
    },
    giveUp: () => (working > 0 ? setMistaken(true) : setFailed((count) => count ?? 0)),
    restart: (next: History) => {
      setPlaced(next.start);
      setMistaken(false);
      setFailed(null);
    },
  };
}

function Picture({ width, height }: PictureProps<null>) {
  const size = width > 500 ? 20 : 13;
  const [level, setLevel] = useState(0);
  const history = HISTORIES[level]!;
  const attempt = useAttempt(history);
  const { points, explained, isExplained, isDecided } = attempt;
  const xOf = (moment: number) => 3.8 * size + ((width - 4.4 * size) * moment) / END;
  const changes = changesOf(history, points);
  const isWon = isDecided && level === HISTORIES.length - 1;
  const action = isWon ? "Play again" : isDecided ? "Next history" : "Rule it out";
  function goOn(): void {
    const next = (level + 1) % HISTORIES.length;
    setLevel(next);
    attempt.restart(HISTORIES[next]!);
  }
  const [copy, reads] = [0.53 * height, 0.75 * height];
  const rowOf = (write: number) => 0.17 * (write + 1) * height;
  return (
    <>
      <rect
        width={width}
        height={height}
        rx={12}
        style={{ fill: isExplained ? tint("good") : SCENERY.paper }}
      />
      <ExampleTag x={width - 8} y={18} anchor="end" size={13} />
      <Text
        x={12}
        y={19}
        anchor="start"
        text={`History ${level + 1} of ${HISTORIES.length}`}
        size={size}
      />

      <OneCopy changes={changes} y={copy} {...{ xOf, size }} />
      <Head
        id="c3"
        mood={isExplained ? "happy" : "worried"}
        x={1.9 * size}
        y={reads - size}
        size={2.4 * size}
      />
      <Text x={1.9 * size} y={reads + 1.4 * size} text="c3" size={size} />
      {history.reads.map((read) => (
        <At key={read.at} x={xOf(read.at)} y={reads}>
          <Arrow
            from={[0, copy - reads + 1.3 * size]}
            to={[0, -2.2 * size]}
            hue={explained.includes(read) ? "good" : "bad"}
            width={3}
          />
          <At scale={size / 13}>
            <Page day={read.day} />
            <Mark kind={explained.includes(read) ? "check" : "cross"} x={24} y={-20} />
          </At>
        </At>
      ))}
      {history.writes.map(({ id, day, stops }, i) => (
        <At key={id} y={rowOf(i)}>
          <Head id={id} mood="happy" x={1.9 * size} size={2.4 * size} />
          <Panel
            x={xOf(stops[0]! - 1)}
            y={-1.3 * size}
            width={xOf(stops.at(-1)! + 1) - xOf(stops[0]! - 1)}
            height={2.8 * size}
            hue={hueOf(day)}
          />
          <Text
            x={xOf((stops[0]! + stops.at(-1)!) / 2)}
            y={-0.3 * size}
            text={`${id} writes ${day}`}
            size={size}
          />
          <path
            d={`M${xOf(points[i]!)} ${1.5 * size} V${copy - rowOf(i) + 1.2 * size}`}
            strokeWidth={3}
            style={{ stroke: color(hueOf(day)) }}
          />
          <Thumb
            dial={createDial(
              `When ${day} takes effect`,
              stops,
              [points[i]!, (moment) => attempt.place(i, moment)],
              (moment) => `${moment / 10} s`,
            )}
            at={(moment) => [xOf(moment), 1.5 * size]}
            isBare
          />
        </At>
      ))}
      <g aria-live={attempt.isSearching ? "off" : "polite"}>
        <Chip
          x={(width - 7.6 * size) / 2}
          y={height - 1.7 * size}
          text={attempt.status}
          hue={isDecided ? "good" : attempt.isMistaken ? "bad" : "gray"}
          look={isDecided ? "solid" : "soft"}
          size={Math.min(size, 18)}
        />
      </g>
      <At x={width - 4.2 * size} y={height - 1.7 * size}>
        <Button
          label={action}
          width={7.4 * size}
          height={Math.max(34, 2.2 * size)}
          onPress={isDecided ? goOn : attempt.giveUp}
        >
          <Text text={action} hue="blue" size={size} />
        </Button>
      </At>
      <Cheer when={isWon} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    [
      "In three examples, Alice writes Sun and Bob writes Fri, slowly. Pick the moment when each write takes effect.",
      ...HISTORIES.map(
        ({ reads }, i) =>
          `In history ${i + 1}, Carol reads ${reads.map(({ at, day }) => `${day} at ${at / 10} s`).join(", ")}.`,
      ),
    ].join(" "),
  Picture,
} satisfies Drawing<null>;
