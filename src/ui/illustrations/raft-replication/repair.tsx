/** Draws a leader and one follower up close. Each message travels between them, lined up with the indexes that it's about. */
import type { Train, Yard } from "../../../lessons/raft-replication/illustrations.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Handle,
  Mark,
  Panel,
  SCENERY,
  Scenery,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Traveler,
} from "../kit/index.ts";
import { endOf } from "./parts/Row.tsx";
import { Calendar, Car, Engine, Track, Wreck } from "./parts/Stock.tsx";

/** The picture's height before scaling, the two tracks' y coordinates, and a car's height. */
const [HEIGHT, TOP, BOTTOM, CAR] = [330, 72, 252, 38];
/** The number of entries that the toy's follower starts with. */
const KEPT = 2;

interface Grid {
  readonly width: number;
  readonly engine: number;
  readonly pitch: number;
  xOf(this: void, index: number): number;
}

interface Pair {
  readonly leader: Train;
  readonly follower: Train;
  readonly grid: Grid;
}

function Snapshot({ train, grid }: { train: Train; grid: Grid }) {
  return (
    <At x={grid.xOf(0.5) + 96}>
      <Panel x={-95} y={-26} width={190} height={50} hue="purple" />
      <Text x={-30} text={`snapshot of\nentries 1 to ${train.baseIndex}`} size={14} />
      <At x={62}>
        <Calendar city={train.city} />
      </At>
    </At>
  );
}

/** Draws the entries that the leader discarded as a heap, and the route that its snapshot took. */
function Scrap({ leader, follower, grid }: Pair) {
  const x = grid.xOf(0.5) + 96;
  return (
    <>
      {follower.baseIndex > 0 && (
        <Arrow from={[x, TOP]} to={[x, BOTTOM]} gap={36} hue="purple" width={5} />
      )}
      <At x={(x + 96 + grid.width) / 2} y={185}>
        {Array.from({ length: leader.baseIndex }, (_, i) => (
          <At
            key={i}
            x={36 * (i < 6 ? (i % 3) - 1 : 0)}
            y={-34 * Math.floor(i / 3)}
            rotate={i % 2 ? 9 : -9}
          >
            <Chip text={String(i + 1)} width={28} />
          </At>
        ))}
        <Text y={30} text="discarded" hue="gray" />
      </At>
    </>
  );
}

function Log({
  train,
  grid,
  conflict,
}: {
  train: Train;
  grid: Grid;
  conflict?: number | undefined;
}) {
  const { isForChild } = useEnvironment();
  return (
    <>
      <Track width={grid.width - 4} height={CAR} />
      <At x={grid.engine / 2 + 6}>
        <Engine server={train} width={grid.engine} height={CAR} />
      </At>
      {train.baseIndex > 0 && <Snapshot train={train} grid={grid} />}
      {train.log.map((entry) => (
        <At key={entry.index} x={grid.xOf(entry.index)}>
          <Car
            entry={entry}
            width={grid.pitch - 4}
            height={CAR}
            isCommitted={entry.index <= train.commitIndex}
            conflicts={entry.index === conflict}
          />
          {entry.index === conflict && (
            <Text y={52} text={isForChild ? "differs" : "wrong\nterm"} />
          )}
        </At>
      ))}
    </>
  );
}

