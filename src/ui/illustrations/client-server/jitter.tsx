/** A puzzle in which the learner spreads out a wave of retries, without making anyone late for the movie. */
import {
  At,
  Chip,
  color,
  EDGE,
  ExampleTag,
  Explained,
  FAINT,
  Head,
  Mark,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { useDial } from "../kit/use-dial.ts";
import { Awning, Cards, Note, Ticket } from "./parts/props.tsx";
import { retriesWith, SHOWTIME, TIMEOUT, type Retry } from "./parts/retry-wave.ts";
import { Screen } from "./parts/Screen.tsx";

const STOPS = [0, 1, 2, 3, 4, 5, 6, 7, 8];
/** The length of the timeline, in seconds. */
const SPAN = 9;

function verdictOf(retries: readonly Retry[]): string | null {
  const failures = retries.filter(({ outcome }) => outcome !== "served");
  if (failures.length === 0) return null;
  const isJammed = failures[0]!.outcome === "timed out";
  return `${failures.length} ${isJammed ? "timed out again!" : "missed the start!"}`;
}

interface RowProps {
  readonly retry: Retry;
  readonly look: number;
  readonly xOf: (second: number) => number;
  readonly size: number;
}

/** Draws one client's extra wait, its retry, and its time at the box office, which ends at its face. */
function Row({ retry: { sent, answered, outcome }, look, xOf, size }: RowProps) {
  const isServed = outcome === "served";
  const [from, to] = [xOf(sent), xOf(Math.min(answered, sent + TIMEOUT))];
  return (
    <>
      <path
        d={`M${xOf(0)} 0 H${from}`}
        strokeWidth={3}
        strokeDasharray="1 7"
        style={{ stroke: color("blue") }}
      />
      <Explained as="Bar: how long a client waits for its response">
        <rect
          x={from}
          y={-0.22 * size}
          width={to - from}
          height={0.44 * size}
          style={{ fill: tint(outcome === "timed out" ? "bad" : "orange", 0.55) }}
        />
      </Explained>
      <Note x={from - 0.3 * size} size={0.9 * size} isRetry />
      <Head look={look} x={to + 0.3 * size} size={0.9 * size} mood={isServed ? "happy" : "sad"} />
      {isServed ? (
        <Ticket x={to + 1.4 * size} size={size} />
      ) : (
        <Mark kind="cross" x={to + 1.15 * size} size={0.65 * size} />
      )}
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const dial = useDial("Jitter", STOPS, 0, (seconds) => `${seconds} s`);
  const isWide = width > 500;
  const [left, top, pitch, text] = isWide ? [52, 92, 35, 18] : [32, 68, 23.5, 13];
  const xOf = (second: number) => left + ((width - left - 18) * second) / SPAN;
  const retries = retriesWith(dial.value);
  const verdict = verdictOf(retries);
  const [axis, theater] = [top + 8.1 * pitch, width - 12 - xOf(SHOWTIME)];
  return (
    <>
      <Cards rows={1} width={width} height={height} />
      <Cheer when={verdict === null} />
      <At x={xOf(SHOWTIME) + theater / 2} y={12}>
        <rect
          x={-theater / 2}
          width={theater}
          height={axis - 12}
          strokeWidth={2}
          style={{ fill: SCENERY.night, stroke: EDGE }}
        />
        <Awning width={theater} drop={text / 2} />
        <Text
          y={2.3 * text}
          text={`${isWide ? "Jaws starts" : "Jaws"} at ${SHOWTIME} s`}
          size={text}
        />
        <At x={-0.44 * theater} y={3.2 * text}>
          <Screen width={0.88 * theater} height={0.4 * theater} />
        </At>
        {retries.map(({ outcome }, i) => (
          <At
            key={i}
            x={((i % 4) - 1.5) * 0.22 * theater}
            y={3.2 * text + (0.54 + 0.22 * Math.floor(i / 4)) * theater}
          >
            <At scale={theater / 220}>
              <path
                d="M-16 12 V-6 q0 -10 10 -10 h12 q10 0 10 10 V12 Z M-21 4 h6 v8 h30 v-8 h6 v17 h-42 Z"
                strokeWidth={1.8}
                style={{ fill: SCENERY.velvet, stroke: EDGE }}
              />
            </At>
            {outcome === "served" && (
              <Head look={i} y={-0.02 * theater} size={0.14 * theater} mood="happy" />
            )}
          </At>
        ))}
      </At>
      <g aria-live="polite">
        <Chip
          x={(12 + xOf(SHOWTIME)) / 2}
          y={top / 2 - 6}
          text={verdict ?? "Everyone’s in. Popcorn time!"}
          hue={verdict ? "bad" : "good"}
          look="solid"
          size={text + 2}
        />
      </g>
      {retries.map((retry, i) => (
        <At key={i} y={top + i * pitch}>
          <Row retry={retry} look={i} xOf={xOf} size={pitch} />
        </At>
      ))}
      <path d={`M${left} ${axis} H${xOf(SPAN)}`} strokeWidth={2} style={{ stroke: FAINT }} />
      <path
        d={`M${left} ${axis} H${xOf(dial.value)}`}
        strokeWidth={10}
        style={{ stroke: color("blue") }}
      />
      {[0, 2, 4, 6, 8].map((second) => (
        <Text
          key={second}
          x={xOf(second)}
          y={axis + 22}
          text={`${second} s`}
          hue="gray"
          size={13}
        />
      ))}
      <Text
        x={16}
        y={height - 22}
        anchor="start"
        text={dial.value > 0 ? `Jitter: wait 0 to ${dial.value} s at random` : "Jitter: none"}
        hue="blue"
        size={text}
      />
      <ExampleTag x={width - 14} y={height - 22} anchor="end" size={13} />
      <Thumb dial={dial} at={(jitter) => [xOf(jitter), axis]} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    `In this example, eight clients retry after a random wait. Each needs a response within ${TIMEOUT} seconds, and the movie starts in ${SHOWTIME}.`,
  Picture,
} satisfies Drawing<null>;
