/** The library: the client and the root's desk on top, and a bookcase for each leaf below. */
import type { Library } from "../../../protocols/scatter-gather/library.ts";
import {
  along,
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  Emblem,
  Envelope,
  LabNode,
  Link,
  Mark,
  Person,
  Text,
  Token,
  useEnvironment,
  type Drawing,
  type Mood,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Books } from "./parts/Books.tsx";
import { Checklist } from "./parts/Checklist.tsx";
import { Board, Screen, Tally } from "./parts/Desk.tsx";
import { DISCARD, FewLeaves, MERGE } from "./parts/FewLeaves.tsx";
import { Forecast } from "./parts/Forecast.tsx";
import { Librarian } from "./parts/Librarian.tsx";
import { ManyLeaves } from "./parts/ManyLeaves.tsx";
import { overrunOf, reliefOf, remarkOf, setbackOf } from "./parts/outcomes.ts";
import { LONG_WAIT, Room, seconds } from "./parts/props.tsx";
import { Shelves } from "./parts/Shelves.tsx";

/** With more leaves than this, they're drawn small, in rows. */
const FEW = 4;

function moodOf({ asked, waited, isAnswered, hits, waits, searched }: Library, time: number): Mood {
  if (waited === null && asked === null) return "neutral";
  if (waited === null) return time - (asked ?? time) > 700_000 ? "worried" : "waiting";
  if (!isAnswered || hits.length === 0 || waits.some((wait) => wait.isCountedTwice)) return "sad";
  if (searched < waits.length) return "neutral";
  return waited > LONG_WAIT ? "worried" : "happy";
}

interface PlaceProps {
  readonly label: string;
  readonly emblem: string;
  readonly at: Point;
  readonly isWide: boolean;
}

/** Draws a place for a response, while a role-play offers that choice. */
function Place({ label, emblem, at: [x, y], isWide }: PlaceProps) {
  const subject = { type: "choice", label } as const;
  if (!useEnvironment().actionOn(subject)) return null;
  const [half, size] = isWide ? [37, 36] : [29, 26];
  return (
    <At x={x} y={y}>
      <Clickable subject={subject} x={-half} y={-size / 2 - 14} width={2 * half} height={size + 28}>
        <Emblem name={emblem} y={-11} size={size} />
        <Chip y={size / 2 + 1} text={label.split(" ")[0]!} size={13} />
      </Clickable>
    </At>
  );
}

interface Layout {
  readonly screen: Readonly<Record<"x" | "y" | "width" | "height", number>>;
  /** The front edge of the root's desk, and the root's size. */
  readonly desk: Point;
  readonly root: number;
  readonly alice: Readonly<Record<"x" | "y" | "size", number>>;
  readonly name: Point;
  readonly wire: readonly [Point, Point];
  /** The space for the leaves, if it's too small for their full bookcases. */
  readonly shelves?: Layout["screen"];
}

const LAYOUTS: Readonly<Record<"tall" | "paired", Record<"wide" | "narrow", Layout>>> = {
  tall: {
    wide: {
      screen: { x: 96, y: 34, width: 148, height: 108 },
      desk: [346, 156],
      root: 96,
      alice: { x: 50, y: 92, size: 100 },
      name: [50, 154],
      wire: [
        [244, 88],
        [306, 88],
      ],
    },
    narrow: {
      screen: { x: 8, y: 6, width: 108, height: 84 },
      desk: [160, 146],
      root: 60,
      alice: { x: 36, y: 120, size: 54 },
      name: [80, 136],
      wire: [
        [60, 108],
        [122, 108],
      ],
    },
  },
  paired: {
    wide: {
      screen: { x: 72, y: 26, width: 144, height: 108 },
      desk: [326, 90],
      root: 54,
      alice: { x: 37, y: 86, size: 80 },
      name: [37, 140],
      wire: [
        [216, 46],
        [296, 46],
      ],
      shelves: { x: 228, y: 126, width: 196, height: 40 },
    },
    narrow: {
      screen: { x: 8, y: 6, width: 108, height: 84 },
      desk: [158, 80],
      root: 46,
      alice: { x: 26, y: 122, size: 50 },
      name: [26, 158],
      wire: [
        [118, 30],
        [138, 30],
      ],
      shelves: { x: 54, y: 116, width: 148, height: 34 },
    },
  },
};