/** Draws the entries or the snapshot on the way down, or the reply on the way up. */
function Delivery({
  leader,
  follower,
  grid,
  message,
  isChecking,
}: Pair & { message: Traveler; isChecking: boolean }) {
  const { isForChild } = useEnvironment();
  const { after, cargo } = follower;
  const { xOf, pitch } = grid;
  if (message.from === follower.id) {
    const hue = message.label === "ok" ? "good" : "warning";
    return (
      <At x={xOf(isChecking ? follower.nextIndex - 1 : 3.8)} y={200 - 56 * message.progress}>
        <Arrow from={[0, 0]} to={[0, -42]} hue={hue} />
        <Chip text={message.label} hue={hue} look="solid" />
      </At>
    );
  }
  const y = 130 + 56 * message.progress;
  if (message.label.startsWith("snapshot"))
    return (
      <At y={y}>
        <Snapshot train={leader} grid={grid} />
      </At>
    );
  if (!after) return null;
  const [left, middle] = [xOf(after.index + 0.5), xOf(after.index + (cargo.length + 1) / 2)];
  return (
    <At y={y}>
      <Arrow from={[middle, 26]} to={[middle, 46]} hue="ink" />
      <Panel x={left - 3} y={-25} width={cargo.length * pitch + 6} height={54} />
      {isChecking && (
        <Chip
          x={left - 6}
          anchor="end"
          hue="ink"
          look="solid"
          text={
            isForChild
              ? `after line ${after.index}`
              : `only if you have\n#${after.index} from term ${after.term}`
          }
        />
      )}
      {cargo.map((entry, i) => (
        <At key={i} x={xOf(after.index + 1 + i)}>
          <Car entry={entry} width={pitch - 4} height={CAR} isCommitted={false} conflicts={false} />
        </At>
      ))}
    </At>
  );
}

/** Draws the column that the consistency check compares or, after the repair, the matching entries. */
function Check({
  leader,
  follower,
  grid: { xOf, pitch },
  isRejected,
}: Pair & { isRejected: boolean }) {
  const { isForChild } = useEnvironment();
  const isRepaired = follower.log.at(-1)?.term === leader.term;
  if (isRepaired)
    return (
      <>
        {follower.log.map(({ index }) => (
          <At key={index} x={xOf(index)}>
            <path
              d={`M0 ${TOP} V${BOTTOM}`}
              strokeWidth={pitch - 14}
              strokeLinecap="butt"
              style={{ stroke: tint("good", 0.25) }}
            />
            <Mark kind="check" y={(TOP + BOTTOM) / 2} size={28} />
          </At>
        ))}
        {follower.erased && (
          <At x={xOf(3)} y={305}>
            {isForChild ? (
              <Chip text={follower.erased} look="gone" />
            ) : (
              <Wreck size={16} text={follower.erased} hue="gray" />
            )}
            <Text x={38} anchor="start" text="erased!" />
          </At>
        )}
      </>
    );
  // A rejection is a normal step of a repair, so it isn't red.
  const hue = isRejected ? "warning" : "gray";
  const isMissing = isRejected && follower.nextIndex - 1 > endOf(follower);
  return (
    <At x={xOf(follower.nextIndex - 1)}>
      <rect
        x={-pitch / 2}
        y={28}
        width={pitch}
        height={258}
        rx={8}
        style={{ fill: tint(hue, 0.2), stroke: color(hue) }}
      />
      <Text y={302} text={isMissing ? "missing!" : isRejected ? "" : "match?"} />
    </At>
  );
}

/** Draws the leader's `nextIndex`, with a dot at each value that it has ruled out since its term's first entry. */
function Pointer({ leader, follower: { nextIndex }, grid: { xOf } }: Pair) {
  const first = leader.log.find(({ term }) => term === leader.term)?.index ?? 0;
  return (
    <At y={16}>
      {leader.log.map(
        ({ index }) =>
          index > nextIndex &&
          index <= first && (
            <g key={index}>
              <Arrow
                from={[xOf(index), 0]}
                to={[xOf(index - 1) + (index === nextIndex + 1 ? 38 : 12), 0]}
                hue="purple"
              />
              <circle cx={xOf(index)} r={5} style={{ fill: color("purple") }} />
            </g>
          ),
      )}
      <At x={xOf(nextIndex)}>
        <Chip text="nextIndex" hue="purple" look="solid" size={13} width={72} />
      </At>
    </At>
  );
}

