/** The shop's two replicas with Fay's row in each, and below them her street or the tombstone's grace period. */
import type { Shop } from "../../../protocols/anti-entropy/shop.ts";
import {
  Arrow,
  At,
  Chip,
  Link,
  Machine,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  Token,
  useEnvironment,
  type Drawing,
  type Mood,
  type PictureProps,
} from "../kit/index.ts";
import { BitFlip } from "./parts/BitFlip.tsx";
import { Hills, Storefront } from "./parts/Decor.tsx";
import { Grace } from "./parts/Grace.tsx";
import { choicesFor, DropZone, Merge } from "./parts/Merge.tsx";
import { formatTime, Record } from "./parts/Record.tsx";
import { Repairs } from "./parts/Repairs.tsx";
import { GARBLED, isBeyondRepair, Shipping, Street } from "./parts/Street.tsx";
import { Trash } from "./parts/Trash.tsx";

/** Each replica, and the client that uses it. */
const SIDES = [
  ["n1", "c1"],
  ["n2", "c2"],
] as const;

const WIDE = {
  box: [200, 196],
  top: 20,
  margin: 22,
  floor: 228,
  ground: 384,
  person: 80,
  scale: 1,
} as const;
const NARROW = {
  box: [110, 138],
  top: 16,
  margin: 15,
  floor: 158,
  ground: 292,
  person: 50,
  scale: 0.68,
} as const;

const EXCUSES = {
  erased: "kept no record of the delete",
  purged: "had purged the tombstone",
  child: "forgot that Fay moved",
};

function moodOfFay({ wanted, shippedTo, copies }: Shop): Mood {
  if (shippedTo !== null) return shippedTo === wanted ? "happy" : "sad";
  return copies.every((copy) => (copy?.value ?? null) === wanted) ? "happy" : "worried";
}

function moodOfBob({ wanted, shippedTo, copies }: Shop): Mood {
  if (shippedTo !== null) return shippedTo === wanted ? "happy" : "worried";
  return isBeyondRepair(copies) ? "worried" : "neutral";
}

