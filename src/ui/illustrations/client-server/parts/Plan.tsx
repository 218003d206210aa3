/** The final challenge's controls: how long the app waits, what it does next, and the size of the crowd. */
import {
  At,
  Chip,
  Clickable,
  color,
  Handle,
  Panel,
  Person,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { Note } from "./props.tsx";

/** The load that one person in the crowd stands for. */
const PERSON = 0.1;

/** The options of the first question in final-challenge.md. */
const RETRIED = ["nothing", "purchases", "lookups", "everything"];

interface Props {
  readonly width: number;
  readonly isWide: boolean;
}

/** Draws a call that gets no response, in a panel whose top left corner is the origin. */
export function TimeoutBar({ width, isWide }: Props) {
  const { dialFor, plan } = useEnvironment();
  const dial = dialFor("set timeout");
  const retried = RETRIED[plan?.[0] ?? 0]!;
  const [height, button, size] = isWide ? [116, 128, 18] : [84, 84, 13];
  const [start, end, y] = [3.2 * size, width - button - 26, 0.62 * height];
  const xOf = (timeout: number) =>
    start + (end - start) * Math.sqrt(timeout / (dial?.stops.at(-1) ?? timeout));
  return (
    <>
      <Panel x={0} y={0} width={width} height={height} />
      <Text
        x={0.8 * size}
        y={0.24 * height}
        anchor="start"
        text={
          dial
            ? `Wait ${dial.format(dial.value)}${isWide ? " for a response" : ""}, then…`
            : "After a timeout…"
        }
        size={size}
      />
      {dial ? (
        <>
          <path d={`M${start} ${y} H${end}`} strokeWidth={12} style={{ stroke: tint("orange") }} />
          <path
            d={`M${start} ${y} H${xOf(dial.value)}`}
            strokeWidth={12}
            style={{ stroke: color("orange") }}
          />
        </>
      ) : (
        <path
          d={`M${start + size} ${y} H${end} m-9 -7 l9 7 l-9 7`}
          strokeWidth={2}
          style={{ fill: "none", stroke: color("gray") }}
        />
      )}
      <At x={2 * size} y={y}>
        <Note size={2.4 * size} isRetry={false} />
      </At>
      <Handle setting="set timeout" at={(timeout) => [xOf(timeout), y]} isBare />
      <At x={width - 8 - button / 2}>
        <Clickable
          subject={{ type: "choice", label: "retry" }}
          x={-button / 2}
          y={8}
          width={button}
          height={height - 16}
        >
          <At y={0.26 * height} opacity={retried === "nothing" ? 0.3 : 1}>
            <Note size={2 * size} isRetry />
          </At>
          <Text y={0.6 * height} text={`retry\n${retried}`} size={size} />
          {RETRIED.map((option, i) => (
            <circle
              key={option}
              cx={(i - 1.5) * 0.7 * size}
              cy={0.845 * height}
              r={0.2 * size}
              style={{ fill: option === retried ? color("blue") : tint("gray", 0.5) }}
            />
          ))}
        </Clickable>
      </At>
    </>
  );
}

/** Draws premiere night's load as a line of people, from the origin to the right. */
export function Crowd({ width, isWide }: Props) {
  const dial = useEnvironment().dialFor("set load");
  if (!dial) return null;
  const size = isWide ? 54 : 28;
  const xOf = (load: number) => ((width - size) * load) / dial.stops.at(-1)!;
  return (
    <>
      <path
        d={`M0 ${-size / 2} H${width - size / 2}`}
        strokeWidth={12}
        style={{ stroke: tint("blue", 0.35) }}
      />
      {Array.from({ length: Math.floor(dial.value / PERSON) }, (_, i) => (
        <Person
          key={i}
          look={i + 1}
          x={xOf(PERSON * (i + 0.5))}
          y={-size / 2}
          size={size}
          mood="happy"
        />
      ))}
      <Handle setting="set load" at={(load) => [xOf(load) + size / 2, -size / 2]} isBare />
      <Chip
        y={18}
        anchor="start"
        text={`Load to admit: ${dial.format(dial.value)}`}
        size={isWide ? 17 : 13}
      />
    </>
  );
}
