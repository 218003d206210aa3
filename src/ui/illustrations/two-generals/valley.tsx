/** Two camps, the city between them, and the road on which messengers run or are captured. */
import type { Valley } from "../../../protocols/two-generals/valley.ts";
import {
  At,
  Chip,
  Clickable,
  Mark,
  Person,
  SCENERY,
  Speech,
  useEnvironment,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Army, City, Tent } from "./parts/Armies.tsx";
import { Messenger, Roadblock } from "./parts/Messenger.tsx";
import { House, Seesaw } from "./parts/Playground.tsx";
import { Timetable } from "./parts/Timetable.tsx";

/** The generals' shirts, which their armies wear too. */
const HUES: readonly Hue[] = ["cyan", "indigo"];

const nameOf = (number: number): string => (number === 0 ? "plan" : `ack ${number}`);

const hueOfNote = (label: string): Hue => (label.startsWith("ack") ? "blue" : "orange");

/** Returns where things go. */
function placesOf({ width, height }: PictureProps<Valley>) {
  const scale = Math.max(0.62, width / 620);
  const field = 0.54 * height;
  const margin = width < 500 ? 58 : 84;
  return { scale, field, margin, road: height - 52, camps: [margin, width - margin] };
}

function Landscape(props: PictureProps<Valley>) {
  const { facts, width, height, time } = props;
  const { field, road } = placesOf(props);
  const isDay = facts.attackers !== null;
  const late = Math.max(0, Math.min(1, (time - facts.dusk) / (facts.dawn - facts.dusk)));
  const [top, low] = [field - 0.16 * height, field - 0.07 * height];
  return (
    <>
      <rect width={width} height={height} style={{ fill: isDay ? SCENERY.dawn : SCENERY.night }} />
      <At x={width * (isDay ? 0.68 : 0.32 + 0.36 * late)} y={0.15 * height}>
        {isDay ? (
          <circle r={0.075 * height} style={{ fill: SCENERY.sun }} />
        ) : (
          <path d="M6 -15 A16 16 0 1 0 14 8 A13 13 0 0 1 6 -15" style={{ fill: "var(--star)" }} />
        )}
      </At>
      <path
        d={`M0 ${top} Q${0.16 * width} ${top - 30} ${0.34 * width} ${low} H${0.66 * width} Q${0.84 * width} ${top - 30} ${width} ${top} V${height} H0 Z`}
        style={{ fill: SCENERY.hill }}
      />
      <path
        d={`M0 ${field - 8} Q${width / 2} ${field - 26} ${width} ${field - 8} V${height} H0 Z`}
        style={{ fill: SCENERY.grass }}
      />
      <path
        d={`M40 ${road - 4} H${width - 40}`}
        strokeWidth={26}
        style={{ stroke: SCENERY.sand }}
      />
    </>
  );
}

/** Draws a general's camp and army, which marches to the walls if the general attacks. */
function Camp({ side, ...props }: PictureProps<Valley> & { readonly side: number }) {
  const { isForChild } = useEnvironment();
  const { attackers, generals } = props.facts;
  const { scale, field, camps } = placesOf(props);
  const [x, hue, inward] = [camps[side]!, HUES[side]!, side === 0 ? 1 : -1];
  const attacks = attackers?.includes(generals[side]!) === true;
  const isAlone = attacks && attackers.length === 1;
  const front = attacks ? props.width / 2 - inward * 122 * scale : x;
  const result = isAlone ? "wiped out" : attacks ? "Victory!" : "in camp";
  return (
    <>
      <At x={x - inward * 14 * scale} y={field - (isForChild ? 0 : 46 * scale)} scale={scale}>
        {isForChild ? <House hue={hue} /> : <Tent hue={hue} />}
      </At>
      {!isForChild && (
        <At x={front} y={field} scale={scale}>
          <g transform={`scale(${inward} 1)`}>
            <Army hue={hue} hasFallen={isAlone} />
          </g>
        </At>
      )}
      {attackers && (
        <Chip
          x={front}
          y={field + 20}
          text={result}
          hue={isAlone ? "bad" : attacks ? "good" : "gray"}
          look={attacks ? "solid" : "soft"}
        />
      )}
    </>
  );
}

/** Draws a general with what they say and what they can't be sure of. In a role-play, the other one's mind is hidden. */
function General({ side, ...props }: PictureProps<Valley> & { readonly side: number }) {
  const { nodeOf, you, isForChild } = useEnvironment();
  const { road, camps } = placesOf(props);
  const id = props.facts.generals[side]!;
  const isHidden = props.deciding !== null && props.deciding !== id;
  const known = nodeOf(id)?.view.rows?.[0];
  const size = props.width < 500 ? 50 : 74;
  const isDown = nodeOf(id)?.status === "crashed";
  const isAway = isForChild && !isDown && props.facts.attackers?.includes(id) === true;
  if (isAway) return null;
  const isAlone = props.facts.attackers?.length === 1 && props.facts.attackers[0] === id;
  return (
    <At x={camps[side]!} y={road - size / 2 + 8}>
      <Clickable
        subject={{ type: "node", id }}
        x={-size / 2}
        y={-size / 2}
        width={size}
        height={size}
      >
        <At opacity={isDown ? 0.55 : 1}>
          <Person
            id={id}
            size={size}
            shirt={isDown ? "gray" : undefined}
            mood={isHidden ? "neutral" : isAlone && !isDown ? "sad" : undefined}
          />
        </At>
        {isDown && <Mark kind="cross" x={0.4 * size} y={-0.4 * size} size={0.36 * size} />}
      </Clickable>
      {isHidden ? (
        <Mark kind="unknown" y={-size / 2 - 12} size={26} />
      ) : (
        props.deciding === null &&
        props.facts.attackers === null && <Speech id={id} y={-size / 2 - 2} />
      )}
      <Chip
        y={size / 2 + 1}
        text={you === id ? `${id} (you)` : id}
        hue={isDown ? "gray" : HUES[side]}
        look="solid"
        size={13}
      />
      {isDown && (
        <Chip
          y={size / 2 + 24}
          text={isForChild ? "asleep" : "crashed"}
          hue="bad"
          look="solid"
          size={13}
        />
      )}
      {known?.text && !isHidden && !isDown && (
        <Chip
          y={size / 2 + 24}
          text={known.text}
          hue={known.pending ? "warning" : "good"}
          look={known.pending ? "open" : "soft"}
          size={13}
        />
      )}
    </At>
  );
}

