/** The hit rate, above a timeline on which each query starts a copy that lasts for one TTL. */
import type { Lifetimes } from "../../../protocols/caching/metrics.ts";
import { At, color, EDGE, Emblem, Handle, Panel, Text, tint } from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";
import { Reads } from "./parts/Reads.tsx";

const SECOND = 1e6;
/** The seconds that the timeline covers, from the first query on. */
const SPAN = 20;
const PANEL = 150;
const BAR = { y: 68, height: 34, rx: 5 };

function Picture(props: PictureProps<Lifetimes>) {
  const { facts, width, height, time } = props;
  const { ttl, asked } = facts;
  const isWide = width > 500;
  const xOf = (seconds: number) => 22 + ((width - 44) * Math.min(SPAN, seconds)) / SPAN;
  const since = (at: number) => (at - (asked[0] ?? at)) / SECOND;
  return (
    <>
      <Reads {...props} height={height - PANEL - 8} />
      <At y={height - PANEL - 1}>
        <Panel x={1} y={0} width={width - 2} height={PANEL} />
        <Text
          x={width / 2}
          y={18}
          text={`Each query buys a copy that lasts ${ttl} s`}
          size={isWide ? 18 : 14}
        />
        {asked.map(since).map((start, i) => {
          const until = (end: number) => Math.max(0, xOf(end) - xOf(start));
          return (
            <At key={i} x={xOf(start)}>
              <rect
                {...BAR}
                width={until(start + ttl)}
                strokeWidth={2}
                style={{ fill: tint("good"), stroke: color("good") }}
              />
              <rect
                {...BAR}
                width={until(Math.min(start + ttl, since(time)))}
                style={{ fill: tint("good", 0.6) }}
              />
              <path d="M0 58 v48" strokeWidth={4} style={{ stroke: color("purple") }} />
              <Emblem name="receipt" y={47} size={28} />
            </At>
          );
        })}
        <path d={`M${xOf(0)} 114 H${xOf(SPAN)}`} strokeWidth={2} style={{ stroke: EDGE }} />
        {[0, 5, 10, 15, SPAN].map((seconds) => (
          <Text key={seconds} x={xOf(seconds)} y={130} text={`${seconds} s`} hue="gray" />
        ))}
        <Handle setting="set ttl" at={(seconds) => [xOf(seconds), BAR.y + BAR.height / 2]} isBare />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `Each copy lasts ${facts.ttl} s, and every 1,000 reads cause ${facts.queries} queries.`,
  Picture,
} satisfies Drawing<Lifetimes>;
