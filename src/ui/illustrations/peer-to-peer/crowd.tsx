/** A large swarm. Each sharer and each free rider rises on a pile of chunks. */
import type { Crowd } from "../../../protocols/peer-to-peer/pictures.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  Handle,
  Head,
  Person,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Rate } from "./parts/Rate.tsx";
import { Rack } from "./parts/Station.tsx";

/** A peer is sad if it trails the leader by more than this fraction of the file. */
const FAR_BEHIND = 0.4;
/** Until the leader has this fraction of the file, the sky has room for a sign. */
const EARLY = 0.2;

/** Draws a sharer and a free rider, who react to how their groups are doing. */
function Spokespeople({ crowd, width }: { readonly crowd: Crowd; readonly width: number }) {
  const [size, font] = width > 500 ? [84, 19] : [52, 13];
  const { sharers, riders } = crowd.progress;
  const isDone = riders === 100;
  const isBehind = riders < 0.75 * sharers || (sharers > 95 && !isDone);
  const isStarved =
    crowd.members.filter(({ isRider }) => isRider).length > 0.75 * crowd.members.length;
  const [sharer, rider] = isDone
    ? ["You’re\nwelcome.", "Finally!"]
    : isStarved
      ? ["Who can I\ntrade with?", "Why is this\nso slow?"]
      : isBehind
        ? ["Sharing\npays off!", "Hey, wait\nfor us!"]
        : crowd.isTitForTat
          ? ["Sharers\ngo first!", "You’re\nbluffing."]
          : ["We do all\nthe work!", "Why would\nwe share?"];
  return (
    <>
      <Person
        look={0}
        x={0.8 * size}
        size={size}
        shirt="blue"
        mood={isStarved || !crowd.isTitForTat ? "sad" : isBehind || isDone ? "happy" : "neutral"}
      />
      <Bubble x={1.25 * size} side="right" text={sharer} hue="blue" size={font} />
      <Person
        look={5}
        x={width - 0.8 * size}
        size={size}
        shirt="purple"
        mood={isBehind || isStarved ? "sad" : "happy"}
      />
      <Bubble x={width - 1.25 * size} side="left" text={rider} hue="purple" size={font} />
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Crowd>) {
  const { isForChild, dialFor } = useEnvironment();
  const { members, progress } = facts;
  const isWide = width > 500;
  const [left, right, size] = isWide ? [100, width - 16, 17] : [56, width - 10, 13];
  const pitch = (right - left) / members.length;
  const riders = members.filter(({ isRider }) => isRider).length;
  const fence = left + (members.length - riders) * pitch;
  const head = Math.max(14, Math.min(40, pitch));
  const [goal, floor] = [head + 38, 0.68 * height];
  const best = Math.max(...members.map(({ share }) => share));
  const rack = left - 12;
  const isToy = dialFor("set riders") !== null;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <path
        d={`M0 ${floor} H${width} V${height - 12} q0 12 -12 12 H12 q-12 0 -12 -12 Z`}
        style={{ fill: SCENERY.sand }}
      />
      <path
        d={`M${left} ${goal} H${right}`}
        strokeWidth={2}
        strokeDasharray="6 5"
        style={{ stroke: color("good") }}
      />
      <Text
        x={left / 2}
        y={goal - (isWide ? 0 : 8)}
        text={isWide ? "whole file" : "whole\nfile"}
        size={13}
        hue="good"
      />
      <Chip
        x={left}
        y={18}
        anchor="start"
        text={isForChild ? "Kids who share" : `Sharers have ${progress.sharers}%`}
        hue="blue"
        look="solid"
        size={size}
      />
      <Chip
        x={right}
        y={18}
        anchor="end"
        text={isForChild ? "Kids who don’t" : `Free riders have ${progress.riders}%`}
        hue="purple"
        look="solid"
        size={size}
      />
      <At x={left / 2} y={floor - 0.46 * rack}>
        {isForChild ? <Person id="server" size={rack} /> : <Rack size={rack} />}
      </At>
      <rect
        x={fence}
        y={goal}
        width={riders * pitch}
        height={floor - goal}
        style={{ fill: tint("purple", 0.14) }}
      />
      {isToy && (
        <path
          d={`M${fence} ${goal} V${floor}`}
          strokeWidth={3}
          style={{ stroke: color("purple") }}
        />
      )}
      {members.map(({ share, isRider, canUpload }, i) => {
        const x = left + (i + 0.5) * pitch;
        const top = floor - share * (floor - goal);
        const hue = isRider ? "purple" : share === 1 ? "good" : "blue";
        const bar = Math.min(44, 0.8 * pitch);
        return (
          <g key={i}>
            {canUpload && (
              <path
                d="M-3 6 V0 H-6 L0 -7 L6 0 H3 V6 Z"
                transform={`translate(${x} ${floor + 0.6 * head + 2}) scale(${head / 17})`}
                style={{ fill: color("blue") }}
              />
            )}
            <rect
              x={x - bar / 2}
              y={top}
              width={bar}
              height={floor - top}
              rx={2}
              style={{ fill: tint(hue, 0.55), stroke: color(hue) }}
            />
            <path
              d={`M${x} ${floor} V${top}`}
              strokeWidth={bar}
              strokeLinecap="butt"
              strokeDasharray={`1 ${(floor - goal) / 20 - 1}`}
              style={{ stroke: color(hue) }}
            />
            <Head
              look={i}
              x={x}
              // A head hangs below the top of its bar, so that it never crosses the finish line.
              y={Math.min(top + 0.7 * head, floor - 0.45 * head)}
              size={head}
              mood={share === 1 ? "happy" : share < best - FAR_BEHIND ? "sad" : "neutral"}
            />
          </g>
        );
      })}
      <path d={`M0 ${floor} H${width}`} strokeWidth={2} style={{ stroke: EDGE }} />
      <Text
        x={left / 2}
        y={floor + 14}
        text={isForChild ? "copying" : "uploads"}
        hue="blue"
        size={13}
      />
      <At y={floor + (isToy ? 0.48 : 0.6) * (height - floor)}>
        <Spokespeople crowd={facts} width={width} />
      </At>
      {isToy && (
        <At y={height - 15}>
          <Rate crowd={facts} width={width} />
        </At>
      )}
      {!isToy && facts.isTitForTat && best < EARLY && (
        <At x={(left + fence) / 2} y={goal + 0.3 * (floor - goal)}>
          <Emblem name="handshake" y={-1.2 * size} size={4 * size} />
          <Text
            y={2.6 * size}
            text={"New rule: you upload to me,\nand I’ll upload to you."}
            size={size + 3}
          />
        </At>
      )}
      <Handle
        setting="set riders"
        at={(share) => [left + (1 - share) * members.length * pitch, floor]}
        isBare
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `${facts.members.filter(({ canUpload }) => canUpload).length} of ${facts.members.length} peers upload. Sharers have ${facts.progress.sharers}%, and free riders have ${facts.progress.riders}%.`,
  Picture,
} satisfies Drawing<Crowd>;
