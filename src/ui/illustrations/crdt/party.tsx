/** The lesson's main scene: each replica's board in the party room, and the copy that is in the mail between them. */
import type { BusyParty, Copy, Letter, Party, Replica } from "../../../protocols/crdt/party.ts";
import {
  along,
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  Envelope,
  Link,
  Mark,
  Person,
  Speech,
  Text,
  useEnvironment,
  type Drawing,
  type Mood,
  type PictureProps,
  type Point,
  type Traveler,
} from "../kit/index.ts";
import { Agreement } from "./parts/Agreement.tsx";
import { Busy } from "./parts/Busy.tsx";
import { Buyers } from "./parts/Buyers.tsx";
import { Contents, hueOfReplica, isSame, newsIn } from "./parts/Contents.tsx";
import { Kept, Lost } from "./parts/Fate.tsx";
import type { Flight } from "./parts/Flying.tsx";
import { Gaps } from "./parts/Gaps.tsx";
import { LastCake } from "./parts/LastCake.tsx";
import { Operations, operationsIn } from "./parts/Operations.tsx";
import { Board, HEADING, Room, Sheet } from "./parts/Props.tsx";
import { Race } from "./parts/Race.tsx";
import { isGarbled, remarkOf, type Remark } from "./parts/remarks.ts";
import { Requests } from "./parts/Requests.tsx";
import { describeSyncs, Sync, SYNCS } from "./parts/Sync.tsx";
import { RULES, workOf } from "./parts/work.ts";

/** Places the first two boards at the sides, a third on the floor between them, and the open letter in the middle. */
function layoutOf(width: number, height: number, count: number, isRace: boolean) {
  const [isWide, isPair] = [width > 500, count === 2];
  const easel = isRace ? { width: 150, height: 190 } : { width: 220, height: 236 };
  const board = isWide
    ? isPair
      ? easel
      : { width: 196, height: 166 }
    : { width: 118, height: isPair ? 168 : 126 };
  const [top, side] = isWide ? [36, 12 + board.width / 2] : [22, 3 + board.width / 2];
  const tops: readonly Point[] = [
    [side, top],
    [width - side, top],
    [width / 2, height - board.height - 5],
  ];
  const sheet = { width: isWide ? 176 : 114, height: board.height - 16, y: top + HEADING + 3 };
  return { isWide, isPair, board, tops, sheet, person: isWide ? 92 : 54 };
}

/** Returns the letter to open: the next to arrive or the last that did, whichever is newer. */
function openedOf(letters: readonly Letter[], messages: readonly Traveler[]) {
  const own = messages.filter(({ id }) => letters.some((one) => one.id === id));
  const next = own
    .filter(({ fate }) => fate === "flying")
    .toSorted((a, b) => b.progress - a.progress)[0];
  const last = own.findLast(({ fate }) => fate === "arrived");
  const message = next && (!last || next.id > last.id) ? next : last;
  return message && { message, ...letters.find(({ id }) => id === message.id)! };
}

/** Returns the replica whose board the learner can see, whether they play it or its client. */
const replicaOf = (player: string | null) => player?.replace("c", "n") ?? null;

const isEqual = (a: Copy, b: Copy) =>
  a.items.length === b.items.length && a.items.every((item, i) => isSame(item, b.items[i]!));

interface GuestProps {
  readonly replica: Replica;
  /** Overrides the client's own mood once it has seen a bad result. */
  readonly mood: Mood | undefined;
  readonly remark: Remark | null;
  readonly size: number;
  /** The direction of the room's middle: 1 for the right, and −1 for the left. */
  readonly inward: number;
  /** Whether to show the client's bubble, which would compete with a merge. */
  readonly isSpeaking: boolean;
  /** Whether a merge just happened, so that an update that survived it is news. */
  readonly isMerged: boolean;
}

