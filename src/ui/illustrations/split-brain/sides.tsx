/** The albums of the split brain lesson: A and Alice in one corner, which a partition can cut off from everyone else. */
import type { Albums, Screen } from "../../../lessons/primary-backup/illustrations.ts";
import {
  along,
  Arrow,
  At,
  Bubble,
  Chip,
  EDGE,
  Emblem,
  FAINT,
  Partition,
  SCENERY,
  Scenery,
  SURFACE,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
  type Traveler,
} from "../kit/index.ts";
import { Book, coverOf } from "../primary-backup/parts/Book.tsx";
import { Client, Operator } from "../primary-backup/parts/People.tsx";
import { Photo } from "../primary-backup/parts/Photo.tsx";
import { Cord, Pings } from "../primary-backup/parts/Watch.tsx";
import { photoIn, Wire } from "../primary-backup/parts/Wire.tsx";
import { remarksOnAlbums } from "./parts/remarks.ts";
import { Trash } from "./parts/Trash.tsx";
import { verdictOn } from "./parts/verdict.ts";

interface Layout {
  readonly book: { readonly width: number; readonly height: number };
  /** The size of a phone and of the operator, and the size of a photo in flight. */
  readonly person: number;
  readonly photo: number;
  readonly places: Readonly<Record<string, Point>>;
  /** The bottom right corner of A's side. */
  readonly corner: Point;
  readonly erased: Point;
  readonly links: readonly (readonly [a: string, b: string, from: Point, to: Point])[];
}

const WIDE: Layout = {
  book: { width: 284, height: 84 },
  person: 96,
  photo: 44,
  places: {
    c1: [116, 60],
    c2: [570, 60],
    n1: [14, 204],
    n2: [422, 204],
    n3: [422, 384],
    op: [240, 376],
  },
  corner: [360, 300],
  erased: [80, 358],
  links: [
    ["op", "n1", [190, 342], [250, 256]],
    ["op", "n3", [278, 408], [418, 408]],
    ["c1", "n1", [156, 60], [292, 156]],
    ["c1", "n2", [156, 56], [420, 170]],
    ["c2", "n1", [474, 70], [290, 158]],
    ["c2", "n2", [610, 60], [694, 156]],
    ["c1", "n3", [154, 72], [470, 338]],
    ["n1", "n2", [302, 200], [418, 200]],
    ["n1", "n3", [302, 226], [418, 346]],
    ["op", "n2", [276, 396], [450, 256]],
    ["n2", "n3", [650, 256], [650, 338]],
  ],
};
const NARROW: Layout = {
  book: { width: 150, height: 62 },
  person: 64,
  photo: 28,
  places: {
    c1: [78, 38],
    c2: [304, 38],
    n1: [9, 142],
    n2: [211, 142],
    n3: [211, 282],
    op: [136, 264],
  },
  corner: [185, 210],
  erased: [39, 246],
  links: [
    ["op", "n1", [108, 244], [148, 182]],
    ["op", "n3", [164, 290], [209, 290]],
    ["c1", "n1", [80, 78], [110, 110]],
    ["c1", "n2", [108, 56], [210, 114]],
    ["c2", "n2", [346, 56], [350, 110]],
    ["c1", "n3", [108, 60], [250, 248]],
    ["n1", "n2", [161, 136], [209, 136]],
    ["n1", "n3", [161, 160], [209, 256]],
    ["op", "n2", [166, 264], [290, 190]],
    ["n2", "n3", [340, 182], [340, 248]],
  ],
};
/** These links cross others, so they appear only when they matter. */
const DIAGONALS = ["c1 n2", "c2 n1"];
/** The sign for each way that a failover can turn out. */
const VERDICTS = {
  split: { text: "Split brain: two primaries", forChild: "Uh-oh, two crowns!", hue: "bad" },
  held: { text: "No false “Saved” from A", forChild: "No false promises!", hue: "good" },
  fenced: { text: "Safe: only one primary", forChild: "Just one crown!", hue: "good" },
} as const;
const CORNER = ["c1", "n1"];
/** The radius of the partition's bend. */
const BEND = 50;
const STEPS = Array.from({ length: 51 }, (_, i) => i / 50);

const hasClient = ({ from, to }: Traveler): boolean => from.startsWith("c") || to.startsWith("c");

