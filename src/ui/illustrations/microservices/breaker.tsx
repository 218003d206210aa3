/** A puzzle in which the learner is a circuit breaker, and has to notice when a dead service comes back. */
import { useState } from "react";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import {
  At,
  Chip,
  Emblem,
  ExampleTag,
  Explained,
  Mark,
  Panel,
  Person,
  Text,
  Timer,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Uniformed } from "./parts/Clerk.tsx";
import {
  CUSTOMERS,
  MAX_MISSED,
  MAX_TIMEOUTS,
  OUTAGES,
  play,
  type Move,
  type Result,
} from "./parts/probing.ts";
import { Floor, hueAt, Storefront } from "./parts/props.tsx";
import { Switch } from "./parts/Switch.tsx";

const FALLBACK = { emblem: "glowing-star", legend: "Fallback: bestsellers, with no call" } as const;
const LOOKS = {
  skipped: { mood: "neutral", ...FALLBACK },
  missed: { mood: "worried", ...FALLBACK },
  "timed-out": {
    mood: "sad",
    emblem: "hourglass-not-done",
    legend: "Timeout: the call tied up a thread for nothing",
  },
  served: { mood: "happy", emblem: "sparkles", legend: "Success: real recommendations" },
} as const;

const OPEN = {
  name: "Open",
  angle: 32,
  hue: "gray",
  news: "Bestsellers, with no wait. Is it back yet?",
} as const;
const STATES = {
  skipped: OPEN,
  missed: OPEN,
  "timed-out": {
    ...OPEN,
    hue: "warning",
    news: "The half-open test timed out, so it opens again.",
  },
  served: {
    name: "Closed",
    angle: 0,
    hue: "good",
    news: "It’s back! The breaker closes, and calls resume.",
  },
} as const;

const LOSSES = {
  "too-eager": "Too many timeouts. Space out your test calls.",
  "too-shy": `It was back, but you skipped ${MAX_MISSED + 1} more calls.`,
};

interface CrowdProps {
  readonly results: readonly Result[];
  /** How many customers the outage lasted. It's null while that's a secret. */
  readonly outage: number | null;
  readonly seat: number;
  readonly text: number;
}

/** Draws the customers in a row, each over what they got. */
function Crowd({ results, outage, seat, text }: CrowdProps) {
  const area = { y: -0.65 * seat, height: 1.85 * seat + text };
  const label = { y: 1.1 * seat + text / 2 - 3, size: text };
  return (
    <>
      {outage === null ? (
        <>
          <Panel x={results.length * seat} width={seat} {...area} hue="blue" />
          <Text x={(results.length + 0.5) * seat} text="Next" hue="blue" {...label} />
        </>
      ) : (
        <>
          <Panel x={0} width={outage * seat - 1} {...area} hue="bad" />
          <Panel x={outage * seat + 1} width={(CUSTOMERS - outage) * seat} {...area} hue="good" />
          <Text x={(outage * seat) / 2} text="Still down" hue="bad" {...label} />
          <Text x={((outage + CUSTOMERS) * seat) / 2} text="Back up" hue="good" {...label} />
        </>
      )}
      {Array.from({ length: CUSTOMERS }, (_, i) => {
        const result = results[i] ?? (results.includes("served") ? "served" : null);
        const look = result && LOOKS[result === "missed" && outage === null ? "skipped" : result];
        return (
          <At key={i} x={(i + 0.5) * seat}>
            <Person look={i} size={seat} mood={look?.mood ?? "neutral"} />
            {look && (
              <Explained as={look.legend}>
                <Emblem name={look.emblem} y={0.76 * seat} size={0.46 * seat} />
              </Explained>
            )}
          </At>
        );
      })}
    </>
  );
}

