/** Five fans ride the subway under the other fifteen. In the child's story, they are in a snowed-in house. */
import type { Call, Crowd, Fan } from "../../../protocols/epidemic/crowd.ts";
import {
  along,
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Envelope,
  hueOf,
  Person,
  SCENERY,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { FanWithPhone, lookFor, moodFor } from "./parts/Fan.tsx";
import { Hat } from "./parts/Hat.tsx";
import { Skyline } from "./parts/Skyline.tsx";
import { SNOWY_GROUND } from "./parts/Venue.tsx";

type Props = PictureProps<Crowd>;

/** The riders, in an order that keeps their comparisons from crossing. */
const RIDERS = ["n20", "n19", "n16", "n18", "n17"];
const QUESTIONS = new Set(["any news?", "compare"]);
const crosses = ({ from, to }: Pick<Call, "from" | "to">) =>
  RIDERS.includes(from) !== RIDERS.includes(to);

/** Returns where a fan's messages begin and end. */
function portOf(id: string, { width, height }: Props): Point {
  const seat = RIDERS.indexOf(id);
  return seat < 0
    ? [(width * Number(id.slice(1))) / 16, 0.31 * height]
    : [width * (0.17 + 0.165 * seat), 0.62 * height];
}

function Shelter({ width, height }: Props) {
  const { isForChild } = useEnvironment();
  return (
    <g transform={`scale(${width / 720} ${height / 450})`}>
      <rect
        width={720}
        height={450}
        rx={14}
        style={{ fill: isForChild ? SNOWY_GROUND : SCENERY.sand }}
      />
      <path d="M0 130 V14 Q0 0 14 0 H706 Q720 0 720 14 V130 Z" style={{ fill: SCENERY.sky }} />
      {!isForChild && <Skyline />}
      <rect y={126} width={720} height={10} style={{ fill: SCENERY.metal }} />
      {!isForChild && <rect y={262} width={720} height={172} style={{ fill: SCENERY.night }} />}
      <g strokeWidth={2} style={{ stroke: EDGE, fill: isForChild ? SCENERY.wood : SCENERY.metal }}>
        {isForChild ? (
          <path d="M44 426 V284 H676 V426 Z M24 284 L90 256 H630 L696 284 Z" />
        ) : (
          <>
            {[100, 140, 580, 620].map((x) => (
              <circle key={x} cx={x} cy={418} r={15} style={{ fill: EDGE }} />
            ))}
            <path d="M0 434 H720 M36 416 V300 Q36 282 56 282 H640 Q694 282 700 390 V416 Z" />
            <rect x={36} y={390} width={664} height={12} style={{ fill: color("orange") }} />
            <circle cx={680} cy={372} r={8} style={{ fill: SCENERY.sun }} />
          </>
        )}
        {RIDERS.map((id, i) => (
          <rect
            key={id}
            x={69 + 119 * i}
            y={292}
            width={106}
            height={86}
            rx={12}
            style={{ fill: SCENERY.paper }}
          />
        ))}
      </g>
    </g>
  );
}

function Passerby({
  fan,
  facts,
  size,
}: {
  readonly fan: Fan;
  readonly facts: Crowd;
  readonly size: number;
}) {
  return (
    <>
      {fan.state === "infective" && <circle r={0.54 * size} style={{ fill: SCENERY.sun }} />}
      <Person
        id={fan.id}
        look={lookFor(fan.id)}
        size={size}
        mood={moodFor(fan, facts)}
        shirt={fan.news ? hueOf(fan.news.city) : "gray"}
      />
      <Hat id={fan.id} size={size} />
    </>
  );
}

/** Draws the messages between the two groups: the ones in flight, and the latest round's outcomes. */
function Crossings(props: Props & { readonly calls: readonly Call[]; readonly isCutOff: boolean }) {
  const { calls, messages, isCutOff } = props;
  const flying = messages.filter(
    (one) => one.fate === "flying" && crosses(one) && RIDERS.includes(one.from),
  );
  return (
    <>
      {calls.map(({ from, to, result, city }, i) => (
        <Arrow
          key={i}
          from={portOf(from, props)}
          to={portOf(to, props)}
          hue={city ? hueOf(city) : "orange"}
          width={result === "repair" ? 5 : 2.5}
          isLost={isCutOff}
          progress={isCutOff ? 0.3 : 1}
        />
      ))}
      {flying.map(({ id, from, to, progress }) => {
        const [x, y] = along(portOf(from, props), portOf(to, props), progress);
        return <Envelope key={id} x={x} y={y} hue="orange" />;
      })}
    </>
  );
}

/** Draws the questions that a waiting rider asks another rider, as arcs over the train. */
function Asides(props: Props) {
  const { facts, messages, height } = props;
  const isWaiting = (id: string) => facts.fans.some((fan) => fan.id === id && !fan.news);
  const asides = messages.filter(
    ({ from, to, label }) =>
      RIDERS.includes(from) && RIDERS.includes(to) && isWaiting(from) && QUESTIONS.has(label),
  );
  return [...new Map(asides.map((one) => [one.from, one])).values()].map(
    ({ id, from, to, label, progress }) => {
      const [start, end] = [portOf(from, props), portOf(to, props)];
      return (
        <Arrow
          key={id}
          from={start}
          to={end}
          gap={10}
          bend={0.13 * height * Math.sign(end[0] - start[0])}
          hue="orange"
          width={2.5}
          progress={progress}
          label={label}
        />
      );
    },
  );
}

function streetTalkOf({ fans }: Crowd, latest: Call | undefined): string {
  if (latest?.result === "repair") return "Let’s compare everything… You missed this!";
  if (latest?.result === "asked") return "Nothing new to tell.";
  return fans.some(({ state }) => state === "infective")
    ? "Did you hear? Oslo!"
    : "Oslo? That’s old news.";
}

function Picture(props: Props) {
  const { facts, width, height } = props;
  const isCutOff = useEnvironment().isCut("n1", "n16");
  const [small, large, font] = width > 500 ? [52, 72, 19] : [28, 42, 13];
  const crossings = facts.calls.filter(
    (call) => crosses(call) && (call.result === "lost") === isCutOff,
  );
  const latest = crossings.at(-1);
  return (
    <>
      <Shelter {...props} />
      <Bubble
        x={width / 2}
        y={0.28 * height - small - 12}
        text={streetTalkOf(facts, latest)}
        size={font}
      />
      <Crossings
        {...props}
        isCutOff={isCutOff}
        calls={
          isCutOff ? crossings.slice(-4) : crossings.filter(({ round }) => round === latest?.round)
        }
      />
      {isCutOff && (
        <Chip x={width / 2} y={0.5 * height} text="No signal" hue="bad" look="solid" size={font} />
      )}
      {!isCutOff && <Asides {...props} />}
      {facts.fans.map((fan) => (
        <At
          key={fan.id}
          x={portOf(fan.id, props)[0]}
          y={RIDERS.includes(fan.id) ? 0.84 * height - large / 2 : 0.28 * height - small / 2}
        >
          {RIDERS.includes(fan.id) ? (
            <FanWithPhone fan={fan} audience={facts} size={large} />
          ) : (
            <Passerby fan={fan} facts={facts} size={small} />
          )}
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.fans
      .filter(({ id }) => RIDERS.includes(id))
      .map(({ id, news }) => `${id} ${news ? "has" : "hasn’t"} heard.`)
      .join(" "),
  Picture,
} satisfies Drawing<Crowd>;
