/** The fans around a square in a park, and the messages that cross it. */
import type { Call, Crowd, Fan } from "../../../protocols/epidemic/crowd.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  color,
  Envelope,
  hueOf,
  Mark,
  SCENERY,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type Hue,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { FanWithPhone } from "./parts/Fan.tsx";
import { FAN_OUT, FanOut } from "./parts/FanOut.tsx";
import { ORDER, placesOf } from "./parts/places.ts";

type Props = PictureProps<Crowd>;

/** How far a reply's arrow curves away from the message that it answers. */
const REPLY_BEND = 40;

const roundAt = ({ facts, time }: Props): number =>
  Math.max(0, Math.floor((time - 1 - facts.start) / facts.period));

/** Draws the arrow that a message leaves behind. A lost message gets only partway. */
function Trace(props: { call: Call; isNamed: boolean; from: Point; to: Point; bend: number }) {
  const { call, isNamed, ...path } = props;
  const hue = hueOf(call.city ?? "");
  const named = (text: string | null) => (isNamed && text ? text : undefined);
  switch (call.result) {
    case "lost":
      return <Arrow {...path} hue="bad" width={1.5} progress={0.5} isLost isDashed />;
    case "asked":
      return <Arrow {...path} hue="orange" width={1.5} label={named("any news?")} />;
    case "wasted":
      return isNamed ? (
        <>
          <Arrow {...path} hue={hue} width={3} label={named(call.city)} labelAt={0.25} />
          <Arrow
            from={path.to}
            to={path.from}
            bend={REPLY_BEND - path.bend}
            width={3}
            label="already knew"
            labelAt={0.3}
          />
        </>
      ) : (
        <g opacity={0.3}>
          <Arrow {...path} width={1.5} />
        </g>
      );
    case "repair":
      return <Arrow {...path} hue="blue" width={4} label={named(`compared: ${call.city}`)} />;
    case "news":
      return <Arrow {...path} hue={hue} width={4} label={named(call.city)} />;
  }
}

/** Draws the messages that have ended, and then the ones in flight. */
function Messages(props: Props) {
  const { facts, messages } = props;
  const { you, dialFor } = useEnvironment();
  const { path, cx, cy } = placesOf(props);
  const focus = you ?? facts.focus;
  const matters = ({ from, to }: { from: string; to: string }) =>
    focus === null || from === focus || to === focus;
  const recent = facts.calls.filter((call) => call.round === roundAt(props) && matters(call));
  const useful = recent.filter(({ result }) => result === "news" || result === "repair");
  // A close look at one fan shows only the message that changed something, if there is one.
  const isSettled = focus !== null && useful.length > 0;
  const flying = messages.filter(
    (one) => one.fate === "flying" && one.label !== "new to me" && matters(one) && !isSettled,
  );
  const isDead = facts.fans.every(({ state }) => state !== "infective");
  const current = isSettled || isDead || (focus !== null && flying.length > 0) ? useful : recent;
  const calls =
    facts.view === "trail" ? facts.calls.filter(({ result }) => result === "news") : current;
  const wasted = calls.filter(({ result }) => result === "wasted").length;
  // Questions from fans who already know aren't recorded, so only a round of pushes has a complete count.
  const hasCount = wasted >= 10 && calls.every(({ result }) => result !== "asked");
  const isQuiet = focus !== null || flying.length + calls.length === 1;
  const named = isQuiet && flying.length === 0 ? calls.at(-1) : undefined;
  return (
    <g>
      {calls.map((call, i) => (
        <Trace key={i} call={call} isNamed={call === named} {...path(call.from, call.to)} />
      ))}
      {flying.map(({ id, label, progress, ...ends }, i) => {
        const { from, to, bend } = path(ends.from, ends.to);
        const [x, y] = along(from, to, progress, bend);
        const isNews = facts.fans.some(({ news }) => news?.city === label);
        const hue: Hue = isNews ? hueOf(label) : label === "any news?" ? "orange" : "gray";
        return (
          <g key={id}>
            {flying.length <= 4 && (
              <Arrow from={from} to={to} bend={bend} hue={hue} width={1.5} isDashed />
            )}
            {isQuiet && i === flying.length - 1 ? (
              <Chip x={x} y={y} text={label} hue={hue} look="solid" size={13} />
            ) : (
              <Envelope x={x} y={y} hue={hue} size={isNews ? 22 : 14} />
            )}
          </g>
        );
      })}
      {hasCount && (
        <Chip
          x={cx}
          y={dialFor(FAN_OUT) ? cy - 24 : cy}
          text={`Round ${roundAt(props)}: ${wasted} of ${calls.length} wasted`}
          size={props.width > 500 ? 17 : 13}
        />
      )}
    </g>
  );
}