/** Whether a message is part of the story. The rest is routine, such as confirmations and the pings to a backup. */
function matters(message: Traveler, { albums, watch }: Albums): boolean {
  const { label, from, to, fate } = message;
  const recipient = albums.find(({ id }) => id === to);
  if (/^P[io]ng$/.test(label)) return [from, to].includes("n1") && watch !== null;
  if (label.endsWith("is primary"))
    return label.includes(to) && watch === null && albums[0]!.epoch === 1;
  if (label.endsWith(": full log"))
    return (
      to === "n1" &&
      (fate === "flying" ? albums[0]!.epoch > 1 : fate === "arrived" && albums[0]!.erased > 0)
    );
  if (label.startsWith("refused")) return recipient?.isPrimary ?? false;
  if (label.startsWith("Update: "))
    return (
      fate !== "arrived" &&
      to !== "n1" &&
      !recipient?.photos.some(({ photo }) => photo === photoIn(message))
    );
  return hasClient(message);
}

/** Relabels a refusal with its reason. */
const withReason = (message: Traveler): Traveler =>
  message.label.startsWith("refused") ? { ...message, label: "old epoch!" } : message;

const saysSaved = (screen: Screen | undefined): boolean =>
  screen !== undefined && screen.isUpload && screen.outcome === "ok";

/** Draws the partition around A's corner, which is a snowstorm for a child. */
function Border({ corner: [x, y] }: { readonly corner: Point }) {
  const { isForChild } = useEnvironment();
  const d = `M${x} 0 V${y - BEND} q0 ${BEND} ${-BEND} ${BEND} H0`;
  return (
    <>
      {isForChild ? (
        <path
          d={d}
          strokeLinecap="butt"
          strokeWidth={x / 14}
          style={{ fill: "none", stroke: `light-dark(${SURFACE}, ${EDGE})` }}
        />
      ) : (
        <Partition path={d} look="band" thickness={x / 14} />
      )}
      {isForChild ? (
        [0.1, 0.3, 0.5, 0.7].map((at) => (
          <g key={at}>
            <Emblem name="snowflake" x={x} y={at * y} size={x / 12} />
            <Emblem name="snowflake" x={at * x} y={y} size={x / 12} />
          </g>
        ))
      ) : (
        <Chip x={x} y={0.16 * y} text="partition" hue="bad" look="solid" size={x > 200 ? 16 : 13} />
      )}
    </>
  );
}

interface NetworkProps {
  readonly layout: Layout;
  readonly messages: readonly Traveler[];
  readonly isSplit: boolean;
  /** Hides the cuts, which the operator can't see. */
  readonly isHidden: boolean;
  /** Whether A was unplugged on purpose, so that it's meant to get no uploads. */
  readonly isFenced: boolean;
}