function Picture({ facts, width, height, time, messages, deciding }: PictureProps<Shop>) {
  const { isCut, isForChild, nodeOf, actionOn, plan } = useEnvironment();
  const isWide = width > 500;
  const { box, top, margin, floor, ground, person, scale } = isWide ? WIDE : NARROW;
  const [inner, y] = [margin + box[0], top + box[1] / 2];
  const mirror = (x: number, side: number) => (side === 0 ? x : width - x);
  const { cargo, reason } = facts;
  const card = { width: box[0] - (isWide ? 30 : 12), height: box[1] - (isWide ? 54 : 44) };
  const receiver = facts.receiver === "n1" ? 0 : 1;
  const copied = facts.copies[receiver]?.value ?? null;
  // A zombie gets in because its receiver forgot the delete, so the picture says how that happened.
  const forgot = copied === null ? undefined : facts.forgot[SIDES[receiver][0]];
  const excuse = forgot && `${facts.receiver} ${EXCUSES[isForChild ? "child" : forgot]}.`;
  const copiedAt = facts.copies[receiver]?.at ?? 0;
  // The losing row is gone by now, so its timestamp appears in the explanation.
  const contest =
    !isForChild &&
    facts.replacedAt !== null &&
    copiedAt > facts.replacedAt &&
    `${isWide ? "The newer one wins:\n" : ""}${formatTime(copiedAt)} beats${isWide ? " " : "\n"}${formatTime(facts.replacedAt)}.`;
  const above = y - (isWide ? 52 : 44);
  // A lost message is shown only for as long as its cause lasts, and Fay's row travels with its timestamp.
  const shown = messages
    .filter(({ fate, from, to }) =>
      fate === "lost"
        ? deciding === null && (isCut(from, to) || nodeOf(to)?.status === "crashed")
        : fate === "flying",
    )
    .map((message) => {
      // Eve shares a leaf with Fay, so a leaf that has only Eve's row says that Fay has none.
      if (/^Eve: \w+$/.test(message.label) && message.value === undefined)
        return { ...message, label: "no row for Fay" };
      if (!cargo || message.from[0] !== message.to[0] || !message.label.includes("Fay"))
        return message;
      const stamp = isForChild || message.fate === "lost" ? "" : `, ${formatTime(cargo.at)}`;
      return {
        ...message,
        label: `${cargo.value ?? "the delete"}${stamp}`,
        value: cargo.value ?? "gone",
      };
    });
  return (
    <g>
      <Scenery width={width} height={height} rx={14} fill={SCENERY.sky} />
      <path
        d={`M0 ${floor} V14 q0 -14 14 -14 H${width - 14} q14 0 14 14 V${floor} Z`}
        style={{ fill: SCENERY.wall }}
      />
      {deciding === null && <Hills width={width} ground={ground} scale={scale} />}
      <Storefront width={width} floor={floor} scale={scale} hasShelf={isWide && !reason} />
      <path
        d={`M0 ${ground} H${width} V${height - 14} q0 14 -14 14 H14 q-14 0 -14 -14 Z`}
        style={{ fill: SCENERY.stone }}
      />
      {facts.isTimed ? (
        <>
          <Grace
            hasAddress={facts.copies.some((copy) => copy?.value)}
            race={facts.race}
            outage={facts.outage}
            time={time}
            left={0.2 * width}
            right={0.8 * width}
            y={ground - (isWide ? 58 : 54)}
          />
          {!plan && <Shipping facts={facts} width={width} ground={ground} scale={scale} />}
        </>
      ) : (
        <g>
          <path
            d={`M12 ${height - 14 * scale} H${width - 12}`}
            strokeWidth={3}
            strokeDasharray="20 18"
            style={{ stroke: SURFACE }}
          />
          {deciding === null ? (
            <Street facts={facts} width={width} ground={ground} scale={scale} />
          ) : (
            <Merge facts={facts} width={width} ground={ground} />
          )}
        </g>
      )}
      {SIDES.map(([replica, client], side) => {
        const x = mirror(isWide ? 80 : 38, side);
        const isHidden = deciding !== null && deciding !== replica;
        return (
          <g key={replica}>
            <Machine
              id={replica}
              x={mirror(margin + box[0] / 2, side)}
              y={y}
              width={box[0]}
              height={box[1]}
            >
              <Token
                choices={deciding === replica ? choicesFor(facts).map(({ label }) => label) : []}
                x={-card.width / 2}
                y={-card.height / 2}
                {...card}
              >
                <Record
                  copy={facts.copies[side] ?? null}
                  isHidden={isHidden}
                  forgot={facts.forgot[replica]}
                  isZombie={facts.wanted === null && facts.receiver === replica && reason !== null}
                  {...card}
                />
              </Token>
              {isHidden && <DropZone facts={facts} {...card} />}
            </Machine>
            <Person
              id={client}
              x={x}
              y={ground - person / 2}
              size={person}
              mood={
                deciding === null && !nodeOf(client)?.waitingSince
                  ? (side === 0 ? moodOfFay : moodOfBob)(facts)
                  : "neutral"
              }
            />
            <Text x={x} y={ground + 11} text={client} />
            <Link
              a={client}
              b={replica}
              from={[x, ground - person - 6]}
              to={[x, floor]}
              messages={shown.filter(({ fate }) => fate === "flying")}
              hasLabel={
                isWide || shown.some(({ label, to }) => to === client && label.startsWith("ask "))
              }
            />
          </g>
        );
      })}
      <Link a="n1" b="n2" from={[inner, y]} to={[width - inner, y]} messages={shown} />
      {plan && actionOn({ type: "node", id: "n2" }) && (
        <Chip
          {...(facts.isTimed
            ? { x: width / 2, y: height - (isWide ? 32 : 18) }
            : { x: width - 8, y: floor + 18, anchor: "end" })}
          text={`After a crash: ${plan[2] ? "wipe" : "keep"} n2’s disk`}
          hue="blue"
          size={isWide ? 16 : 13}
        />
      )}
      {!reason && (
        <At x={width / 2} y={floor - (isWide ? 50 : 38)}>
          <Repairs count={facts.isTimed ? 2 : 1} isWide={isWide} />
        </At>
      )}
      {isWide &&
        !isForChild &&
        !reason &&
        facts.copies.some((copy) => copy?.value === GARBLED && !copy.checksums) && (
          <At x={width / 2} y={y + 56}>
            <BitFlip />
          </At>
        )}
      {reason && deciding === null && (
        <>
          {forgot && isWide && (
            <At x={mirror(inner + 36, receiver)} y={floor - 52}>
              <Trash how={forgot} hasWord />
            </At>
          )}
          <Arrow
            from={[mirror(inner + 4, 1 - receiver), above]}
            to={[mirror(inner + 4, receiver), above]}
            hue={copied === facts.wanted ? "good" : "bad"}
            width={5}
          />
          <Text
            x={width / 2}
            y={above - 19}
            text={`${copied ?? (isForChild ? "News" : isWide ? "Tombstone" : "Delete")} copied`}
            hue={copied === facts.wanted ? "good" : "bad"}
            size={isWide ? 18 : 13}
          />
        </>
      )}
      {reason && deciding === null && (
        <Chip
          x={mirror(width / 2 + (forgot && isWide ? 32 : 0), receiver)}
          y={y + (isWide ? 56 : 44)}
          text={excuse ?? (contest || reason)}
          hue="blue"
          size={isWide ? 16 : 13}
          max={width - 2 * inner - (isWide ? 90 : 14)}
        />
      )}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { copies, shippedTo }, deciding }) =>
    [
      ...SIDES.flatMap(([id], side) => {
        const copy = copies[side];
        return deciding && deciding !== id
          ? []
          : `${id} has ${copy ? (copy.value ?? "a tombstone") : "no row"} for Fay.`;
      }),
      ...(shippedTo === null || deciding !== null ? [] : [`The delivery goes to ${shippedTo}.`]),
    ].join(" "),
  Picture,
} satisfies Drawing<Shop>;
