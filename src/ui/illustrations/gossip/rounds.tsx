/** One column per round, with the fans who know at the bottom and the stragglers on top. */
import type { Rounds } from "../../../protocols/epidemic/crowd.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Explained,
  Head,
  hueOf,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Smiley } from "./parts/Face.tsx";
import { FAN_OUT, FanOut } from "./parts/FanOut.tsx";
import { Postage } from "./parts/Postage.tsx";
import { Stadium } from "./parts/Stadium.tsx";

const KNOWS = hueOf("Oslo");

/** Returns the number of columns that push usually needs, so that the columns don't move. */
const usualFor = (total: number): number => (total <= 20 ? 9 : total <= 100 ? 13 : 19);

/** Draws a labeled bracket under the rounds of one phase. */
function Phase(props: { from: number; to: number; y: number; text: string; hue: typeof KNOWS }) {
  const { from, to, y, text, hue } = props;
  return (
    <g>
      <path
        d={`M${from + 4} ${y} v7 H${to - 4} v-7`}
        strokeWidth={3}
        style={{ fill: "none", stroke: color(hue) }}
      />
      <Text x={(from + to) / 2} y={y + 30} text={text} hue={hue} size={to - from > 250 ? 16 : 13} />
    </g>
  );
}

/** Draws a checkered flag whose pole stands on the origin. */
function FinishFlag() {
  return (
    <>
      <path
        d="M0 0 V-80 h36 v27 H0"
        strokeWidth={2}
        style={{ fill: "none", stroke: color("ink") }}
      />
      <path
        d="M0 -75.5 h36 M9 -66.5 h27 M0 -57.5 h36"
        strokeWidth={9}
        strokeDasharray="9 9"
        strokeLinecap="butt"
        style={{ stroke: color("ink") }}
      />
    </>
  );
}

function Chart({
  facts: { total, informed, race },
  width,
  height,
  hasPhases,
}: PictureProps<Rounds> & { hasPhases: boolean }) {
  const { isForChild, dialFor } = useEnvironment();
  const isWide = width > 500;
  // The toy is about the finish line and the cost, so its columns count only the last few stragglers.
  const isToy = race !== undefined && Boolean(dialFor(FAN_OUT));
  // A narrow chart has room to name its rows only if it has few columns.
  const hasRowNames = isWide || total <= 20;
  const left = isWide ? 76 : hasRowNames ? 58 : 6;
  const step = (width - left - 6) / Math.max(usualFor(total), informed.length);
  const [top, bottom] = [26, height - (hasPhases ? 100 : race ? 24 : 42)];
  const axis = bottom + (race ? 12 : 31);
  const unit = (bottom - top) / total;
  const hasFaces = total === 20 && height > 250;
  const face = Math.min(0.42 * step, 2 * unit);
  const half = informed.findIndex((count) => 2 * count > total);
  const turn = left + step * (half + 1);
  const nameSize = isWide ? 15 : 13;
  // Without a margin for the row names, the axis gives up its first numbers and most of the crowded ones.
  const hasTick = (round: number) =>
    hasRowNames || (step * round > 44 && (step > 24 || round % 2 === 0));
  const fits = (count: number, round: number) =>
    8.2 * `${count}`.length < step || (round === informed.length - 1 && count === 0);
  return (
    <g>
      <rect width={width} height={height} rx={14} style={{ fill: SCENERY.paper }} />
      {hasRowNames ? (
        <g>
          {isToy ? (
            <Text
              x={8}
              y={(top + bottom) / 2}
              text={`${isForChild ? "Kids" : "Fans"}\nwho\nknow`}
              anchor="start"
              hue={KNOWS}
              size={nameSize}
            />
          ) : (
            <Text x={8} y={14} text="Not yet" anchor="start" hue="orange" size={nameSize} />
          )}
          {!race && (
            <Text x={8} y={bottom + 12} text="Know" anchor="start" hue={KNOWS} size={nameSize} />
          )}
          <Text x={8} y={axis} text="Round" anchor="start" hue="gray" size={13} />
        </g>
      ) : (
        <g>
          <Text x={8} y={axis} text="Round" anchor="start" hue="gray" size={13} />
          {total > 100 && half > 0 && (
            <>
              <Text x={turn + step} y={14} text="Not yet:" anchor="end" hue="orange" size={13} />
              <Text
                x={turn - 3.6 * step}
                y={bottom + 12}
                text="know"
                anchor="start"
                hue={KNOWS}
                size={13}
              />
            </>
          )}
        </g>
      )}
      {informed.map((count, round) => {
        const level = bottom - unit * Math.min(count, total);
        const bar = { x: -0.42 * step, width: 0.84 * step, rx: 4 };
        // A large crowd's column shows only the smaller of its two counts, which is the one that changes fast.
        const [hasKnown, hasMissing] =
          total > 100 ? [2 * count <= total, 2 * count > total] : [!race, !isToy];
        const size = hasPhases && total <= 20 ? 17 : 13;
        return (
          <At key={round} x={left + step * (round + 0.5)}>
            {hasFaces ? (
              Array.from({ length: total }, (_, i) => (
                <At
                  key={i}
                  x={((i % 2) - 0.5) * face}
                  y={bottom - 2 * unit * (Math.floor(i / 2) + 0.5)}
                >
                  <Smiley hue={i < count ? KNOWS : null} size={face} />
                </At>
              ))
            ) : (
              <>
                <rect
                  {...bar}
                  y={top}
                  height={bottom - top}
                  style={{ fill: tint("orange", 0.25) }}
                />
                <rect {...bar} y={level} height={bottom - level} style={{ fill: color(KNOWS) }} />
              </>
            )}
            {hasMissing && fits(total - count, round) && (
              <Explained
                as="Not yet: fans without the update after that round"
                forChild="Waiting: kids who haven’t heard"
              >
                <Text y={14} text={`${total - count}`} hue="orange" size={size} />
              </Explained>
            )}
            {isToy && isWide && count < total && total - count < 10 && (
              <Chip y={top + 28} text={`${total - count}\nleft`} hue="orange" size={13} />
            )}
            {hasKnown && fits(count, round) && (
              <Explained
                as="Know: fans with the update after that round"
                forChild="Know: kids who have heard"
              >
                <Text y={bottom + 12} text={`${count}`} hue={KNOWS} size={size} />
              </Explained>
            )}
            {hasTick(round) && <Text y={axis} text={`${round}`} hue="gray" size={13} />}
          </At>
        );
      })}
      {race && informed.at(-1) === total && informed.length < usualFor(total) && (
        <At x={left + step * (informed.length + 0.1)} y={bottom} scale={step / 48}>
          <FinishFlag />
          {isWide && (
            <>
              <Text
                x={24}
                y={-34}
                text={`${informed.length - 1}`}
                hue={KNOWS}
                size={24}
                weight={800}
              />
              <Text x={25} y={-12} text={isForChild ? "turns" : "rounds"} hue={KNOWS} size={13} />
            </>
          )}
        </At>
      )}
      {hasPhases && half > 0 && (
        <g>
          <Phase
            from={left}
            to={turn}
            y={bottom + 42}
            hue={KNOWS}
            text={`Doubling:\nlog₂ N ≈ ${Math.round(Math.log2(total))} rounds`}
          />
          <Phase
            from={turn}
            to={width - 6}
            y={bottom + 42}
            hue="orange"
            text={
              total > 20
                ? `Stragglers:\n${informed.length - 1 - half} of the rounds`
                : "Stragglers:\na slow finish"
            }
          />
        </g>
      )}
    </g>
  );
}

