/** The final challenge's calendar, which shows who joins or retires on each night. */
import { At, Chip, Clickable, Head, hueOf, Panel, Text, useEnvironment } from "../../kit/index.ts";
import { Hat, lookOf } from "./Props.tsx";

/** The index of each night's question in `final-challenge.md`, and the number of the server that each of its options picks. */
const NIGHTS = [
  { day: "Mon", question: 1, change: "in", servers: [5, 6] },
  { day: "Tue", question: 2, change: "out", servers: [1, 2, 3, 4] },
  { day: "Wed", question: 1, change: "in", servers: [6, 5] },
  { day: "Thu", question: 3, change: "out", servers: [1, 2, 3, 4] },
] as const;

/** Draws the calendar where the cooks usually stand, while the learner plans. */
export function Week({ isWide }: { readonly isWide: boolean }) {
  const { isPlanning, plan } = useEnvironment();
  if (!isPlanning) return null;
  const [left, top, width, height, head] = isWide ? [462, 340, 59, 104, 30] : [3, 283, 88, 45, 22];
  return NIGHTS.map(({ day, question, change, servers }, i) => {
    const server = servers[plan?.[question] ?? 0]!;
    const area = { x: 0, y: 0, width, height };
    // The servers’ colors skip number 5.
    const epoch = server < 5 ? server : server + 1;
    const x = isWide ? width / 2 : 59;
    return (
      <At key={day} x={left + i * (width + 4)} y={top}>
        <Panel {...area} />
        <Clickable subject={{ type: "choice", label: day }} {...area}>
          <Text x={x} y={11} text={day} size={13} />
          <At x={isWide ? x : 18} y={isWide ? 56 : 28}>
            <Head look={lookOf(epoch)} size={head} mood={change === "in" ? "happy" : "neutral"} />
            <Hat hue={hueOf(epoch)} size={head} />
          </At>
          <Chip
            x={x}
            y={height - 14}
            text={`s${server} ${change}`}
            hue={hueOf(epoch)}
            look={change === "in" ? "solid" : "open"}
            size={13}
          />
        </Clickable>
      </At>
    );
  });
}