/** Counts the fans in each state, in the order in which a fan goes through them, or names the rival updates. */
function Tally(props: Props) {
  const { facts, width } = props;
  const screens = new Map(
    facts.fans.flatMap((fan) => (fan.news ? [[screenOf(fan), fan.news]] : [])),
  );
  const updates = [...screens].toSorted((a, b) => a[1].written - b[1].written).slice(-2);
  if (updates.length > 1)
    return updates.map(([text, { city }], i) => (
      <Chip
        key={text}
        x={width / 2 + (i - 0.5) * 170}
        y={18}
        text={text}
        hue={hueOf(city)}
        look="solid"
      />
    ));
  const hue = hueOf(updates[0]?.[1].city ?? "");
  const states = [
    { state: "susceptible", look: "open", hue: "gray" },
    { state: "infective", look: "solid", hue },
    ...(facts.k === null ? [] : [{ state: "removed", look: "soft", hue } as const]),
  ] as const;
  const hasRound = width > 500 || states.length < 3;
  const step = width > 500 ? 150 : 120;
  const left = width / 2 - (step * (states.length - (hasRound ? 2 : 1))) / 2;
  return (
    <g>
      {hasRound && <Text x={left - step} y={18} text={`Round ${roundAt(props)}`} size={17} />}
      {states.map(({ state, ...style }, i) => {
        const count = facts.fans.filter((fan) => fan.state === state).length;
        const text = `${count} ${state}`;
        return <Chip key={state} x={left + i * step} y={18} text={text} size={13} {...style} />;
      })}
    </g>
  );
}

/** Returns what a fan's screen says. */
const screenOf = ({ news }: Fan): string =>
  news ? `${news.city}, ${(news.written / 1e6).toFixed(1)} s` : "no news";

function Picture(props: Props) {
  const { facts, width, height, deciding } = props;
  const { isForChild, isCut, you } = useEnvironment();
  const { isFew, size, cx, cy, ix, iy, place, edge } = placesOf(props);
  const fence = ORDER.map((number) => `n${number}`)
    .filter((id) => facts.fans.length === ORDER.length && isCut("n1", id))
    .map((id) => along(edge(id), [cx, cy], 0.08));
  const isDead = facts.newest !== null && facts.fans.every(({ state }) => state !== "infective");
  const player = facts.fans.find(({ id }) => id === you);
  return (
    <g>
      <rect
        width={width}
        height={height}
        rx={14}
        style={{ fill: isForChild ? SCENERY.sky : SCENERY.grass }}
      />
      <rect
        x={cx - ix - 8}
        y={cy - iy}
        width={2 * ix + 16}
        height={2 * iy + 16}
        rx={0.7 * iy}
        strokeWidth={5}
        style={{
          fill: isForChild ? SURFACE : SCENERY.paper,
          stroke: isForChild ? tint("blue", 0.25) : SCENERY.sand,
        }}
      />
      {!isFew && <Tally {...props} />}
      {player && deciding === null && facts.k !== null && (
        <Chip
          x={cx}
          y={18}
          text={
            player.state === "removed"
              ? "You stopped spreading it"
              : `Wasted in a row: ${player.wasted} of ${facts.k}`
          }
          hue="blue"
        />
      )}
      {fence.length > 0 && (
        <g>
          <polyline
            points={fence.join(" ")}
            strokeWidth={5}
            strokeDasharray="10 9"
            style={{ fill: "none", stroke: color("bad") }}
          />
          <Chip x={cx + 0.45 * ix} y={cy - 0.4 * iy} text="partition" hue="bad" />
        </g>
      )}
      {facts.fans.map((fan) => {
        const [x, y] = place(fan.id);
        const isHidden = deciding !== null && deciding !== fan.id;
        return (
          <At key={fan.id} x={x} y={y}>
            <FanWithPhone fan={fan} audience={facts} size={size} isHidden={isHidden} />
            {isDead && !deciding && fan.state !== "down" && fan.news?.written !== facts.newest && (
              <Mark kind="alert" x={-0.45 * size} y={-0.35 * size} size={0.45 * size} />
            )}
            {isFew && !isHidden && <Chip y={size / 2 + 29} text={screenOf(fan)} size={13} />}
          </At>
        );
      })}
      <Messages {...props} />
      <At x={cx - (width > 500 ? 180 : 110)} y={cy + 0.35 * iy}>
        <FanOut pitch={width > 500 ? 66 : 36} size={width > 500 ? 34 : 17} hasPlate />
      </At>
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { fans }, deciding }) =>
    fans
      .filter(({ id }) => deciding === null || id === deciding)
      .map((fan) => `${fan.id} is ${fan.state} (${screenOf(fan)}).`)
      .join(" "),
  Picture,
} satisfies Drawing<Crowd>;
