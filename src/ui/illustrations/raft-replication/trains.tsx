/** Draws each server's log as a train, with the cars lined up by index and the tour's stakes above them. */
import type { Train, Yard } from "../../../lessons/raft-replication/illustrations.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Handle,
  hueOf,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Traveler,
} from "../kit/index.ts";
import { Cuts, useCuts } from "./parts/lab.tsx";
import { endOf, Row, tailOf, type Layout } from "./parts/Row.tsx";
import { Banner, describeTour } from "./parts/Skyline.tsx";
import { hueOfMessage, messageAt } from "./parts/traffic.ts";

const WIDE = { engine: 96, banner: 92, header: 28, footer: 26, pitch: 76, siding: 150, car: 40 };
const NARROW = { engine: 46, banner: 66, header: 20, footer: 20, pitch: 48, siding: 62, car: 31 };
const SHORT_BANNER = 66;
const MIN_COLUMNS = 5;
/** The width of one count of copies. */
const TALLY = 116;

/** Returns the indexes whose copies matter: the leader's last write if it's recent, and a no-op that follows it. */
function countedBy({ log }: Train): number[] {
  const write = log.slice(-3).findLast(({ isWrite }) => isWrite);
  const last = log.at(-1);
  return [write, last?.text === "no-op" ? last : undefined].flatMap((entry) => entry?.index ?? []);
}

/** Returns whether a message carries only the entry that a train already ends in. */
function isRepeat({ label, from }: Traveler, { id, log, after }: Train): boolean {
  const last = log.at(-1);
  return (
    from !== id &&
    label === `copy ${last?.text}` &&
    after?.index === last!.index - 1 &&
    last!.isWrite
  );
}

/** Draws a message's way from the back of one train, along the trunk line, to the back of another. */
function Route({
  message,
  from,
  to,
  trunk,
}: {
  message: Traveler;
  from: readonly [number, number];
  to: readonly [number, number];
  trunk: number;
}) {
  const hue = hueOfMessage(message);
  return (
    <>
      <path
        d={`M${from[0] + 4} ${from[1]} H${trunk} V${to[1]}`}
        strokeWidth={2.5}
        style={{ fill: "none", stroke: color(hue) }}
      />
      <Arrow from={[trunk, to[1]]} to={[to[0] + 3, to[1]]} hue={hue} />
    </>
  );
}

/** Draws who led each term, and the rule that is switched off. */
function Footer({
  facts: { leaders, ruleOff, focus, trains },
  width,
}: {
  facts: Yard;
  width: number;
}) {
  const isWide = width > 500;
  const note = ruleOff === null ? null : `Rule off: ${ruleOff}`;
  return (
    <>
      {isWide && <Text x={10} text="Leaders" anchor="start" hue="gray" size={13} />}
      {(isWide || (note === null && focus !== "check")) &&
        leaders
          .slice(-4)
          .map(({ term, id }, i) => (
            <Chip
              key={term}
              x={(isWide ? 108 : 44) + 78 * i}
              text={`term ${term}: ${id}`}
              hue={hueOf(term)}
              size={13}
            />
          ))}
      {note !== null && <Chip x={width - 8} anchor="end" text={note} hue="warning" size={13} />}
      {note === null && focus === "check" && trains.some(({ nextIndex }) => nextIndex > 0) && (
        <Text x={width - 8} anchor="end" text="▼ nextIndex" size={13} />
      )}
    </>
  );
}

