/** Four banks around a town square, with their clients and the letters between them. */
import type { Banks } from "../../../protocols/pbft/banks.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  Clickable,
  EDGE,
  Envelope,
  Explained,
  hueOf,
  Link,
  Mark,
  Person,
  SCENERY,
  Speech,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
  type Traveler,
} from "../kit/index.ts";
import { Branch } from "./parts/Branch.tsx";
import { isCheckpoint } from "./parts/checkpoints.ts";
import { Phases } from "./parts/Phases.tsx";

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
/** Until a letter has come this far, the wave that caused it stays in the picture. */
const UNDER_WAY = 0.15;
/** A label stays this far from the sides, clear of the banks. */
const LABEL_INSET = 252;

const kindOf = ({ label }: Traveler): string =>
  /^[a-z]/.test(label) ? label.split(" ")[0]! : "other";

/** Returns the letters in flight, or else the last wave to have ended. Each direction gets one, preferably about #1. */
function featured({ facts, messages, deciding }: PictureProps<Banks>): readonly Traveler[] {
  // A backup that trusts the primary still sends its votes, but nothing depends on them.
  const isTrusting = facts.banks.every(({ prepares }) => prepares.needs === 0);
  const ignored = isTrusting ? ["missed", "prepare", "commit", "ok"] : ["missed"];
  if (facts.banks.every(({ commits }) => commits.needs === 0)) ignored.push("commit");
  const isInFocus = ({ from, to }: Traveler): boolean =>
    [from, to].every((id) => facts.between?.includes(id) ?? true);
  const all = messages.filter(
    (one) =>
      !ignored.includes(kindOf(one)) &&
      isInFocus(one) &&
      (deciding === null || one.to === deciding),
  );
  const past = all.filter(({ fate }) => fate !== "flying");
  const flying = all.filter(
    ({ fate, progress }) => fate === "flying" && (progress > UNDER_WAY || past.length === 0),
  );
  const isReply = ({ to }: Traveler): boolean => facts.clients.includes(to);
  const isLike = (one: Traveler, other: Traveler): boolean =>
    kindOf(one) === kindOf(other) && (!isReply(one) || one.to === other.to);
  const wave = flying.length > 0 ? flying : past.filter((one) => isLike(one, past.at(-1)!));
  // Lost letters stay with their wave, and so do the answers that a client is comparing.
  const ended = all.filter(
    (one) =>
      (one.fate === "lost" || (isReply(one) && kindOf(one) === "other")) &&
      wave.some((other) => isLike(one, other)),
  );
  const letters = [...ended, ...wave].toSorted(
    (a, b) => Number(/#1\b/.test(a.label)) - Number(/#1\b/.test(b.label)),
  );
  return [...new Map(letters.map((one) => [`${one.from} ${one.to}`, one])).values()];
}

/** Returns how far along its arrow a letter in flight is. */
const flown = (progress: number): number => 0.1 + 0.7 * progress;

const clearOfBanks = (x: number, width: number): number =>
  Math.max(LABEL_INSET, Math.min(width - LABEL_INSET, x));

function Letter({
  message,
  from,
  to,
  hasLabel,
  isRefused,
  rest,
  bend,
  width,
}: {
  readonly width: number;
  readonly message: Traveler;
  readonly from: Point;
  readonly to: Point;
  readonly hasLabel: boolean;
  readonly isRefused: boolean;
  /** How far along its arrow the letter stays once it has arrived. */
  readonly rest: number;
  readonly bend: number;
}) {
  const { id, label, value, fate, progress } = message;
  const hue = value === undefined ? "gray" : hueOf(value);
  const [x, y] = along(
    from,
    to,
    fate === "flying" ? flown(progress) : fate === "lost" ? 0.41 : rest,
    bend,
  );
  const reach = hasLabel ? 46 : 17;
  return (
    <At x={hasLabel && fate !== "lost" ? clearOfBanks(x, width) : x} y={y}>
      <Clickable subject={{ type: "message", id }} x={-reach} y={-18} width={2 * reach} height={36}>
        {fate === "lost" ? (
          <Mark kind="cross" />
        ) : hasLabel ? (
          <Chip
            text={label.replace(" #", "\n#")}
            hue={hue}
            look={isRefused ? "open" : "solid"}
            size={13}
          />
        ) : (
          <Envelope hue={hue} size={24} />
        )}
        {isRefused && (
          <Explained
            as="Rejected: this message doesn’t count"
            forChild="Red X: this one doesn’t count"
          >
            <Mark kind="cross" x={reach - 4} y={hasLabel ? -20 : -9} size={hasLabel ? 22 : 15} />
          </Explained>
        )}
      </Clickable>
    </At>
  );
}

function Picture(picture: PictureProps<Banks>) {
  const { facts, width, height, time, deciding } = picture;
  const { banks, clients, isSplit, isLab, detail, between } = facts;
  const { actionOn, isCutEitherWay, isForChild, you } = useEnvironment();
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
  const isRefused = ({ fate, label, to, value }: Traveler): boolean =>
    !isLab &&
    fate === "arrived" &&
    ((/prepare #1 /.test(label) && bankOf(to)?.request !== value) ||
      (isCheckpoint(label) && bankOf(to)?.gold !== value));
  const reader = you ?? banks.at(wave.some((one) => kindOf(one) === "view-change") ? 1 : -1)?.id;
  // Once a big wave has arrived, the seals show it, so only one bank's letters and the lost ones remain.
  const letters = wave.filter(
    ({ fate, to }) => wave.length <= FEW || fate !== "arrived" || to === reader,
  );
  // The labels of two letters that pass each other would overlap.
  const isPassing = (one: Traveler): boolean =>
    isLab && letters.some(({ from, to }) => from === one.to && to === one.from);
  const isNamed = (one: Traveler): boolean =>
    one.fate === "flying" && one.progress < 0.35
      ? false
      : (letters.length <= FEW && !isPassing(one)) ||
        (one.to === reader && !clients.includes(one.from));
  // In a big wave, the letters to the other banks are only faint arrows.
  const isFaint = ({ id, to, fate }: Traveler): boolean =>
    !isLab &&
    letters.length > FEW &&
    to !== reader &&
    fate === "flying" &&
    !actionOn({ type: "message", id });
  // The two letters of a close-up pass on opposite sides of their link.
  const bend = between ? (isWide ? 34 : 21) : 10;
  const spots = letters
    .filter((one) => one.fate === "flying" && one.label.includes(" #") && isNamed(one))
    .map(({ id, from, to, progress }) => {
      const [x, y] = along(doors.get(from)!, doors.get(to)!, flown(progress), bend);
      return { id, x: clearOfBanks(x, width), y };
    });
  // Where two labels in flight would collide, only the later one stays.
  const covered = spots.filter((a, i) =>
    spots.slice(i + 1).some((b) => Math.abs(a.x - b.x) < 56 && Math.abs(a.y - b.y) < 33),
  );
  const hasLabel = (one: Traveler): boolean =>
    isWide && isNamed(one) && !covered.some(({ id }) => id === one.id);
  const headline = letters.findLast((one) => one.to === reader) ?? letters.at(-1);
  return (
    <g>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.grass }} />
      <rect
        x={layout.door - 6}
        y={4}
        width={width - 2 * layout.door + 12}
        height={height - 8}
        rx={26}
        style={{ fill: SCENERY.wall }}
      />
      {banks.map((bank, i) => {
        const [x, y] = corner(i, layout.bank, layout.roofs);
        return (
          <At key={bank.id} x={x} y={y}>
            <Branch
              {...{ bank, isWide, isSplit, time, detail }}
              isShut={deciding !== null && deciding !== bank.id}
            />
          </At>
        );
      })}
      {banks.flatMap(({ id: a }, i) =>
        banks.slice(i + 1).map(({ id: b }, k) => (
          // The diagonals curve, so that their middles can be clicked separately.
          <Link
            key={a + b}
            a={a}
            b={b}
            from={doors.get(a)!}
            to={doors.get(b)!}
            bend={k === 1 ? 26 : 0}
            isBare={!isLab && letters.length > 0 && !actionOn({ type: "link", from: a, to: b })}
          />
        )),
      )}
      {isLab &&
        clients.flatMap((a) =>
          banks
            .filter(({ id }) => isCutEitherWay(a, id))
            .map(({ id: b }) => (
              <Link key={a + b} a={a} b={b} from={doors.get(a)!} to={doors.get(b)!} />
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
      {letters.map(
        ({ id, from, to, value, fate }) =>
          (letters.length <= FEW || to === reader) && (
            <Arrow
              key={id}
              from={doors.get(from)!}
              to={doors.get(to)!}
              bend={bend}
              gap={9}
              width={1.8}
              hue={value === undefined ? "gray" : hueOf(value)}
              progress={fate === "lost" ? 0.41 : 1}
              isDashed={fate !== "arrived"}
            />
          ),
      )}
      <g opacity={0.35}>
        {letters.filter(isFaint).map(({ id, from, to, value }) => (
          <Arrow
            key={id}
            from={doors.get(from)!}
            to={doors.get(to)!}
            bend={6}
            gap={12}
            width={1.8}
            hue={value === undefined ? "gray" : hueOf(value)}
            isDashed
          />
        ))}
      </g>
      {isWide && !isLab && !isForChild && detail === "votes" && clients.length < 2 && headline && (
        <At x={width / 2} y={height - 66}>
          <Phases kind={kindOf(headline)} />
        </At>
      )}
      {clients.map((id, i) => (
        <At key={id} x={width / 2} y={seat(i)}>
          {isLab ? (
            <Clickable
              subject={{ type: "node", id }}
              x={-0.42 * person - 38}
              y={-person / 2 - 4}
              width={0.82 * person + 41}
              height={person + 8}
            >
              <Person id={id} size={person} />
            </Clickable>
          ) : (
            <Person id={id} size={person} />
          )}
          <g pointerEvents="none">
            <Text x={-0.42 * person} text={id} anchor="end" size={13} />
          </g>
          {isWide && <Speech id={id} x={26} side="right" max={104} size={13} />}
        </At>
      ))}
      {letters
        .filter((one) => !isFaint(one))
        .toSorted((a, b) => Number(hasLabel(a)) - Number(hasLabel(b)))
        .map((message) => (
          <Letter
            key={message.id}
            width={width}
            message={message}
            from={doors.get(message.from)!}
            to={doors.get(message.to)!}
            hasLabel={hasLabel(message)}
            isRefused={isRefused(message)}
            rest={isRefused(message) ? 0.7 : 0.5}
            bend={bend}
          />
        ))}
      {!isWide && (
        // On a phone, the letters pass under these words, and can still be tapped there.
        <g pointerEvents="none">
          {clients.map((id, i) => (
            <Speech
              key={id}
              id={id}
              x={width / 2}
              y={seat(i) + (i === 0 ? 18 : -18)}
              side={i === 0 ? "below" : "above"}
              max={90}
              size={13}
            />
          ))}
          {headline && kindOf(headline) !== "other" && (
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
  describe: ({ facts, deciding }) =>
    facts.banks
      .filter(({ id }) => deciding === null || id === deciding)
      .map(
        ({ id, prepares, commits, gold }) =>
          `${id} has ${prepares.voters.length} prepares and ${commits.voters.length} commits, and has executed ${gold ?? "nothing"}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Banks>;