/** Draws the toy's handle, with a bar under the entries of each message. */
function Batches({ leader, follower, grid: { xOf, pitch, width } }: Pair) {
  const { dialFor, isForChild } = useEnvironment();
  const size = dialFor("set batch")?.value;
  if (!size) return null;
  const [last, missing] = [endOf(leader), endOf(leader) - endOf(follower)];
  const count = Math.ceil((last - KEPT) / size);
  const success = `Caught up with ${count} ${isForChild ? "call" : "message"}${count > 1 ? "s" : ""}!`;
  return (
    <>
      {Array.from({ length: count }, (_, i) => (
        <Panel
          key={i}
          x={xOf(KEPT + 0.5 + i * size) + 2}
          y={10}
          width={Math.min(size, last - KEPT - i * size) * pitch - 4}
          height={16}
          hue="orange"
        />
      ))}
      <Text
        x={xOf(KEPT + 0.4)}
        y={17}
        anchor="end"
        text={`${size} per ${isForChild ? "call" : "message"}`}
      />
      <Chip
        x={width / 2}
        y={305}
        text={missing > 0 ? `${missing} still missing` : success}
        hue={missing > 0 ? "gray" : "good"}
        size={17}
      />
      <Handle setting="set batch" at={(value) => [xOf(KEPT + 0.5 + value) - 6, 18]} isBare />
    </>
  );
}

function Picture({ facts, width: fullWidth, height, messages }: PictureProps<Yard>) {
  const { isForChild } = useEnvironment();
  const [leader, follower] = facts.trains;
  if (!leader || !follower) return null;
  const scale = height / HEIGHT;
  const [width, engine] = [fullWidth / scale, scale > 1 ? 96 : 46];
  const isChecking = facts.focus === "check";
  const pitch = (width - engine - 18) / Math.max(isChecking ? 5 : 7, endOf(leader));
  const grid = { width, engine, pitch, xOf: (index: number) => engine + 9 + (index - 0.5) * pitch };
  const pair = { leader, follower, grid };
  const message = messages.findLast(
    ({ from, to, fate, label }) =>
      fate === "flying" &&
      follower.role !== "down" &&
      [from, to].includes(follower.id) &&
      (/^(copy|snapshot|no match)/.test(label) ||
        (label === "ok" && endOf(follower) < endOf(leader))),
  );
  const isRejected = message?.label === "no match";
  // A conflict is marked only once a check has found it.
  const conflict = follower.log.find(
    ({ index, term }) =>
      isChecking &&
      index === follower.nextIndex - Number(isRejected) &&
      leader.log.some((own) => own.index === index && own.term !== term),
  );
  return (
    <g transform={`scale(${scale})`}>
      <Scenery width={width} height={HEIGHT} rx={8} fill={SCENERY.wall} />
      {isChecking && follower.nextIndex > 1 && (
        <>
          <Check {...pair} isRejected={isRejected} />
          {!isForChild && <Pointer {...pair} />}
        </>
      )}
      {leader.log.map(({ index }) => (
        <Text key={index} x={grid.xOf(index)} y={39} text={String(index)} />
      ))}
      <At y={TOP}>
        <Log train={leader} grid={grid} />
      </At>
      <At y={BOTTOM}>
        <Log train={follower} grid={grid} conflict={conflict?.index} />
      </At>
      {message && <Delivery key={message.id} {...pair} message={message} isChecking={isChecking} />}
      {leader.baseIndex > 0 && <Scrap {...pair} />}
      <Batches {...pair} />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.trains
      .map(({ id, role, log, baseIndex }) => {
        const entries = log.map(({ text, term }) => `${text} from term ${term}`);
        if (baseIndex > 0) entries.unshift(`a snapshot of entries 1 to ${baseIndex}`);
        return `${id} (${role}) has ${entries.join(", ") || "nothing"}.`;
      })
      .join(" "),
  Picture,
} satisfies Drawing<Yard>;