function Picture({ facts, width, height, messages, deciding }: PictureProps<Yard>) {
  const { isForChild, isCut, isLab, dialFor } = useEnvironment();
  const { trains } = facts;
  const ids = trains.map(({ id }) => id);
  const cuts = useCuts(
    ids,
    facts.clients.map(({ id }) => id),
  );
  const [isWide, isShort] = [width > 500, height < 250];
  const sizes = isWide ? WIDE : NARROW;
  const banner = isShort ? SHORT_BANNER : sizes.banner;
  const top = banner + (isShort ? 8 : sizes.header);
  const bottom = height - (isShort || (isForChild && !isLab) ? 2 : sizes.footer);
  const yOf = (i: number) => top - 1 + ((i + 0.5) * (bottom - top)) / trains.length;
  const last = Math.max(MIN_COLUMNS, ...trains.map(endOf));
  // The lab's places have longer names, so a phone fits fewer of them.
  const columns = Math.min(last, isWide ? 7 : isLab ? 5 : 6);
  const [left, first, trunk] = [sizes.engine + 9, last - columns + 1, width - 8];
  const pitch = Math.min(sizes.pitch, (width - left - sizes.siding) / columns);
  const xOf = (index: number) => left + (index - first + 0.5) * pitch;
  const layout: Layout = { isWide, engine: sizes.engine, pitch, car: sizes.car, first, trunk, xOf };

  const hasRoutine = isLab || facts.focus === "copies" || facts.focus === "check";
  const known = messages.filter(
    ({ from, to, label }) =>
      (hasRoutine || (label !== "heartbeat" && label !== "ok")) &&
      !(isLab && isCut(from, to)) &&
      (deciding === null || from === deciding || to === deciding),
  );
  const shown = trains.map((train) =>
    train.role === "down" || train.isCutOff
      ? undefined
      : messageAt(
          train.id,
          ids,
          known.filter((message) => !isRepeat(message, train)),
        ),
  );
  const pointOf = (id: string) =>
    [tailOf(trains[ids.indexOf(deciding ?? id)]!, layout), yOf(ids.indexOf(id))] as const;
  const leader = trains.find(({ id, role }) => id === facts.hub && role === "leader");
  const counted = leader && facts.focus === "copies" && deciding === null ? countedBy(leader) : [];
  // In the toy, the last server has two entries, so its first batch starts at index 3.
  const batch = dialFor("set batch")?.value;
  const dock = yOf(trains.length - 1) - sizes.car / 2 - 6;
  return (
    <>
      <rect width={width} height={height} rx={10} style={{ fill: SCENERY.wall }} />
      <Banner tour={facts} width={width} height={banner} isHidden={deciding !== null} />
      {batch && (
        <>
          <rect
            x={xOf(2.5)}
            y={dock}
            width={batch * pitch}
            height={sizes.car + 15}
            rx={8}
            style={{ fill: tint("orange", 0.6) }}
          />
          <Text
            x={xOf(2.5)}
            y={height - 10}
            anchor="start"
            text={`message 1 of ${Math.ceil((last - 2) / batch)}`}
            hue="orange"
          />
        </>
      )}
      {counted.map((index) => (
        <rect
          key={index}
          x={xOf(index) - pitch / 2}
          y={banner + 2}
          width={pitch}
          height={bottom - banner}
          rx={8}
          style={{ fill: tint(index <= leader!.commitIndex ? "good" : "warning", 0.22) }}
        />
      ))}
      {!isShort && (
        <At y={banner + sizes.header / 2}>
          <Text x={10} anchor="start" text="index" hue="gray" size={13} />
          {Array.from({ length: columns }, (_, i) => (
            <Text key={i} x={xOf(first + i)} text={String(first + i)} size={isWide ? 16 : 13} />
          ))}
          {leader &&
            counted
              .slice(isWide ? 0 : -1)
              .map((index, i, { length }) => (
                <Tally
                  key={index}
                  trains={trains}
                  leader={leader}
                  index={index}
                  x={trunk - TALLY * (length - 1 - i)}
                  isWide={isWide}
                />
              ))}
        </At>
      )}
      {shown.map(
        (message) =>
          message && (
            <Route
              key={message.id}
              message={message}
              from={pointOf(message.from)}
              to={pointOf(message.to)}
              trunk={trunk}
            />
          ),
      )}
      {trains.map((train, i) => (
        <At key={train.id} y={yOf(i)}>
          <Row
            train={train}
            yard={facts}
            layout={layout}
            message={shown[i]}
            counted={counted}
            deciding={deciding}
          />
        </At>
      ))}
      <Handle setting="set batch" at={(size) => [xOf(2.5 + size), dock]} />
      <Cuts text={cuts} x={width / 2} y={height - 12} />
      {!isShort && !isForChild && deciding === null && cuts === null && (
        <At y={height - sizes.footer / 2}>
          <Footer facts={facts} width={width} />
        </At>
      )}
    </>
  );
}

/** Draws how many copies of an entry the leader knows about. */
function Tally({
  trains,
  leader,
  index,
  x,
  isWide,
}: {
  trains: readonly Train[];
  leader: Train;
  index: number;
  x: number;
  isWide: boolean;
}) {
  const count = trains.filter((train) => train === leader || train.matchIndex >= index).length;
  const name = isWide ? `${leader.log.find((entry) => entry.index === index)!.text}: ` : "";
  return (
    <Chip
      x={x}
      anchor="end"
      text={`${name}${count} of ${trains.length}`}
      hue={index <= leader.commitIndex ? "good" : "warning"}
      size={isWide ? 15 : 13}
    />
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts, deciding }) =>
    facts.trains
      .filter(({ id }) => deciding === null || id === deciding)
      .map(
        ({ id, role, log, commitIndex }) =>
          `${id} (${role}) has ${log.map(({ text, term }) => `${text} from term ${term}`).join(", ") || "nothing"}, with commit index ${commitIndex}.`,
      )
      .concat(deciding === null ? describeTour(facts) : [])
      .join(" "),
  Picture,
} satisfies Drawing<Yard>;