/** Draws a replica's client, with the update that a merge kept or threw away. */
function Guest({ replica, mood, remark, size, inward, isSpeaking, isMerged }: GuestProps) {
  const { client, copy, lost, kept } = replica;
  // Only one client can lose a title, so there's room for both a bubble and a wastebasket.
  const missesTitle = lost !== null && mood === "sad" && copy.type === "lww-register";
  const [side, text] = [inward > 0 ? ("right" as const) : ("left" as const), size > 60 ? 15 : 13];
  const bubble = { x: 0.38 * inward * size, y: -0.1 * size, side, size: text, max: 1.7 * size };
  return (
    <>
      <Person id={client} size={size} mood={mood ?? remark?.mood} />
      <Text y={0.5 * size + 9} text={client} size={text} />
      {lost === null && remark && (
        <Bubble {...bubble} x={0.46 * inward * size} text={remark.text} />
      )}
      {lost === null && !remark && isSpeaking && <Speech id={client} {...bubble} />}
      {missesTitle && <Bubble {...bubble} x={0.46 * inward * size} text={`Where’s\nmy ${lost}?`} />}
      {lost !== null && (
        <At x={inward * (missesTitle ? 1.1 * size + 90 : 1.15 * size)}>
          <Lost value={lost} size={size} font={text} />
        </At>
      )}
      {kept && isMerged && !remark && (
        <At x={1.2 * inward * size}>
          <Kept item={kept} size={size} font={text} />
        </At>
      )}
    </>
  );
}

interface BeamProps {
  readonly message: Traveler;
  readonly route: { readonly a: string; readonly from: Point; readonly to: Point };
  readonly corner: Point;
}

/** Draws a wedge from a bottom corner of the open letter to its envelope. */
function Beam({ message, route: { a, from, to }, corner: [x, y] }: BeamProps) {
  const progress = message.fate === "flying" ? message.progress : 0.5;
  const tip = along(from, to, message.from === a ? progress : 1 - progress);
  const hue = hueOfReplica(message.from);
  return (
    <path
      d={`M${x} ${y - 40} L${tip.join(" ")} L${x} ${y} Z`}
      fillOpacity={0.3}
      style={{ fill: color(hue), stroke: color(hue) }}
    />
  );
}

