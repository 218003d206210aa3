/** The theater: callers on the street, the gateway in its wall, and the services' booths in the lobby. */
import type { Booth, Theater } from "../../../protocols/api-gateway/theater.ts";
import {
  along,
  At,
  Bubble,
  Chip,
  Clickable,
  Emblem,
  Envelope,
  Explained,
  FAINT,
  hueOf,
  Link,
  Panel,
  useEnvironment,
} from "../kit/index.ts";
import type { Drawing, Hue, PictureProps, Point, Traveler } from "../kit/index.ts";
import { Building, Carpet } from "./parts/Building.tsx";
import { Caller, Entrance, Queue } from "./parts/Cast.tsx";
import { Allowance, Verdicts, VERDICTS } from "./parts/Controls.tsx";
import { Desk } from "./parts/Desk.tsx";
import { Gauge } from "./parts/Gauge.tsx";
import { Marquee } from "./parts/Marquee.tsx";
import { isBreached, isBuried, remarkOn } from "./parts/outcome.ts";
import { Stand } from "./parts/Stand.tsx";
import { Takings } from "./parts/Takings.tsx";

const WIDE = { caller: 56, person: 58, wall: 300, gate: 112, booth: 100, queue: 200, desk: 140 };
const NARROW = { caller: 32, person: 36, wall: 158, gate: 78, booth: 76, queue: 84, desk: 104 };
/** The limiters are compared from this time on, in simulated µs, just before the first minute ends. */
const REMATCH = 59e6;
/** In the final challenge, only the round in which Bot pays runs between this time and the rematch. */
const PAYING = 19e6;
const MOST_REJECTED = 21;
/** A status that starts with 4 is the gateway doing its job, and one that starts with 5 is a failure. */
const ERROR_HUES: Readonly<Record<string, Hue>> = { "4": "gray", "5": "bad" };
const LIMITER = { type: "choice", label: "limiter" } as const;
/** The options of the third question in final-challenge.md. */
const LIMITERS = ["fixed window", "token bucket", "sliding log"];

interface PathProps {
  readonly a: string;
  readonly b: string;
  readonly from: Point;
  readonly to: Point;
  readonly messages: readonly Traveler[];
  readonly hasLabel: boolean;
}

/** Draws a link. The bot's messages are too many to label, so its requests are a stream of envelopes. */
function Path({ messages, ...link }: PathProps) {
  const { a, b, from, to } = link;
  const own = messages.filter((one) => [a, b].includes(one.from) && [a, b].includes(one.to));
  const isFromBot = (one: Traveler): boolean => a === "bot" || one.value === "bot";
  const flying = own.filter(({ fate }) => fate === "flying");
  const isFlood = flying.length > 2;
  // A flood's responses would hide its requests, and the heap already counts the rejections.
  const drawn = isFlood ? flying.filter((one) => one.from === a) : flying;
  const isCrowded = own.some(isFromBot) || flying.length > 1;
  return (
    <>
      <Link {...link} messages={isCrowded ? [] : own} isBare />
      {isCrowded &&
        drawn.slice(-50).map(({ id, from: sender, progress, label, value }) => {
          const [x, y] = along(from, to, sender === a ? progress : 1 - progress);
          const hue = ERROR_HUES[label.charAt(0)] ?? (value ? hueOf(value) : "good");
          const scatter = isFlood ? ((id * 7) % 23) - 11 : 0;
          return <Envelope key={id} x={x} y={y + scatter} hue={hue} size={isFlood ? 16 : 24} />;
        })}
    </>
  );
}

/** Returns a service's emblem. The new version sparkles until its failures reveal a bug. */
function emblemOf(booth: Booth, facts: Theater): string {
  const { id, ok, failed } = booth;
  if (isBuried(booth, facts)) return "fire";
  if (id === "films2") return failed > ok ? "ant" : "sparkles";
  return id === "tickets" ? "admission-tickets" : "clapper-board";
}