/** Draws the links with their messages. A link across the partition shows only the last message that it lost, unless the learner can heal it. */
function Network({
  layout: { links, corner, photo: size },
  messages,
  isSplit,
  isHidden,
  isFenced,
}: NetworkProps) {
  const { actionOn, isForChild, isCutEitherWay, nodeOf } = useEnvironment();
  const isInCorner = ([x, y]: Point) =>
    Math.hypot(Math.max(0, x - corner[0] + BEND), Math.max(0, y - corner[1] + BEND)) < BEND;
  // A's link to C crosses the operator's link to B, so it goes on top while it carries a message.
  // A clickable link stays where it is, so that the tab order never changes.
  const isOnTop = ([a, b]: Layout["links"][number]) =>
    a === "n1" &&
    b === "n3" &&
    !actionOn({ type: "link", from: a, to: b }) &&
    messages.some(({ from, to }) => [from, to].includes(a) && [from, to].includes(b));
  const layers = links.toSorted((p, q) => Number(isOnTop(p)) - Number(isOnTop(q)));
  return layers.map(([a, b, from, to]) => {
    const own = messages
      .filter((one) => [a, b].includes(one.from) && [a, b].includes(one.to))
      // A link that has healed forgets what it lost.
      .filter(
        (one) =>
          one.fate !== "lost" || isCutEitherWay(a, b) || nodeOf(one.to)?.status === "crashed",
      );
    if (a === "c1" && b === "n3" && !own.some(({ fate }) => fate === "flying")) return null;
    const isReplaced = nodeOf("n2")?.stateName.startsWith("primary");
    if (a === "c2" && b === "n1" && (own.length === 0 || isReplaced)) return null;
    const isIdle = own.length === 0 && !actionOn({ type: "link", from: a, to: b });
    // The story is about the operator's link to A.
    if (a === "op" && b !== "n1" && isIdle && !isCutEitherWay(a, b)) return null;
    if (
      DIAGONALS.includes(`${a} ${b}`) &&
      (isHidden || (isIdle && !isSplit && !isCutEitherWay(a, b)))
    )
      return null;
    if (isHidden)
      return (
        <polyline
          key={a + b}
          points={[from, to].join(" ")}
          strokeWidth={2}
          style={{ stroke: FAINT }}
        />
      );
    const isBlocked = isSplit && isCutEitherWay(a, b);
    const isCrossing = isBlocked && !actionOn({ type: "link", from: a, to: b });
    const last = own.at(-1);
    const isStopped = last?.fate === "lost" || (isBlocked && last?.fate === "flying");
    const [start, end] = last?.from === b ? [to, from] : [from, to];
    const border = STEPS.find((t) => isInCorner(along(start, end, t)) !== isInCorner(start)) ?? 0.5;
    const limit = isCrossing ? border : isCutEitherWay(a, b) ? 0.33 : 0.9;
    const progress = last?.fate === "lost" ? limit : Math.min(limit, last?.progress ?? 0);
    // A cut link has no room for a photo between its start and the cut.
    const photo = last && !isCutEitherWay(a, b) && photoIn(last);
    const [x, y] = along(start, end, (photo && size > NARROW.photo ? 0.75 : 0.3) * progress);
    const isIgnored = isFenced && a === "c1" && b === "n1";
    const hue = isIgnored ? "gray" : last?.fate === "lost" ? "bad" : "blue";
    // A's links are too short to show a lost message next to their buttons.
    const hasRoom = isCrossing || !isBlocked || a !== "n1";
    // A healed link makes a hole in the partition.
    const hasHole = isSplit && !isBlocked && !isForChild && isInCorner(from) !== isInCorner(to);
    const [cx, cy] = along(start, end, border);
    return (
      <g key={a + b}>
        {hasHole && <circle cx={cx} cy={cy} r={size / 2} style={{ fill: SCENERY.wall }} />}
        {!isCrossing && (
          <Wire
            a={a}
            b={b}
            from={from}
            to={to}
            messages={isStopped ? [] : own.slice(-1)}
            // A client's photo has to fit between its phone and the labels on an album.
            size={a.startsWith("c") ? 0.76 * size : size}
            // On a phone, the operator's link to C is too short for a label.
            hasLabel={!a.startsWith("c") && !(a === "op" && b === "n3" && size === NARROW.photo)}
          />
        )}
        {isStopped && hasRoom && progress > 0.15 && (
          <>
            <Arrow
              from={start}
              to={end}
              hue={hue}
              progress={progress}
              isLost={last.fate === "lost" && !isIgnored}
              isDashed={isIgnored}
            />
            {photo ? (
              <Photo x={x} y={y} photo={photo} size={0.7 * size} />
            ) : (
              a === "op" &&
              !isForChild && (
                <Chip x={x + 16} y={y} anchor="start" text={last.label} hue={hue} size={13} />
              )
            )}
          </>
        )}
      </g>
    );
  });
}