function Picture(props: PictureProps<Library>) {
  const { facts, width, height, time, messages } = props;
  const [isWide, isTall, isFew] = [width > 500, height > 250, facts.leaves.length <= FEW];
  const { screen, desk, root, alice, name, wire, shelves } =
    LAYOUTS[isTall ? "tall" : "paired"][isWide ? "wide" : "narrow"];
  const board = isWide
    ? isTall
      ? { x: 412, y: 6, width: 302, height: 152 }
      : { x: 432, y: 6, width: 282, height: 176 }
    : { x: 204, y: 4, width: width - 212, height: isTall ? 140 : height - 8 };

  const { nodeOf, actionOn, isPlanning, isLab, isChallenge } = useEnvironment();
  const statuses = facts.leaves.map(({ id }) => nodeOf(id)?.status ?? "up");
  const setback = isChallenge && facts.waited !== null ? setbackOf(facts, statuses) : null;
  const reaction = setback ?? (isChallenge ? reliefOf(facts) : overrunOf(facts));
  const remark = isWide && isTall && !isLab && (reaction?.remark ?? remarkOf(facts, statuses));
  const mood = reaction?.mood ?? moodOf(facts, time);
  const leafIds = facts.leaves.map(({ id }) => id);
  const isPickingLeaf = leafIds.some((label) => actionOn({ type: "choice", label }));
  const [inset, shelf] = isWide ? [42, 196] : [33, 182];
  const status = nodeOf("c1")?.status ?? "up";
  const Leaves = isFew ? FewLeaves : ManyLeaves;
  // While the learner plans the final challenge, the root's board fills the wall.
  if (isTall && isPlanning) {
    const [left, bottom] = isWide ? [140, 214] : [6, 170];
    return (
      <>
        <Room width={width} height={height} />
        {isWide && (
          <At x={70} y={bottom - 30}>
            <Librarian facts={facts} time={time} size={96} mindsWaste={false} />
          </At>
        )}
        <Leaves {...props} desk={[width / 2, bottom]} />
        <At x={left} y={8}>
          <Forecast facts={facts} width={width - left - 6} height={bottom - 8} />
        </At>
      </>
    );
  }
  return (
    <>
      <Room width={width} height={height} />
      <LabNode
        id="c1"
        x={alice.x - 0.42 * alice.size}
        y={alice.y - alice.size / 2}
        width={0.84 * alice.size}
        height={alice.size}
      >
        <Person id="c1" {...alice} mood={status === "up" ? mood : "asleep"} />
        {status === "crashed" && (
          <Mark kind="cross" x={alice.x - 0.3 * alice.size} y={alice.y - 0.3 * alice.size} />
        )}
      </LabNode>
      <path
        d={`M${wire[0].join(" ")} L${wire[1].join(" ")}`}
        strokeWidth={2.5}
        strokeDasharray="1 8"
        style={{ stroke: color("gray") }}
      />
      <Link a="c1" b="root" from={wire[0]} to={wire[1]} isBare />
      {remark && <Bubble x={alice.x} y={166} side="below" shift={38} text={remark} size={15} />}
      <Text x={name[0]} y={name[1]} text="c1" size={isWide ? 16 : 13} />
      <At x={screen.x} y={screen.y}>
        <Screen facts={facts} time={time} mood={mood} {...screen} />
      </At>
      <At x={board.x} y={board.y}>
        {facts.isCounting ? (
          <Checklist facts={facts} {...board} />
        ) : isFew ? (
          <Board isPaired={!isTall} facts={facts} time={time} {...board} />
        ) : (
          <Tally facts={facts} {...board} />
        )}
      </At>
      <At x={desk[0]} y={desk[1]}>
        <Librarian
          facts={facts}
          time={time}
          size={root}
          mindsWaste={isTall && !isChallenge}
          hasFailed={setback !== null}
        />
      </At>
      {isTall && <Leaves {...props} desk={desk} />}
      {shelves && isFew && <Shelves facts={facts} desk={desk} area={shelves} />}
      <Place label={MERGE} emblem="outbox-tray" at={[width - 2.9 * inset, shelf]} isWide={isWide} />
      <Place label={DISCARD} emblem="wastebasket" at={[width - inset, shelf]} isWide={isWide} />
      {isPickingLeaf && (
        <At x={desk[0] + (isWide ? 6 : 0)} y={desk[1] + (isWide ? 96 : 30)}>
          <Token choices={leafIds} x={-30} y={-23} width={60} height={46}>
            <Envelope y={-7} hue="gray" size={28} />
            <Text y={13} text="hedge" size={13} />
          </Token>
        </At>
      )}
      {messages
        .filter(({ fate, from, to }) => fate === "flying" && (from === "c1" || to === "c1"))
        .map(({ id, from, progress }) => {
          const [x, y] = along(...wire, from === "c1" ? progress : 1 - progress);
          const hasHits =
            isTall && from === "root" && facts.waited === null && facts.hits.length > 0;
          return (
            <At key={id} x={x} y={y}>
              {hasHits ? (
                <Books hits={facts.hits} isLarge={false} />
              ) : (
                <Envelope size={isWide ? 34 : 22} hue="gray" />
              )}
            </At>
          );
        })}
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
  describe: ({ facts: { waits, waited, isAnswered, hits, leaves }, plan }) =>
    (plan
      ? `Round trips: ${leaves.map(({ id, roundTrip }) => `${id} ${seconds(roundTrip)}`).join(", ")}. `
      : "") +
    `${waits.filter((wait) => wait.answered !== null).length} of ${waits.length} shards have responded.` +
    (waited === null || !isAnswered
      ? ""
      : ` After ${seconds(waited)}, the scores are ${hits.map((hit) => hit.score).join(", ")}.`),
  Picture,
} satisfies Drawing<Library>;