/** Returns what Alice says when her request times out, or when she's served despite a flood. */
function verdictOf({ visits, throttled }: Theater) {
  const status = visits["alice"]?.status;
  if (status === "504") return { text: "I got nothing!", hue: "bad" } as const;
  return status === "200" && throttled > 20
    ? ({ text: "I got mine!", hue: "good" } as const)
    : null;
}

function Picture(props: PictureProps<Theater>) {
  const { facts, width } = props;
  const { isForChild, isChallenge, isPlanning, plan, actionOn, isCutEitherWay } = useEnvironment();
  // The request that the learner decides about is drawn as a token instead.
  const pending = VERDICTS.some((label) => actionOn({ type: "choice", label }))
    ? props.messages.findLast(({ fate, to }) => fate === "flying" && to === props.deciding)
    : undefined;
  const messages = props.messages.filter(
    (one) => !pending || (one !== pending && one.fate === "flying"),
  );
  const box = width > 500 ? WIDE : NARROW;
  const hasDesk = props.height > 300;
  const height = hasDesk ? props.height - box.desk - 8 : props.height;
  // Eve leaves once the story moves on to the bot.
  const isBotBusy =
    facts.bursts.some(({ client }) => client === "bot") ||
    messages.some(({ from }) => from === "bot");
  const rival = "eve" in facts.visits && !isBotBusy ? "eve" : "bot";
  const callers = facts.isLab ? ["alice", "eve", "bot"] : ["alice", rival];
  const booths = hasDesk || facts.isLab ? facts.booths : facts.booths.slice(1, 2);
  const rowOf = (i: number, count: number): number => (height * (i + 0.5)) / count;
  const gateHeight = Math.min(1.35 * box.gate, height / facts.gates.length - 22);
  // A child's gates wear a face on their corner, which needs room at the top.
  const gateShift = isForChild && facts.gates.length > 1 ? 4 : -4;
  const counter = width - box.booth - 8;
  const person = Math.min(box.person * 1.3, height / callers.length - (box === WIDE ? 46 : 40));
  const boothHeight = Math.min(0.85 * box.booth, height / booths.length - 12);
  // After a rejection, behind a queue, or ahead of a new request, an old message in the lobby would look like the answer.
  const isCalm =
    !messages.some(({ from, fate }) => from === "alice" && fate === "flying") &&
    facts.gates.every(({ isShut }) => !isShut) &&
    booths.every(({ waiting }) => waiting < 2);
  const inside =
    isCalm && props.deciding === null ? messages : messages.filter(({ fate }) => fate === "flying");
  const [street, lobby] = [box.wall - box.gate / 2, box.wall + box.gate / 2];
  const doorY = rowOf(0, facts.gates.length);
  const slotX = street - (box === WIDE ? 60 : 30);
  /** Returns the percentage of its path's requests that a service gets. */
  const shareOf = (id: string): number =>
    id === "tickets" ? 100 : id === "films" ? 100 - (facts.canary ?? 0) : (facts.canary ?? 0);
  const isDropped = (id: string) => id === "films2" && facts.canary === 0;
  // Bot attacks only Films, so Tickets fades away, along with its carpets and links.
  const isAside = (id: string): boolean =>
    id === "tickets" &&
    isBotBusy &&
    facts.canary === null &&
    !facts.isLab &&
    !isChallenge &&
    facts.visits["alice"]?.path !== "tickets";
  const paths = facts.gates.flatMap(({ id: gate }, g): Omit<PathProps, "hasLabel">[] => {
    const y = rowOf(g, facts.gates.length);
    const outer = callers.map((id, i) => ({
      a: id,
      b: gate,
      from: [box.caller + 0.8 * person, rowOf(i, callers.length) - 8] as const,
      to: [street, y + 14 * (i - (callers.length - 1) / 2)] as const,
      messages,
    }));
    const inner = booths.map(({ id }, i) => ({
      a: gate,
      b: id,
      from: [lobby, y] as const,
      to: [counter, rowOf(i, booths.length)] as const,
      messages: inside,
    }));
    return [...outer, ...inner.filter(({ b }) => !isAside(b))];
  });
  const isPaying = isChallenge === true && props.time > PAYING && props.time < REMATCH;
  const remark = box === WIDE && hasDesk && callers.length === 2 && remarkOn(facts, isPaying);
  // On a phone, a second gateway takes the place of Alice's bubble.
  const verdict =
    !facts.isLab && !pending && (box === WIDE || facts.gates.length === 1) && verdictOf(facts);
  const heap = Math.min(MOST_REJECTED, Math.ceil(facts.throttled / 7));
  return (
    <>
      {/* While the learner plans, the limit bar takes the place of the curtain. */}
      <Building
        width={width}
        height={height}
        wall={box.wall}
        half={0.36 * box.gate}
        hasCurtain={!isPlanning}
      />
      {box === WIDE && hasDesk && !facts.isLab && props.deciding === null && !isPlanning && (
        <At x={lobby + 100}>
          <Marquee facts={facts} />
        </At>
      )}
      {/* A carpet leads to each service, and its width shows a canary's split. */}
      {facts.gates.map((_, g) =>
        booths.map(
          ({ id }, i) =>
            !isAside(id) && (
              <Carpet
                key={`${g} ${id}`}
                from={[lobby - 10, rowOf(g, facts.gates.length)]}
                to={[counter + 10, rowOf(i, booths.length)]}
                width={(0.4 * boothHeight * shareOf(id)) / 100 / facts.gates.length}
              />
            ),
        ),
      )}
      {/* With two gateways, the links cross, so every line goes under every message. */}
      {paths.map(
        ({ a, b, from, to }) =>
          !isCutEitherWay(a, b) && (
            <polyline
              key={a + b}
              points={[from, to].join(" ")}
              strokeWidth={2}
              style={{ stroke: FAINT }}
            />
          ),
      )}
      {paths.map((path) => (
        <Path key={path.a + path.b} {...path} hasLabel={!isForChild && box === WIDE} />
      ))}
      {facts.throttled > 1 && (
        <At x={box.wall - box.gate / 2 - 4} y={height - 14}>
          <Explained
            as="Pile of envelopes: requests that were rejected with a 429"
            forChild="Pile of envelopes: questions that were stopped at the door"
          >
            {Array.from({ length: box === WIDE ? heap : Math.min(heap, 6) }, (_, i) => (
              <At
                key={i}
                x={-12 - 15 * (i % (box === WIDE ? 7 : 3))}
                y={-20 - 9 * Math.floor(i / (box === WIDE ? 7 : 3))}
                rotate={((i * 53) % 70) - 35}
              >
                <Envelope hue={hueOf("bot")} size={18} />
              </At>
            ))}
          </Explained>
          <Chip
            x={box === WIDE || facts.gates.length > 1 ? 0 : 32}
            anchor="end"
            text={`${facts.throttled} ${isForChild ? "stopped" : isPaying ? "lost sales" : "rejected"}`}
            hue={isPaying ? "warning" : "gray"}
            look="solid"
            size={13}
          />
        </At>
      )}
      {callers.map((id, i) => (
        <At key={id} x={box.caller} y={rowOf(i, callers.length) - 4}>
          <Caller id={id} facts={facts} size={person} />
        </At>
      ))}
      {/* A phone has no room for a label on Eve's request, so its key appears below her link. */}
      {box === NARROW &&
        !isForChild &&
        !facts.isLab &&
        facts.visits["eve"]?.status === "waiting" &&
        !pending && (
          <Chip
            x={street - 8}
            y={rowOf(1, 2) + 16}
            text={`key ${facts.visits["eve"].apiKey}`}
            size={13}
          />
        )}
      {remark && <Bubble x={box.caller} y={rowOf(1, 2) - 55} text={remark} size={13} />}
      {facts.gates.map((gate, g) => (
        <At key={gate.id} x={box.wall} y={rowOf(g, facts.gates.length) + gateShift}>
          <Entrance
            isHidden={props.deciding !== null && props.deciding !== gate.id}
            isUndecided={props.deciding !== null}
            isBreached={isBreached(facts)}
            gate={gate}
            width={box.gate}
            height={gateHeight}
          />
        </At>
      ))}
      {verdict && (
        <Bubble
          {...verdict}
          x={box.caller + 0.4 * person}
          y={Math.max(box === WIDE ? 17 : 14, rowOf(0, 2) - 0.6 * person)}
          side="right"
          size={box === WIDE ? 16 : 13}
        />
      )}
      <Clickable
        subject={{ type: "choice", label: "wall" }}
        x={street - 5}
        y={2}
        width={box.gate + 10}
        height={height - 4}
      />
      {booths.map((booth, i) => (
        <At
          key={booth.id}
          x={counter}
          y={rowOf(i, booths.length)}
          opacity={isAside(booth.id) ? 0.35 : 1}
        >
          {!facts.isLab &&
            facts.canary !== null &&
            booth.id !== "tickets" &&
            booth.waiting < 2 &&
            box === WIDE && (
              <Chip
                x={-10}
                anchor="end"
                text={isDropped(booth.id) ? "rolled back" : `${shareOf(booth.id)}%`}
                hue="gray"
                size={17}
              />
            )}
          <At x={-8}>
            <Queue
              booth={booth}
              isBuried={isBuried(booth, facts)}
              length={box.queue}
              waited={props.time - (facts.visits["alice"]?.forwardedAt ?? -Infinity)}
            />
          </At>
          <Stand
            id={booth.id}
            x={box.booth / 2}
            width={box.booth}
            height={boothHeight}
            hue={isBuried(booth, facts) ? "bad" : isDropped(booth.id) ? "gray" : "blue"}
          >
            <Emblem
              name={isDropped(booth.id) ? "construction" : emblemOf(booth, facts)}
              size={0.8 * (boothHeight - 26)}
            />
          </Stand>
        </At>
      ))}
      {isPaying && !isPlanning && (
        <At x={counter} y={height - (box === WIDE ? 16 : 11)}>
          <Takings gates={facts.gates} length={counter - lobby} booth={box.booth} />
        </At>
      )}
      <At x={lobby + 10}>
        {!hasDesk && !facts.isLab && !isChallenge && props.time > REMATCH && (
          <Gauge facts={facts} length={width - lobby - 18} />
        )}
        <Allowance facts={facts} length={isChallenge ? counter - lobby - 26 : width - lobby - 26} />
      </At>
      {pending && (
        <Verdicts
          sender={pending.from}
          door={[street - 26, doorY + (facts.gates.length > 1 ? 28 : 0)]}
          places={[
            [(lobby + counter) / 2, doorY],
            [slotX, height - 26],
            [slotX, 26],
          ]}
          isWide={box === WIDE}
        />
      )}
      {hasDesk && (
        <At y={height + 7}>
          <Panel x={1} y={0} width={width - 2} height={box.desk} />
          <Clickable subject={LIMITER} x={2} y={1} width={width - 4} height={box.desk - 2}>
            <Desk {...props} height={box.desk} />
            {box === WIDE && actionOn(LIMITER) && (
              <Chip
                x={lobby + 16}
                y={-12}
                anchor="start"
                text={`Rate limiter: ${LIMITERS[plan?.[2] ?? 0]!}`}
                hue="blue"
                look="solid"
                size={16}
              />
            )}
          </Clickable>
        </At>
      )}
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
  describe: ({ facts: { gates, throttled, booths }, deciding, plan }) =>
    plan
      ? `The entrance limits requests with a ${LIMITERS[plan[2] ?? 0]!}.`
      : `Let in: ${gates.map(({ id, forwarded }) => (deciding === null || deciding === id ? forwarded : "unknown")).join(" and ")}. Over the limit: ${throttled}. Waiting at films: ${booths[1]!.waiting}.`,
  Picture,
} satisfies Drawing<Theater>;