function Exchange({
  facts: { replicas, letters, sends, arrivals, isOpBased, keepsTombstones, isReturnTrip, race },
  width,
  height,
  time,
  messages,
  deciding: player,
}: PictureProps<Party>) {
  const { isForChild, isChallenge = false, isCut, isPlanning, you } = useEnvironment();
  // A learner who is cut off can't see the other board between decisions either.
  const deciding = replicaOf(player ?? (isCut("n2", "n1") ? you : null));
  const { isWide, isPair, board, tops, sheet, person } = layoutOf(
    width,
    height,
    replicas.length,
    Boolean(race),
  );
  // A third replica gets an entry only if someone has added to it, because a row of zeros on every board is clutter.
  const ids = replicas
    .map(({ id }) => id)
    .filter(
      (id, i) => i < 2 || replicas.some(({ copy }) => copy.items.some(({ by }) => by === id)),
    );
  const { copy: first } = replicas[0]!;
  const isMatch = first.items.length > 0 && replicas.every(({ copy }) => isEqual(copy, first));
  const hasSign = isMatch || (isPair && replicas.some(({ copy }) => copy.items.length > 0));
  // A copy that is about to be dropped stays sealed, so that it doesn't seem to cross the cut.
  const latest = openedOf(
    letters,
    messages.filter(({ fate, from, to }) => fate !== "flying" || !isCut(from, to)),
  );
  // Once the boards match, an older copy between them would look like a disagreement, and a fourth copy or a return trip is clutter.
  const opened =
    isMatch &&
    latest?.message.fate === "arrived" &&
    (!isPair || isReturnTrip || first.type === "rga" || !isEqual(latest.sent, first))
      ? undefined
      : latest;
  const merge = opened?.message.fate === "arrived" ? opened.merge : null;
  const isOutdated =
    deciding === null &&
    replicas.some(
      ({ id, copy }) => opened && id === opened.message.from && !isEqual(copy, opened.sent),
    );
  // A return trip's letter is put away, but the board still shows what it changed.
  const delivered = isReturnTrip ? latest : opened;
  const news =
    delivered?.message.fate === "arrived" && delivered.merge ? newsIn(...delivered.merge) : [];
  const isOversold = replicas.some(({ copy }) => copy.value.startsWith("−"));
  const ownCopy = replicas.find(({ id }) => id === deciding)?.copy;
  // Only a merged copy knows every sale, but a learner who is cut off still sees their own buyers.
  const sales = isMatch || isOversold ? first : ownCopy;
  const isWaiting = (client: string) =>
    messages.some(({ fate, from, to }) => fate === "flying" && (from === client || to === client));
  const isRelevant = ({ id, fate, label }: Traveler) =>
    fate === "flying"
      ? label !== "ack" && !(isMatch && merge)
      : !isPair &&
        fate === "arrived" &&
        opened !== undefined &&
        letters.some((one) => one.id === id);
  // Causal order makes the third replica hold a remove that overtakes its add.
  const wasHeld = messages.some(({ id, label }) => id === arrivals[0] && label.includes("remove"));
  // A race draws its own messages.
  const shown = (race ? [] : messages)
    .filter((one) => isOpBased || one.id === opened?.id || isRelevant(one))
    .filter((one) => deciding === null || one.to === deciding)
    .filter((one) => one.label !== "ack" || one.fate !== "arrived")
    .map((one) => ({
      ...one,
      label:
        (isPair || arrivals.length < 2
          ? ""
          : (["1st: ", "2nd: "][arrivals.indexOf(one.id)] ?? "")) +
        one.label
          .replace(/^n\d:\d+: assign title /, "")
          .replace(/^n\d:\d+: insert story (\w+).*/, "type $1"),
    }));
  const operations = isOpBased && isPair ? operationsIn(shown, isChallenge) : [];
  // With three replicas, an operation between the top two is labeled where the sign would go.
  const isGapUsed =
    operations.length > 0 ||
    (isOpBased &&
      !isPair &&
      shown.some(({ from, to }) => [from, to].every((id) => ids.slice(0, 2).includes(id))));
  const inside = { width: board.width - 16, height: board.height - HEADING - 11, ids };
  const edge = (i: number, dx: number, dy: number): Point => [
    tops[i]![0] + dx * board.width,
    tops[i]![1] + dy * board.height,
  ];
  // A lost operation's label needs room between the wire and the bunting.
  const wireAt = isOpBased && !isPair ? 0.3 : 12 / board.height;
  const wires = [
    { a: "n1", b: "n2", from: edge(0, 0.5, wireAt), to: edge(1, -0.5, wireAt) },
    ...(isPair
      ? []
      : [
          { a: "n1", b: "n3", from: edge(0, 0, 1), to: edge(2, -0.5, 0.3) },
          { a: "n2", b: "n3", from: edge(1, 0, 1), to: edge(2, 0.5, 0.3) },
        ]),
  ];
  // A copy to or from the third replica isn't next to its wire, so a beam ties it to its place there.
  const route = wires
    .slice(1)
    .find(({ a, b }) =>
      [a, b].every((id) => id === opened?.message.from || id === opened?.message.to),
    );
  const target = replicas.findIndex(({ id }) => id === opened?.message.to);
  // In a role-play, the flight would give away the learner's decision. Among three boards, it would cross their text.
  const flight: Flight | undefined =
    opened?.message.fate === "flying" && you === null && isPair
      ? {
          progress: opened.message.progress,
          receiver: replicas[target]!.copy,
          offset: tops[target]![0] - width / 2,
        }
      : undefined;
  return (
    <>
      <Room width={width} height={height} floor={0.68 * height} />
      {opened && route && (
        <Beam
          message={opened.message}
          route={route}
          corner={[(width + (route.a === "n1" ? -1 : 1) * sheet.width) / 2, sheet.y + sheet.height]}
        />
      )}
      {replicas.map(({ id, copy, held, lost, unwanted }, i) => (
        <At key={id} x={tops[i]![0]} y={tops[i]![1]}>
          <Board
            id={id}
            {...board}
            legs={isWide && isPair && !isPlanning ? 0.71 * height - edge(i, 0, 1)[1] : 0}
          >
            {deciding !== null && deciding !== id ? (
              <Mark kind="unknown" y={inside.height / 2} size={40} />
            ) : (
              <Contents
                copy={copy}
                {...inside}
                news={id === delivered?.message.to ? news : []}
                isLoss={
                  copy.type === "or-set"
                    ? !keepsTombstones && unwanted !== null && id === opened?.message.to
                    : (merge?.[0].items.some(({ text }) => text === lost) ?? false)
                }
              />
            )}
            <Gaps replica={replicas[i]!} width={inside.width} height={inside.height} />
          </Board>
          {id === "n3" && wasHeld && held === 0 && (
            <Chip
              y={board.height - (isWide ? 36 : 28)}
              text={isWide ? "The remove waited\nfor its add" : "The remove\nwaited"}
              hue="good"
              size={isWide ? 16 : 13}
            />
          )}
          {held > 0 && (
            <Chip
              y={board.height - 23}
              text={
                isWide ? `${held} ${held === 1 ? "update" : "updates"} on hold` : `${held} on hold`
              }
              hue="warning"
              look="solid"
              size={16}
            />
          )}
        </At>
      ))}
      {replicas.slice(0, 2).map((replica, i) => {
        const x = isPair ? 0.75 * person : 0.5 * person;
        const [left, top] = [i === 0 ? x : width - x, height - 0.5 * person - 22];
        const [boardX, boardY] = edge(i, 0, 1);
        // A client finds out about a lost title by reading it, except in the race, which has no reads.
        const knowsLoss =
          replica.lost !== null &&
          (replica.hasRead || race !== null || first.type !== "lww-register");
        return (
          <At key={replica.id} x={left} y={top}>
            {player !== replica.client && (deciding ?? replica.id) === replica.id && (
              <Requests
                replica={replica}
                // Among three replicas' operations, a response would look like one more message to drop.
                messages={messages.filter(({ label }) => isPair || !isOpBased || label !== "done")}
                head={[0, -0.6 * person]}
                board={[boardX - left, boardY - top]}
                size={isWide ? 32 : 24}
              />
            )}
            <Guest
              replica={replica}
              mood={knowsLoss || replica.copy.value.startsWith("−") ? "sad" : undefined}
              remark={
                (isPair || (isWide && replica.unwanted !== null)) && deciding === null
                  ? remarkOf(replica, replicas, isChallenge)
                  : null
              }
              size={person}
              inward={i === 0 ? 1 : -1}
              isMerged={isPair && you === null && (merge !== null || isReturnTrip)}
              isSpeaking={
                isPair &&
                !race &&
                !merge &&
                !isReturnTrip &&
                !isOversold &&
                (first.type !== "pn-counter" || !ownCopy) &&
                (!isMatch || replica.hasRead || isWaiting(replica.client)) &&
                player !== replica.client &&
                (deciding === null || deciding === replica.id)
              }
            />
          </At>
        );
      })}
      {player !== null && first.type === "pn-counter" && (
        <At x={width / 2} y={height - 0.5 * person - 22}>
          <Person look={replicas[1]!.copy.items.length > 1 ? 6 : 3} size={person} />
          <Bubble
            y={-0.55 * person}
            text="One cake, please!"
            size={isWide ? 18 : 13}
            max={2 * person}
          />
        </At>
      )}
      {player !== null && first.type === "pn-counter" && (
        <Bubble
          x={1.15 * person}
          y={height - 0.5 * person - 22}
          side="right"
          text={"I’ll sell\nat most 2."}
          size={isWide ? 16 : 13}
        />
      )}
      {first.type === "pn-counter" && first.items[0]?.count === 1 && !isOversold && (
        <At x={width / 2} y={height - 0.5 * person - 22}>
          <LastCake replicas={replicas} size={person} hasGuests={isWide} />
        </At>
      )}
      {player === null && sales?.type === "pn-counter" && (
        <At x={width / 2} y={height - 0.5 * person - 22}>
          <Buyers
            copy={sales}
            width={width - 2.7 * person}
            size={person}
            isOver={you !== null && isMatch && !isCut("n2", "n1")}
          />
        </At>
      )}
      <At x={width / 2} y={sheet.y}>
        <Operations
          operations={operations}
          sends={sends}
          width={width - 2 * board.width - (isWide ? 40 : 12)}
          row={inside.height / 4}
        />
        {hasSign && !opened && !race && !isGapUsed && deciding === null && (
          <Agreement
            isMatch={isMatch}
            isWelcome={isMatch && !isOversold && !isGarbled(replicas)}
            height={inside.height}
          />
        )}
      </At>
      {opened && (
        <At key={opened.id} x={width / 2} y={sheet.y}>
          <Sheet
            from={opened.message.from}
            heading={
              isWide && isOutdated
                ? `${opened.message.from}’s earlier copy`
                : isWide
                  ? `${opened.message.from}’s copy, for ${opened.message.to}`
                  : `${opened.message.from}’s copy`
            }
            {...sheet}
          >
            <Contents
              copy={opened.sent}
              width={sheet.width - 10}
              height={inside.height}
              ids={ids}
              flight={flight}
            />
          </Sheet>
          {isWide &&
            isPair &&
            [-1, 1].map((side) => (
              <path
                key={side}
                d="M-9 -16 L11 0 L-9 16 Z"
                transform={`translate(${side * (sheet.width / 2 + 20)} ${sheet.height / 2}) scale(${opened.message.to === "n1" ? -1 : 1} 1)`}
                style={{ fill: color(hueOfReplica(opened.message.from)) }}
              />
            ))}
          {merge && !isForChild && (isWide || isPair || news.length === 0) && (
            <Chip
              y={sheet.height + (isPair || isWide ? 12 : 4) + (isWide ? 16 : 12)}
              max={isPair ? (isWide ? 220 : 200) : isWide ? sheet.width : width}
              text={
                !keepsTombstones && first.type === "or-set"
                  ? "Keep every add,\nbut no tombstones"
                  : isPair
                    ? workOf(merge[0], opened.sent, merge[1], ids)
                    : news.length === 0
                      ? "Nothing changes"
                      : RULES[opened.sent.type]
              }
              hue={hueOfReplica(opened.message.from)}
              size={isWide && isPair ? 15 : 13}
            />
          )}
        </At>
      )}
      {!race &&
        wires.map((wire) => (
          <g key={wire.a + wire.b}>
            {isForChild &&
              isCut(wire.a, wire.b) &&
              [0.2, 0.8].map((at) => {
                const [x, y] = along(wire.from, wire.to, at);
                return <Emblem key={at} name="snowflake" x={x} y={y} size={isWide ? 36 : 22} />;
              })}
            <Link
              {...wire}
              messages={isOpBased && isPair ? shown.filter(({ fate }) => fate === "flying") : shown}
              hasLabel={isOpBased}
            />
          </g>
        ))}
      {route && opened?.message.fate === "arrived" && (
        <At x={(route.from[0] + route.to[0]) / 2} y={(route.from[1] + route.to[1]) / 2}>
          <g pointerEvents="none">
            <Envelope size={26} hue={hueOfReplica(opened.message.from)} />
          </g>
        </At>
      )}
      {SYNCS.map((sync, i) => (
        <At
          key={sync.name}
          x={width / 2 + (i - 1) * (width / 2 - tops[0]![0])}
          y={edge(0, 0, 1)[1] + 5}
        >
          <Sync sync={sync} isWide={isWide} />
        </At>
      ))}
      {race && (
        <At x={width / 2} y={tops[0]![1]}>
          <Race
            race={race}
            time={time}
            width={width - 2 * board.width - (isWide ? 44 : 12)}
            height={0.72 * height - tops[0]![1]}
          />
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
  describe: ({ facts, deciding, plan }) =>
    plan
      ? describeSyncs(plan)
      : facts.replicas
          .filter(({ id }) => deciding === null || id === replicaOf(deciding))
          .map(({ id, copy }) => `${id} shows ${copy.value || "nothing"}.`)
          .join(" "),
  Picture: ({ facts, ...props }) =>
    "letters" in facts ? <Exchange facts={facts} {...props} /> : <Busy facts={facts} {...props} />,
} satisfies Drawing<Party | BusyParty>;