/** The height of the row of peers in the toy. */
const PEERS = 46;

const RULES = {
  push: "Have news? Tell it.",
  pull: "Ask for news, even\nif you have some.",
  "push-pull": "Have news? Tell it.\nNo news? Ask for it.",
};

/** Draws one contact: a push has one arrow, and a pull has a question and an answer. */
function Exchange({ mode, length }: { mode: keyof typeof RULES; length: number }) {
  const y = mode === "push" ? 0 : 10;
  return (
    <g>
      <Head look={0} size={28} mood="happy" />
      <Head look={3} x={length} size={28} mood="neutral" />
      {mode !== "push" && (
        <Arrow
          from={[length, -y]}
          to={[0, -y]}
          gap={20}
          hue="orange"
          label="any news?"
          labelAt={0.3}
        />
      )}
      <Arrow
        from={[0, 1.3 * y]}
        to={[length, 1.3 * y]}
        gap={20}
        hue={KNOWS}
        label="Oslo"
        labelAt={mode === "push" ? 0.5 : 0.25}
      />
    </g>
  );
}

/** Draws the chart, and above it a dot for each member if the facts have them. */
function Picture(props: PictureProps<Rounds>) {
  const { facts, width, height } = props;
  const { seats, race } = facts;
  const { isForChild, dialFor } = useEnvironment();
  const isWide = width > 500;
  // The phases' labels are formulas, which children don't see.
  const hasPhases = !isForChild && height > 250;
  if (race)
    return (
      <>
        <rect width={width} height={height} rx={14} style={{ fill: SCENERY.paper }} />
        <At y={PEERS}>
          <Chart {...props} height={height - PEERS} hasPhases={false} />
        </At>
        {dialFor(FAN_OUT) ? (
          <>
            <At x={isWide ? 186 : 18} y={PEERS - 7}>
              <FanOut
                pitch={isWide ? 56 : 40}
                size={isWide ? 28 : 20}
                alsoAsks={race.mode === "push-pull"}
              />
            </At>
            <At x={width - 8} y={PEERS + (isWide ? 15 : 17)}>
              <Postage sent={race.sent} size={isWide ? 18 : 13} />
            </At>
          </>
        ) : (
          <At x={isWide ? 240 : 24} y={25}>
            <Exchange mode={race.mode} length={isWide ? 200 : 190} />
          </At>
        )}
        {isWide && <Text x={12} y={23} anchor="start" text={RULES[race.mode]} size={14} />}
        <Chip
          x={width - 8}
          y={23}
          anchor="end"
          text={`${race.sent.toLocaleString("en-US")}${isWide ? " " : "\n"}message${race.sent === 1 ? "" : "s"}`}
          hue="blue"
          size={isWide ? 17 : 13}
        />
      </>
    );
  if (!seats) return <Chart {...props} hasPhases={hasPhases} />;
  const top = Math.min(0.42 * height, 0.26 * width);
  return (
    <>
      <rect width={width} height={height} rx={14} style={{ fill: SCENERY.paper }} />
      <Stadium seats={seats} hue={KNOWS} width={width} height={top} />
      <At y={top}>
        <Chart {...props} height={height - top} hasPhases={hasPhases} />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) =>
    `Of ${facts.total} nodes, this many know after each round: ${facts.informed.join(", ")}.`,
  Picture,
} satisfies Drawing<Rounds>;
