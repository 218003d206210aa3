/** A large swarm. Each peer rises on its pile of chunks, and each uplink thickens the pipe under the floor. */
import type { Crowd } from "../../../protocols/peer-to-peer/pictures.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  FAINT,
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
import { Rack } from "./parts/Station.tsx";

/** The pipe keeps its scale up to this many peers, so that adding one visibly thickens it. */
const FEW_PEERS = 10;
/** A peer is sad if it trails the leader by more than this fraction of the file. */
const FAR_BEHIND = 0.4;
/** Until the leader has this fraction of the file, the sky has room for a sign. */
const EARLY = 0.2;

const averagesOf = ({ members, progress }: Crowd): string =>
  members.some(({ isRider }) => isRider)
    ? `Sharers: ${progress.sharers}% · Free riders: ${progress.riders}%`
    : `${progress.sharers}% downloaded`;

/** Draws a sharer and a free rider, who react to how their groups are doing. */
function Spokespeople({ crowd, width }: { readonly crowd: Crowd; readonly width: number }) {
  const [size, font] = width > 500 ? [92, 20] : [52, 13];
  const { sharers, riders } = crowd.progress;
  const isDone = riders === 100;
  const isBehind = riders < 0.75 * sharers || (sharers > 95 && !isDone);
  const [sharer, rider] = isDone
    ? ["You’re\nwelcome.", "Finally!"]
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
        mood={isBehind || isDone ? "happy" : crowd.isTitForTat ? "neutral" : "sad"}
      />
      <Bubble x={1.25 * size} side="right" text={sharer} hue="blue" size={font} />
      <Person
        look={5}
        x={width - 0.8 * size}
        size={size}
        shirt="purple"
        mood={isBehind ? "sad" : "happy"}
      />
      <Bubble x={width - 1.25 * size} side="left" text={rider} hue="purple" size={font} />
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Crowd>) {
  const { isForChild, dialFor } = useEnvironment();
  const { members, progress, serverRate, rateUnit } = facts;
  const [isWide, isTall] = [width > 500, height > 250];
  const left = isWide ? 100 : 56;
  // While the learner can add peers, the row keeps a place for each one, and room for the handle.
  const places = dialFor("set peers")?.stops.at(-1);
  const right = width - (isWide ? 52 : 27);
  const pitch = places ? (right - left - 24) / places : (right - left - 4) / members.length;
  const riders = members.filter(({ isRider }) => isRider).length;
  const fence = left + (members.length - riders) * pitch;
  const head = Math.max(14, Math.min(isTall ? 40 : 24, pitch));
  // A story with free riders is about who gets ahead, so only their toy keeps the pipes.
  const hasPipes = riders === 0 || !isTall || dialFor("set riders") !== null;
  const [goal, floor] = [
    head + (isTall ? 38 : 27),
    (hasPipes ? (isTall ? 0.66 : 0.63) : 0.72) * height,
  ];
  const pipe = floor + (isTall ? 16 : 8);
  const capacity = serverRate + Math.max(FEW_PEERS, members.length);
  const unit = (height - pipe - (isTall ? 40 : 29)) / capacity;
  const helpers = members.filter(({ canUpload }) => canUpload).length;
  const best = Math.max(...members.map(({ share }) => share));
  const size = isWide && isTall ? 17 : 13;
  const rack = Math.min(left - 12, floor - goal - 16);
  /** The server's pipe is the lowest, and each peer's lies on top of the ones before it. */
  const bed = pipe + unit * members.length;
  /** The riser takes all the uplinks back up to the players. Its width is proportional to their total rate. */
  const bore = Math.max(3, Math.min(unit, (isWide ? 22 : 11) / capacity) * (serverRate + helpers));
  const [riser, spout] = [width - (isWide ? 12 : 7) - bore / 2, floor - bore / 2 - 8];
  const flow = color(helpers > 0 ? "blue" : "orange");
  const rates = height - (isTall ? 20 : 14);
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
      {riders > 0 ? (
        <>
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
        </>
      ) : (
        !isForChild && (
          <Text x={width / 2} y={isTall ? 18 : 11} text={averagesOf(facts)} size={size} />
        )
      )}
      {hasPipes && !isForChild && (
        <path
          d={`M${left / 2} ${floor} V${bed + (unit * serverRate) / 2} H${riser}`}
          strokeWidth={unit * serverRate}
          strokeLinecap="butt"
          style={{ fill: "none", stroke: color("orange") }}
        />
      )}
      <At x={left / 2} y={floor - 0.46 * rack}>
        {isForChild ? <Person id="server" size={rack} /> : <Rack size={rack} />}
      </At>
      {Array.from({ length: (places ?? 0) - members.length }, (_, i) => (
        <At
          key={i}
          x={left + (members.length + i + 0.5) * pitch}
          y={floor - 0.45 * head}
          opacity={0.2}
        >
          <Head look={members.length + i} size={head} mood="neutral" />
        </At>
      ))}
      {dialFor("set riders") && (
        <g>
          <rect
            x={fence}
            y={goal}
            width={riders * pitch}
            height={floor - goal}
            style={{ fill: tint("purple", 0.14) }}
          />
          <path
            d={`M${fence} ${goal} V${floor}`}
            strokeWidth={3}
            style={{ stroke: color("purple") }}
          />
        </g>
      )}
      {members.map(({ share, isRider, canUpload }, i) => {
        const x = left + (i + 0.5) * pitch;
        const top = floor - share * (floor - goal);
        const hue = isRider ? "purple" : share === 1 ? "good" : "blue";
        const bar = Math.min(44, 0.8 * pitch);
        return (
          <g key={i}>
            {hasPipes && isForChild && canUpload && (
              <Emblem name="memo" x={x} y={floor + 18} size={Math.min(26, pitch)} />
            )}
            {hasPipes && !isForChild && (
              <path
                d={`M${x} ${floor} ${canUpload ? `V${bed - (i + 0.5) * unit} H${riser}` : "v8"}`}
                strokeWidth={canUpload ? 0.85 * unit : 3}
                strokeLinecap="butt"
                style={{ fill: "none", stroke: canUpload ? color("blue") : FAINT }}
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
              strokeDasharray={`1 ${(floor - goal) / (isTall ? 20 : 8) - 1}`}
              style={{ stroke: color(hue) }}
            />
            <Head
              look={i}
              x={x}
              y={top - 0.45 * head}
              size={head}
              mood={
                share === 1
                  ? "happy"
                  : share < best - FAR_BEHIND
                    ? "sad"
                    : helpers === 0 && share > 0.2
                      ? "asleep"
                      : "neutral"
              }
            />
          </g>
        );
      })}
      {hasPipes && !isForChild && (
        <>
          <path
            d={`M${riser} ${bed + unit * serverRate} V${spout} H${right + 10}`}
            strokeWidth={bore}
            strokeLinecap="butt"
            style={{ fill: "none", stroke: flow }}
          />
          <path
            d={`M${right - 2} ${spout} l13 ${-bore / 2 - 6} v${bore + 12} Z`}
            style={{ fill: flow }}
          />
        </>
      )}
      <path d={`M0 ${floor} H${width}`} strokeWidth={2} style={{ stroke: EDGE }} />
      {!hasPipes ? (
        <At y={(floor + height) / 2 + 4}>
          <Spokespeople crowd={facts} width={width} />
        </At>
      ) : isForChild ? (
        <Text x={width / 2} y={rates} text={`Pencils at work: ${1 + helpers}`} size={size} />
      ) : (
        <At x={width / 2 - (isWide ? 2 * size : 0)} y={rates}>
          <Explained as="Server’s uplink: the orange pipe, with its upload rate">
            <Chip
              x={-4 * size}
              anchor="end"
              text={`Server: ${serverRate}`}
              hue="orange"
              look="solid"
              size={size}
            />
          </Explained>
          <Text x={-3.2 * size} text="+" size={size} />
          <Explained as={helpers > 0 && "Peers’ uplinks: each blue pipe adds 1 to the upload rate"}>
            <Chip
              x={1.4 * size}
              width={7.6 * size}
              text={helpers > 0 ? `Peers: ${helpers} × 1` : "Peers: idle"}
              hue="blue"
              look={helpers > 0 ? "solid" : "open"}
              size={size}
            />
          </Explained>
          <Text
            x={5.8 * size}
            anchor="start"
            text={`= ${serverRate + helpers} ${isWide ? `${rateUnit} at best` : "at best"}`}
            size={size}
          />
        </At>
      )}
      {!hasPipes && facts.isTitForTat && best < EARLY && (
        <At x={(left + right) / 2} y={goal + 0.3 * (floor - goal)}>
          <Emblem name="handshake" y={-1.2 * size} size={4 * size} />
          <Text
            y={2.6 * size}
            text={"New rule: you upload to me,\nand I’ll upload to you."}
            size={size + 3}
          />
        </At>
      )}
      {places !== undefined && members.length < places - 2 && (
        <Text
          x={left + members.length * pitch + 36}
          y={floor - head - 14}
          anchor="start"
          text={isForChild ? "Add kids" : "Add peers"}
          hue="blue"
          size={13}
        />
      )}
      <Handle
        setting="set peers"
        at={(peers) => [left + peers * pitch + 12, floor - head - 14]}
        isBare
      />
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
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) =>
    `${facts.members.filter(({ canUpload }) => canUpload).length} of ${facts.members.length} peers upload. ${averagesOf(facts)}.`,
  Picture,
} satisfies Drawing<Crowd>;