/** Draws the messengers. Copies of one message fan out, and the one in the middle carries the label. */
function Road(props: PictureProps<Valley>) {
  const { facts, width, deciding } = props;
  const messages = props.messages.filter(({ fate }) => fate === "flying");
  const [a, b] = facts.generals as [string, string];
  const { isCutEitherWay, isLab } = useEnvironment();
  const { road, margin, scale } = placesOf(props);
  const [start, length] = [margin + 44, width - 2 * margin - 88];
  /** Returns the position of the `i`th of `count` copies, which all stay clear of the generals. */
  const xOf = (side: number, progress: number, i = 0, count = 1) => {
    const gap = Math.min(14, (0.25 * length) / count);
    const inset = (gap * (count - 1)) / 2 + 20 * scale;
    const along = length * (side === 0 ? progress : 1 - progress);
    return start + Math.max(inset, Math.min(length - inset, along)) + (i - (count - 1) / 2) * gap;
  };
  const captures = deciding === null ? facts.captures : [];
  const [runner, caught] = [messages.at(-1), captures.at(-1)];
  const sideOf = (id: string) => facts.generals.indexOf(id);
  const lost = captures.filter(({ number }) => number === caught?.number).length;
  const verge = runner ? road - 44 : road;
  return (
    <>
      <Clickable
        subject={{ type: "link", from: a, to: b }}
        x={start}
        y={road - 22}
        width={length}
        height={34}
      >
        {isCutEitherWay(a, b) && (
          <At x={width / 2} y={road + 6} scale={scale}>
            <Roadblock />
          </At>
        )}
      </Clickable>
      {captures.map(({ number, progress }, i) => (
        <At
          key={i}
          x={xOf(number % 2, progress, i, captures.length)}
          y={verge}
          scale={(runner ? 0.6 : 1) * scale}
        >
          <Messenger
            hue={number === 0 ? "orange" : "blue"}
            direction={number % 2 === 0 ? 1 : -1}
            isCaptured
          />
        </At>
      ))}
      {messages.map(({ id, from, label, progress }, i) => (
        <At
          key={id}
          x={xOf(sideOf(from), progress, i, messages.length)}
          y={road + (i % 2) * 6}
          scale={scale}
        >
          <Messenger hue={hueOfNote(label)} direction={sideOf(from) === 0 ? 1 : -1} />
        </At>
      ))}
      {runner ? (
        <Chip
          x={
            width < 500 || isLab
              ? width / 2
              : xOf(
                  sideOf(runner.from),
                  runner.progress,
                  (messages.length - 1) / 2,
                  messages.length,
                )
          }
          y={road + 24}
          text={runner.label}
          hue={hueOfNote(runner.label)}
        />
      ) : (
        caught && (
          <Chip
            x={width / 2}
            y={road + 24}
            text={`${nameOf(caught.number)}${lost > 1 ? ` × ${lost}` : ""} captured`}
            hue="bad"
          />
        )
      )}
    </>
  );
}

function Picture(props: PictureProps<Valley>) {
  const { isForChild } = useEnvironment();
  const { generals, attackers } = props.facts;
  const { scale, field } = placesOf(props);
  return (
    <>
      <Landscape {...props} />
      <At x={props.width / 2} y={field - 4} scale={scale}>
        {isForChild ? (
          <Seesaw riders={generals.map((id) => (attackers?.includes(id) ? id : null))} />
        ) : (
          <City flags={attackers?.length === generals.length ? HUES : null} />
        )}
      </At>
      {generals.map((id, side) => (
        <g key={id}>
          <Camp side={side} {...props} />
          <General side={side} {...props} />
        </g>
      ))}
      <Road {...props} />
      <Timetable {...props} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe({ facts: { night, attackers, captures }, messages, deciding }) {
    if (attackers?.length === 0) return "Both armies stay in camp.";
    if (attackers?.length === 1)
      return `${attackers[0]} attacks alone, and that army is wiped out.`;
    if (attackers) return "Both armies attack, and the city falls.";
    const lost = deciding === null ? ` Captured: ${captures.length}.` : "";
    return `It’s night ${night}. Messengers on the road: ${messages.filter(({ fate }) => fate === "flying").length}.${lost}`;
  },
  Picture,
} satisfies Drawing<Valley>;
