/** Four banks around a town square, with their clients and the letters between them. */
import type { Banks } from "../../../protocols/pbft/banks.ts";
import {
  along,
  Arrow,
  At,
  Bubble,
  Chip,
  Clickable,
  Crown,
  EDGE,
  Person,
  SCENERY,
  Scenery,
  Speech,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
  type Traveler,
} from "../kit/index.ts";
import { Seabed, Snorkel } from "./parts/Atlantis.tsx";
import { Branch } from "./parts/Branch.tsx";
import { isCheckpoint } from "./parts/checkpoints.ts";
import { FaintLetter } from "./parts/FaintLetter.tsx";
import { clearOfBanks, Letter, linesOf } from "./parts/Letter.tsx";
import { featured, hueOfLetter, inBackground, kindOf } from "./parts/letters.ts";
import { Phases } from "./parts/Phases.tsx";
import { Proposals } from "./parts/Proposals.tsx";
import { ReplyNotice } from "./parts/ReplyNotice.tsx";
import { StallBar } from "./parts/StallBar.tsx";
import { Stopwatch } from "./parts/Stopwatch.tsx";
import { Wire } from "./parts/Wire.tsx";

/** `bank` and `door` are distances from the sides. `roofs` and `doors` are heights. A client's letters end at its `porch`. */
const WIDE = {
  bank: 106,
  door: 216,
  roofs: [58, 286],
  doors: [128, 322],
  client: 46,
  person: 58,
  porch: 29,
};
const NARROW = {
  bank: 67,
  door: 138,
  roofs: [43, 207],
  doors: [108, 222],
  client: 24,
  person: 36,
  porch: 56,
};
/** On a phone, a square with only one client has room for longer links, and for a label below them. */
const LONG = { ...NARROW, doors: [108, 272] };
/** With more letters than this, only those to one bank have labels. */
const FEW = 4;

/** Returns a link's bend. The diagonals curve, so that their middles can be clicked separately. */
function curveOf([x, y]: Point, [toX, toY]: Point, isWide: boolean): number {
  if (x === toX || y === toY) return 0;
  // A phone's square is narrow, so its diagonals curve to opposite sides.
  return isWide ? 26 * Math.sign(toY - y) : 18 * Math.sign(toX - x);
}

/** Each bank's reply takes this many seconds to reach Alice in final-challenge.md. */
const REPLY_TIMES = [0.1, 0.2, 0.7, 1.2];

/** Each kind of letter stops this far along its arrow. Votes converge on one bank, so their labels need to stop sooner. */
const STOPS: Record<string, number> = {
  "pre-prepare": 0.75,
  prepare: 0.6,
  commit: 0.6,
  checkpoint: 0.55,
  "view-change": 0.5,
  "new-view": 0.7,
  ok: 0.65,
};