function Picture({ facts, width, height, time, messages, deciding }: PictureProps<Albums>) {
  const { actionOn, isForChild, isCut } = useEnvironment();
  const isWide = width > 500;
  const layout = isWide ? WIDE : NARROW;
  const { book, person, places, corner } = layout;
  const { albums, screens, saved, lost, watch, hasPlug } = facts;
  const at = (id: string) => ({ x: places[id]![0], y: places[id]![1] });
  const isHidden = deciding !== null;
  const gaps = CORNER.flatMap((a) => ["n2", "n3", "op"].filter((b) => !isCut(a, b)));
  // The partition stays in the picture after the learner heals one link through it.
  const isSplit = !isHidden && gaps.length <= 1;
  const rivals = albums[1]!.photos;
  const clash = albums[0]!.photos.findIndex(
    ({ photo }, i) => i < rivals.length && rivals[i]!.photo !== photo,
  );
  const isRivalry =
    isWide && !isHidden && clash < 0 && albums[0]!.isPrimary && albums[1]!.isPrimary;
  // Once A has stepped down, a photo that only A has is as good as erased.
  const isSettled = hasPlug || !albums[0]!.isPrimary;
  const erased = lost.filter(
    (name) => !albums.some(({ photos }) => photos.some((one) => one.photo === name)),
  );
  const isRobbed = (id: string) =>
    !isHidden && saved.some((one) => one.client === id && one.isLost && (isSettled || !one.copies));
  // In the narrow picture, the remarks take the place of the clients' links, so those must be idle.
  const hasRoom =
    isWide ||
    (!actionOn({ type: "link", from: "c1", to: "n1" }) &&
      !messages.some((one) => one.fate === "flying" && hasClient(one)));
  const remarks = hasRoom && !isHidden && !hasPlug ? remarksOnAlbums(screens, erased) : [];
  const verdict = isHidden ? null : verdictOn(facts);
  return (
    <>
      <Scenery
        width={width}
        height={height}
        rx={12}
        fill={isForChild ? SCENERY.sky : SCENERY.wall}
      />
      {isSplit && <Border corner={corner} />}
      {hasPlug && (
        <Cord
          from={[at("op").x - person, at("op").y + 0.22 * person + 11]}
          to={[at("n1").x + 14, at("n1").y + book.height / 2 + 8]}
          isOff={albums[0]!.isDown}
          isWide={isWide}
        />
      )}
      {albums.map((album, i) => (
        <At key={album.id} {...at(album.id)}>
          <Book
            // This lesson doesn't explain how a failover seals the backups, and it draws the erased photos separately.
            album={{ ...album, isSealed: false, erased: erased.length > 0 ? 0 : album.erased }}
            {...book}
            epochs={facts.epochs}

            // A write that is still unacknowledged can be erased without harm.
            clash={i < 2 && !albums[0]!.isWaiting ? clash : -1}
            hasPlug={hasPlug && i === 0}
            cover={isHidden ? coverOf(album, messages).split("\n")[0]! : null}
          />
          {isRivalry && album.isPrimary && (
            <Bubble
              x={56}
              y={-book.height / 2 - 20}
              side="right"
              text="I’m in charge!"
              hue="bad"
              size={16}
            />
          )}
        </At>
      ))}
      {["c1", "c2"].map((id) => (
        <At key={id} {...at(id)} opacity={isHidden ? 0.4 : 1}>
          <Client
            id={id}
            screen={isHidden ? undefined : screens[id]}
            isRobbed={isRobbed(id)}
            isMisled={isRobbed(id) && saysSaved(screens[id])}
            size={person}
            isLab={false}
            readName="Newest"
          />
        </At>
      ))}
      <At {...at("op")}>
        <Operator size={person} time={time} />
        {watch && <Pings watch={watch} size={person} hasGuess={!hasPlug} />}
      </At>
      <Network
        layout={layout}
        messages={messages
          .filter((one) => matters(one, facts))
          .filter((one) => isWide || remarks.length === 0 || !hasClient(one))
          .map((one) => (isWide ? withReason(one) : one))}
        isSplit={isSplit}
        isHidden={isHidden}
        isFenced={hasPlug && albums[0]!.isDown}
      />
      {remarks.map((text, i) => (
        <Bubble
          key={text}
          {...(isWide
            ? { x: at(`c${i + 1}`).x + (i === 0 ? 50 : 42), y: 32, side: "right" as const }
            : {
                x: at(`c${i + 1}`).x - (i === 0 ? 18 : 26),
                y: 74,
                side: "below" as const,
                shift: i === 0 ? 42 : 28,
              })}
          text={isWide ? text : text.replace("No, it’s\n", "No, ").replace("\n", " ")}
          hue="bad"
          size={isWide ? 15 : 13}
        />
      ))}
      {verdict && (
        <Chip
          x={at("op").x - (isWide ? 30 : 34)}
          y={height - 15}
          text={VERDICTS[verdict][isForChild ? "forChild" : "text"]}
          hue={VERDICTS[verdict].hue}
          look="solid"
          size={isWide ? 16 : 13}
        />
      )}
      {erased.length > 0 && !isHidden && (
        <At x={layout.erased[0]} y={layout.erased[1]}>
          <Trash photos={erased} isWide={isWide} />
        </At>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts, messages, deciding }) =>
    facts.albums
      .map((album) =>
        deciding === null
          ? `${album.id} is ${album.isDown ? "down" : album.isPrimary ? "a primary" : "a backup"} and has ${album.photos.map(({ photo }) => photo).join(", ") || "no photos"}.`
          : `${album.id}: ${coverOf(album, messages)}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Albums>;