function Picture({ width, height }: PictureProps<null>) {
  const [attempt, setAttempt] = useState(0);
  const [moves, setMoves] = useState<readonly Move[]>([]);
  const outage = OUTAGES[attempt % OUTAGES.length]!;
  const { results, timeouts, ending } = play(moves, outage);
  const last = results.at(-1);
  const state = STATES[last ?? "skipped"];
  const loss = ending === null || ending === "found" ? null : LOSSES[ending];
  const streak = moves.length - 1 - moves.lastIndexOf("call");
  const news = streak > 1 ? `That’s ${streak} skips in a row. Is it back yet?` : state.news;
  const isWide = width > 500;
  const text = isWide ? 18 : 13;
  const stall = { width: isWide ? 190 : 122, height: 0.27 * height };
  const shop = { ...stall, width: isWide ? 190 : 96 };
  const gap = width - 28 - shop.width - stall.width;
  const button = { width: 0.44 * width, height: isWide ? 48 : 44 };
  const isUp = moves.length > outage;
  const restart = () => {
    setAttempt(attempt + 1);
    setMoves([]);
  };
  return (
    <>
      <Floor width={width} height={height} />
      <Cheer when={ending === "found"} />
      <Text x={14} y={19} anchor="start" text="Timeouts left:" size={text} />
      {Array.from({ length: MAX_TIMEOUTS }, (_, i) => (
        <At key={i} x={14 + text * (7.7 + 1.7 * i)} y={20}>
          {i < MAX_TIMEOUTS - timeouts ? (
            <Timer left={1} hue={hueAt("recs")} size={1.3 * text} />
          ) : (
            <Mark kind="cross" size={1.3 * text} />
          )}
        </At>
      ))}
      <ExampleTag x={width - 10} y={19} anchor="end" size={13} />
      <At x={14} y={46}>
        <Storefront {...shop} hue="orange" />
        <Text x={shop.width / 2} y={10 + text} text="shop" size={text} />
        <At x={shop.width / 2} y={0.71 * shop.height}>
          <Uniformed
            look={0}
            size={0.52 * shop.height}
            hue={hueAt("recs")}
            mood={last === "timed-out" ? "asleep" : "happy"}
          />
        </At>
        <At x={shop.width} y={0.62 * shop.height}>
          <Switch length={gap} angle={state.angle} hue={state.hue} />
          <Chip
            x={gap / 2}
            y={12 + text}
            text={state.name}
            hue={state.hue}
            look="solid"
            size={text}
          />
        </At>
        <At x={shop.width + gap}>
          <Storefront {...stall} hue={hueAt("recs")} isAlarmed={last === "timed-out"} />
          <Text x={stall.width / 2} y={10 + text} text="recs" size={text} />
          <Mark
            kind={last === "timed-out" ? "cross" : ending && isUp ? "check" : "unknown"}
            x={stall.width / 2}
            y={0.66 * stall.height}
            size={0.45 * stall.height}
          />
        </At>
      </At>
      <At x={isWide ? 40 : 10} y={0.52 * height}>
        <Crowd
          results={results}
          outage={ending && outage}
          seat={(width - (isWide ? 80 : 20)) / CUSTOMERS}
          text={isWide ? 15 : 13}
        />
      </At>
      <g aria-live="polite">
        <Chip
          x={width / 2}
          y={height - (isWide ? 88 : 76)}
          text={loss ?? (last ? news : "Calls keep timing out, so the breaker opened.")}
          hue={loss ? "bad" : state.hue}
          size={text}
        />
      </g>
      <At x={width / 2} y={height - 10 - button.height / 2}>
        {ending ? (
          <Button label="Try a new outage" {...button} onPress={restart}>
            <Text text="Try a new outage" size={text + 1} />
          </Button>
        ) : (
          (["skip", "call"] as const).map((move, i) => {
            const label = move === "skip" ? "Skip the call" : "Make a test call";
            return (
              <At key={move} x={(i - 0.5) * (button.width + 12)}>
                <Button label={label} {...button} onPress={() => setMoves([...moves, move])}>
                  <Text text={label} size={text + 1} />
                </Button>
              </At>
            );
          })
        )}
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    `In this example, recs is down for a while. For each customer, you can skip the call or make it. You can afford ${MAX_TIMEOUTS} timeouts.`,
  Picture,
} satisfies Drawing<null>;