function Picture(picture: PictureProps<Banks>) {
  const { facts, width, height, time } = picture;
  const { banks, clients, isSplit, isLab, detail, between, isForging, isFoiled, wait } = facts;
  const {
    actionOn,
    dialFor,
    isChallenge,
    isCut,
    isCutEitherWay,
    isForChild,
    isPlanning,
    measure,
    nodeOf,
  } = useEnvironment();
  const isWide = width > 500;
  const layout = isWide ? WIDE : clients.length < 2 ? LONG : NARROW;
  const { person } = layout;
  // The banks go clockwise from the top left.
  const corner = (i: number, inset: number, rows: readonly number[]): Point => [
    i === 1 || i === 2 ? width - inset : inset,
    rows[i < 2 ? 0 : 1]!,
  ];
  const seat = (i: number): number => (i === 0 ? layout.client : height - layout.client);
  const doors = new Map<string, Point>([
    ...banks.map(({ id }, i) => [id, corner(i, layout.door, layout.doors)] as const),
    ...clients.map((id, i) => [id, [width / 2, seat(i) + (1 - 2 * i) * layout.porch]] as const),
  ]);
  const wave = featured(picture)
    .filter(({ from, to }) => doors.has(from) && doors.has(to))
    // The phases have no names until PBFT is introduced.
    .map((one) =>
      detail === "logs" ? { ...one, label: one.label.replace("pre-prepare ", "") } : one,
    );
  const bankOf = (id: string) => banks.find((bank) => bank.id === id);
  const isFooled = !isLab && nodeOf("c1")?.outcomes?.latest.note === "fooled";
  const heir = banks.find(({ isPrimary, view }) => isPrimary && view > 0);
  // A client doesn't grin about a result that was stalled, or about its last one once it asks again.
  const moodOf = (id: string) =>
    nodeOf(id)?.outcomes && (wait || isFoiled || nodeOf(id)?.waitingSince) ? "neutral" : undefined;
  const isRefused = ({ fate, label, to, value }: Traveler): boolean =>
    !isLab &&
    fate === "arrived" &&
    ((/(prepare|commit) #1 /.test(label) && bankOf(to)?.request !== value) ||
      (isCheckpoint(label) && bankOf(to)?.gold !== value));
  // The picture follows requests to the primary, because it acts on them first.
  const isAsking = wave.every(({ from }) => clients.includes(from));
  const reader =
    banks.find(({ isPrimary }) => isAsking && isPrimary)?.id ??
    banks.at(wave.some((one) => ["view-change", "checkpoint"].includes(kindOf(one))) ? 1 : -1)?.id;
  // Once a big wave has arrived, the seals show it, so only one bank's letters remain. The lab also keeps the lost ones.
  const letters = (isForging || isFoiled ? [] : wave).filter(
    ({ fate, to }) =>
      wave.length <= FEW || fate === "flying" || (isLab && fate === "lost") || to === reader,
  );
  // The labels of two letters that pass each other would overlap.
  const isPassing = (one: Traveler): boolean =>
    isLab && letters.some(({ from, to }) => from === one.to && to === one.from);
  // The votes to one bank start far apart, so they have room for labels all the way.
  const isConverging = ({ from, to }: Traveler): boolean =>
    !isLab && letters.length > FEW && to === reader && !clients.includes(from);
  const isNamed = (one: Traveler): boolean =>
    one.fate === "flying" &&
    one.progress < 0.35 &&
    !isConverging(one) &&
    (isLab || detail !== "logs" || !clients.includes(one.to))
      ? false
      : (letters.length <= FEW && !isPassing(one)) ||
        (one.to === reader && !clients.includes(one.from));
  // In a big wave, the letters to the other banks are faint.
  const isFaint = ({ id, to, fate }: Traveler): boolean =>
    !isLab &&
    letters.length > FEW &&
    to !== reader &&
    fate === "flying" &&
    !actionOn({ type: "message", id });
  // In a close-up, one letter follows the link, and the other passes below it.
  const bend = between ? (isWide ? 34 : 21) : 10;
  const isOnLink = (from: string, to: string): boolean =>
    !isLab && !!bankOf(from) && !!bankOf(to) && !!actionOn({ type: "link", from, to });
  // Faint letters would hide the links that the learner can cut.
  const isCutting = !isChallenge && banks.some(({ id }, i) => i > 0 && isOnLink(banks[0]!.id, id));
  const faint = [
    ...letters.filter(isFaint),
    ...inBackground(picture).filter(({ from, to }) => doors.has(from) && doors.has(to)),
  ]
    .filter(({ from, to }) => !isCutting && !isCut(from, to))
    // The forger's goal depends only on the prepares that reach the second bank.
    .filter((one) => !isForging || (one.to === banks[1]!.id && kindOf(one) === "prepare"));
  const bendOf = (from: string, to: string): number => {
    const [[x, y], [toX, toY]] = [doors.get(from)!, doors.get(to)!];
    // A letter follows a link that the learner can cut.
    if (isOnLink(from, to)) return curveOf([x, y], [toX, toY], isWide);
    if (between && isWide && x < toX) return 0;
    // A letter along the side of the square curves inward, away from the banks.
    return x === toX && (x - width / 2) * (toY - y) > 0 ? -2 * bend : bend;
  };
  // A letter stays where its flight ends, so that its label doesn't jump.
  const fractionOf = (one: Traveler): number => {
    if (one.fate === "lost") return 0.41;
    const stop = isLab
      ? undefined
      : isOnLink(one.from, one.to) || (detail === "logs" && one.label.startsWith("#"))
        ? 0.75
        : STOPS[kindOf(one)];
    const end = stop ?? (clients.includes(one.from) ? 0.7 : 0.5);
    return one.fate === "flying" ? 0.1 + (end - 0.1) * one.progress : end;
  };
  const spots = letters
    .filter((one) => one.fate === "flying" && !clients.includes(one.to) && isNamed(one))
    .map((one) => {
      const { id, from, to, label } = one;
      const [x, y] = along(doors.get(from)!, doors.get(to)!, fractionOf(one), bendOf(from, to));
      const lines = linesOf(label);
      const reach = Math.max(...lines.map((line) => measure(line, 13))) / 2 + 6;
      return { id, x: clearOfBanks(x, width), y, reach, rise: 8 * lines.length + 2 };
    });
  // Where two labels in flight would collide, only the later one stays.
  const covered = spots.filter((a, i) =>
    spots
      .slice(i + 1)
      .some(
        (b) => Math.abs(a.x - b.x) < a.reach + b.reach && Math.abs(a.y - b.y) < a.rise + b.rise,
      ),
  );
  // A reply stays in its envelope until it arrives, unless the learner can drop it.
  const isSealed = ({ id, to, fate }: Traveler): boolean =>
    !isLab && fate === "flying" && clients.includes(to) && !actionOn({ type: "message", id });
  const hasLabel = (one: Traveler): boolean =>
    isWide &&
    isNamed(one) &&
    !isSealed(one) &&
    !isOnLink(one.from, one.to) &&
    !covered.some(({ id }) => id === one.id);
  // To pick the banks that complain, the learner has to see which ones can reach each other.
  const isPickingBanks = !isChallenge && banks.some(({ id }) => actionOn({ type: "node", id }));
  const stall = isPlanning ? dialFor("set stall") : null;
  // The final challenge's reply times matter only once the learner can lie to the client.
  const hasReplyTimes = stall !== null && clients.some((id) => actionOn({ type: "node", id }));
  const headline = letters.findLast((one) => one.to === reader) ?? letters.at(-1);
  const honest = banks.filter(({ isLiar }) => !isLiar);
  // Once it arrives, a liar's reply is marked if it names a city where no honest bank has the gold.
  const isLie = ({ from, to, fate, value }: Traveler): boolean =>
    !isLab &&
    !isChallenge &&
    fate === "arrived" &&
    clients.includes(to) &&
    value === "Atlantis" &&
    honest.every(({ id, gold }) => id !== from && gold !== value);
  // While the picture features the proposals or two banks, it says what the banks with a certificate are waiting for.
  const waiting =
    (facts.phase === "pre-prepare" || between) &&
    detail === "views" &&
    honest.every(({ gold }) => gold === null)
      ? honest.find(({ hasCertificate, commits }) => hasCertificate && commits.needs > 0)?.commits
      : undefined;
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.grass} />
      <Scenery
        x={layout.door - 6}
        y={4}
        width={width - 2 * layout.door + 12}
        height={height - 8}
        rx={26}
        fill={isFooled ? SCENERY.water : SCENERY.wall}
      />
      {isFooled && (
        <At x={width / 2} y={height - 16} scale={isWide ? 1 : 0.42}>
          <Seabed />
        </At>
      )}
      {heir && detail === "views" && isWide && !isLab && !wait && clients.length < 2 && (
        <At x={width / 2} y={height - 30}>
          <Crown y={-42} size={60} />
          <Text text={`Long live ${heir.id}!`} size={24} />
        </At>
      )}
      {waiting && isWide && !isForChild && clients.length < 2 && (
        <Chip
          x={width / 2}
          y={height - 42}
          text={`Only ${waiting.voters.length} of ${waiting.needs} commits,\nso no gold can ship`}
          hue="warning"
          look="solid"
          size={18}
        />
      )}
      {wait && !stall && (
        <At x={width / 2} y={height - (isWide ? 58 : 20)}>
          <Stopwatch {...{ wait, time, isWide }} />
        </At>
      )}
      {stall && (
        <At x={layout.door + 4} y={height - (isWide ? 42 : 19)}>
          <StallBar stall={stall.value} width={width - 2 * layout.door - 8} />
        </At>
      )}
      {banks.map((bank, i) => {
        const [x, y] = corner(i, layout.bank, layout.roofs);
        return (
          <At key={bank.id} x={x} y={y}>
            <Branch
              {...{ bank, isWide, isSplit, time, detail }}
              isBrief={!!between && banks.some(({ view }) => view > 0)}
              isShut={!!facts.hidesLiars && bank.isLiar}
              notice={
                wait &&
                (bank.gold !== null || wait.answered !== undefined) && (
                  <ReplyNotice
                    gold={bank.gold}
                    reply={facts.replies?.[bank.id]}
                    {...{ wait, isWide }}
                  />
                )
              }
            />
            {hasReplyTimes && (
              <Text
                y={isWide ? 20 : 22}
                text={isWide ? `Replies take ${REPLY_TIMES[i]} s` : `Reply: ${REPLY_TIMES[i]} s`}
                size={isWide ? 16 : 13}
              />
            )}
          </At>
        );
      })}
      {banks.flatMap(({ id: a }, i) =>
        banks
          .slice(i + 1)
          .map(({ id: b }) => (
            <Wire
              key={a + b}
              a={a}
              b={b}
              from={doors.get(a)!}
              to={doors.get(b)!}
              bend={curveOf(doors.get(a)!, doors.get(b)!, isWide)}
              isBare={
                !isLab &&
                !isPickingBanks &&
                (!!isForging || letters.length + faint.length > 0) &&
                !actionOn({ type: "link", from: a, to: b })
              }
            />
          )),
      )}
      {isLab &&
        clients.flatMap((a) =>
          banks
            .filter(({ id }) => isCutEitherWay(a, id))
            .map(({ id: b }) => (
              <Wire key={a + b} a={a} b={b} from={doors.get(a)!} to={doors.get(b)!} />
            )),
        )}
      {banks.map(({ id }) => (
        <circle
          key={id}
          cx={doors.get(id)![0]}
          cy={doors.get(id)![1]}
          r={6}
          style={{ fill: EDGE }}
        />
      ))}
      {letters
        .filter(({ from, to }) => (letters.length <= FEW || to === reader) && !isOnLink(from, to))
        .map((one) => (
          <Arrow
            key={one.id}
            from={doors.get(one.from)!}
            to={doors.get(one.to)!}
            bend={bendOf(one.from, one.to)}
            gap={9}
            width={1.8}
            hue={hueOfLetter(one)}
            progress={one.fate === "lost" ? 0.41 : 1}
            isDashed={one.fate !== "arrived"}
          />
        ))}
      {faint.map((one) => (
        <g key={one.id} opacity={letters.length > FEW ? 0.6 : 1}>
          <FaintLetter
            message={one}
            from={doors.get(one.from)!}
            to={doors.get(one.to)!}
            bend={6}
            size={isWide ? 15 : 10}
          />
        </g>
      ))}
      {isWide && !isLab && !isForChild && detail === "votes" && clients.length < 2 && headline && (
        <At x={width / 2} y={height - 66}>
          <Phases kind={kindOf(headline)} />
        </At>
      )}
      {clients.map((id, i) => (
        <At key={id} x={width / 2} y={seat(i)}>
          {isLab || isChallenge ? (
            <Clickable
              subject={{ type: "node", id }}
              x={-0.42 * person - 38}
              y={-person / 2 - 4}
              width={0.82 * person + (isChallenge ? 62 : 41)}
              height={person + 8}
            >
              <Person id={id} size={person} mood={moodOf(id)} />
            </Clickable>
          ) : (
            <Person id={id} size={person} mood={moodOf(id)} />
          )}
          {isFooled && i === 0 && <Snorkel size={person} />}
          <g pointerEvents="none">
            <Text x={-0.42 * person} text={id} anchor="end" size={13} />
          </g>
          {isWide && !isFoiled && <Speech id={id} x={26} side="right" max={104} size={13} />}
        </At>
      ))}
      {letters
        .filter((one) => !isFaint(one))
        .toSorted((a, b) => Number(hasLabel(a)) - Number(hasLabel(b)))
        .map((message) => (
          <Letter
            // A new key keeps a letter that has ended from gliding backward.
            key={`${message.id} ${message.fate}`}
            width={width}
            message={message}
            from={doors.get(message.from)!}
            to={doors.get(message.to)!}
            hasLabel={hasLabel(message)}
            isRefused={isRefused(message)}
            isLie={isLie(message)}
            fraction={fractionOf(message)}
            bend={bendOf(message.from, message.to)}
          />
        ))}
      {isForging && <Proposals sent={wave} {...{ banks, doors, isWide }} />}
      {isFoiled && (
        <Chip
          x={width / 2}
          y={layout.doors[0]! - (isWide ? 33 : 40)}
          text={
            isWide
              ? `No split: #1 is still ${banks[1]!.gold}`
              : `No split:\n#1 is ${banks[1]!.gold}`
          }
          hue="warning"
          look="solid"
          size={isWide ? 16 : 13}
        />
      )}
      {!isWide && (
        // On a phone, the letters pass under these words, and can still be tapped there.
        <g pointerEvents="none">
          {isFooled && (
            <Bubble x={width / 2} y={seat(0) + 18} side="below" text="Blub!" hue="bad" size={13} />
          )}
          {!isFooled &&
            !isFoiled &&
            clients.map((id, i) => (
              <Speech
                key={id}
                id={id}
                x={width / 2}
                y={seat(i) + (i === 0 ? 18 : -18)}
                side={i === 0 ? "below" : "above"}
                max={100}
                size={13}
              />
            ))}
          {headline &&
            !stall &&
            !wait &&
            !isForChild &&
            (layout === LONG || isLab) &&
            !["other", "missed", "ok"].includes(kindOf(headline)) && (
              <Chip
                x={width / 2}
                y={layout === LONG ? height - 17 : layout.doors[0]! + 22}
                text={kindOf(headline)}
                size={13}
              />
            )}
        </g>
      )}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.banks
      .filter(({ isLiar }) => !(isLiar && facts.hidesLiars))
      .map(
        ({ id, prepares, commits, gold }) =>
          `${id} has ${prepares.voters.length} prepares and ${commits.voters.length} commits, and has executed ${gold ?? "nothing"}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Banks>;
