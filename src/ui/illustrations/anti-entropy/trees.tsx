/** The Merkle tree over the 16 customers. Each fork has n1's hash, and under it n2's if that is known. */
import type { Trees } from "../../../protocols/anti-entropy/trees.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  EDGE,
  Explained,
  Link,
  Machine,
  Panel,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Traveler,
} from "../kit/index.ts";
import { Bill, Lookup } from "./parts/Bill.tsx";
import { Customer } from "./parts/Customer.tsx";
import { Plate, UNSEEN, type Fork } from "./parts/Plate.tsx";

type Props = PictureProps<Trees>;

const LEAF_LEVEL = 3;
const FAYS_LEAF = 2;

const isWiped = ({ rows }: Trees): boolean => rows.every(({ cities }) => cities[1] === "–");

function forkAt(props: Props, level: number, index: number): Fork {
  const { view, levels, checks } = props.facts;
  const both = levels[level]![index]!;
  const compare = ([a, b]: readonly string[]) => (a === b ? "good" : "bad");
  if (view === "one") return { hashes: [both[0]], verdict: null, isSkipped: false };
  if (view === "both" && isWiped(props.facts))
    return { hashes: [both[0], "none"], verdict: "bad", isSkipped: false };
  if (view === "both") return { hashes: both, verdict: compare(both), isSkipped: false };
  const check = checks.find((one) => one.level === level && one.index === index);
  const isKnown = view === "mine" ? check?.from === "n2" : check?.hasArrived;
  if (check?.hasArrived && compare(check.hashes) === "bad" && compare(both) === "good")
    return { hashes: both, verdict: "good", isSkipped: false, isRepaired: true };
  // The peer's reply tells n1 which of its hashes differ, but not what the peer has there.
  if (check?.hasArrived && !isKnown)
    return { hashes: [both[0], UNSEEN], verdict: compare(check.hashes), isSkipped: false };
  if (check && isKnown)
    return {
      hashes: check.hashes,
      verdict: check.hasArrived ? compare(check.hashes) : null,
      isSkipped: false,
    };
  const parent = level > 0 ? forkAt(props, level - 1, index >> 1) : null;
  const isSkipped = parent !== null && (parent.isSkipped || parent.verdict === "good");
  return {
    hashes: view === "mine" && !isSkipped ? [both[0]] : [],
    verdict: null,
    isSkipped,
    isInFlight: check !== undefined,
  };
}

/** Draws the customers' rows under their leaves. During a search, the remaining suspects look worried. */
function Rows(props: Props & { readonly top: number }) {
  const { facts, width, top } = props;
  const isWide = width > 500;
  const placeOf = (i: number) => ({
    x: (width * ((i >> 1) + 0.5)) / 8 + (isWide ? 41 * ((i % 2) - 0.5) : 0),
    y: top + (isWide ? 0 : 22 * (i % 2)),
  });
  const cards = facts.rows.map(({ name, cities }, i) => {
    const leaf = i >> 1;
    const isSent = facts.sent.includes(leaf);
    const isOpen = facts.view === "one" || facts.view === "both" || isSent;
    const { isSkipped, verdict } = forkAt(props, LEAF_LEVEL, leaf);
    const isRuledOut = isSkipped || (verdict === "good" && !isSent && facts.view !== "both");
    const differs = facts.view !== "one" && isOpen && cities[0] !== cities[1];
    // Only the leaves that the story is about show their addresses.
    const hasCity = isOpen && (isSent || leaf === FAYS_LEAF || verdict === "bad");
    const isFixed = isSent && facts.fixed.includes(i);
    return (
      <At key={name} {...placeOf(i)} opacity={isRuledOut ? 0.55 : 1}>
        <Customer
          name={name}
          index={i}
          mood={isFixed ? "happy" : isOpen || isRuledOut ? "neutral" : "worried"}
          cities={cities.slice(0, differs ? 2 : Number(hasCity))}
          state={differs ? "differs" : isFixed ? "fixed" : isSent ? "sent" : null}
          isWide={isWide}
        />
      </At>
    );
  });
  return (
    <>
      {cards}
      {/* These come last, so that no card covers its neighbor's outline. */}
      {facts.rows.map(({ name }, i) => (
        <At key={name} {...placeOf(i)}>
          <Clickable
            subject={{ type: "request", request: `c1 write ${name[0]!.toLowerCase()} Oslo` }}
            x={-23}
            // A phone's card is too small to tap, so its area includes the leaf above it.
            y={isWide ? -3 : -54}
            width={46}
            height={76}
          />
        </At>
      ))}
    </>
  );
}

/** Rewords a message so that it says whose hashes it has, or whose update was lost. */
function reworded(message: Traveler): Traveler {
  const { label, from, fate } = message;
  if (label.includes("hash")) return { ...message, label: `${from}’s ${label}` };
  return fate === "lost" ? { ...message, label: label.replace(/: \w+$/, "’s update") } : message;
}

function Picture(props: Props) {
  const { facts, width, height, messages } = props;
  const { isForChild, isChallenge } = useEnvironment();
  const isWide = width > 500;
  const isAlone = facts.view === "one";
  const [first, last] = isWide ? [isAlone ? 50 : 108, 334] : [isAlone ? 36 : 82, 244];
  const place = (level: number, index: number) => ({
    x: (width * (index + 0.5)) / (1 << level),
    y: first + ((last - first) * level) / LEAF_LEVEL,
  });
  const forks = facts.levels.flatMap((hashes, level) =>
    hashes.map((_, index) => ({
      level,
      index,
      key: `${level} ${index}`,
      ...forkAt(props, level, index),
    })),
  );
  /** Returns the label of the role-play's choice that a click on a fork makes. */
  const labelOf = (level: number, index: number): string => {
    if (level === 1) return index === 0 ? "Left half" : "Right half";
    const size = facts.rows.length >> level;
    return `${facts.rows[size * index]!.name} to ${facts.rows[size * (index + 1) - 1]!.name}`;
  };
  const compared = facts.levels
    .map((_, level) => forks.filter((fork) => fork.level === level && fork.verdict !== null).length)
    .filter((count) => count > 0);
  const [edge, wire] = isWide ? [96, 46] : [73, 42];
  return (
    <g>
      <Scenery width={width} height={height} rx={14} fill={SCENERY.sky} />
      <path
        d={`M0 ${last + 26} H${width} V${height - 14} q0 14 -14 14 H14 q-14 0 -14 -14 Z`}
        style={{ fill: SCENERY.wood }}
      />
      {isAlone && (
        <Explained as="Close-up: the rows and hashes from the previous step">
          <Panel
            x={width / 4}
            y={place(2, 1).y - 30}
            width={width / 4}
            height={height - place(2, 1).y + 26}
            hue="blue"
            isDashed
          />
        </Explained>
      )}
      {facts.rows.map(({ name }, i) => (
        <path
          key={name}
          d={`M${place(LEAF_LEVEL, i >> 1).x} ${last} l${isWide ? 41 * ((i % 2) - 0.5) : 0} ${isWide ? 38 : 34}`}
          strokeWidth={2}
          opacity={0.5}
          style={{ stroke: EDGE }}
        />
      ))}
      {forks.slice(1).map(({ level, index, key, verdict, isSkipped, isRepaired }) => {
        const [from, to] = [place(level - 1, index >> 1), place(level, index)];
        return (
          <path
            key={key}
            d={`M${from.x} ${from.y} Q${to.x} ${from.y} ${to.x} ${to.y}`}
            strokeWidth={(isWide ? 4 : 2.5) * (4.5 - level)}
            opacity={isSkipped ? 0.3 : 1}
            style={{
              fill: "none",
              stroke: verdict === "bad" ? color("bad") : isRepaired ? color("good") : SCENERY.wood,
            }}
          />
        );
      })}
      {forks.map(({ level, index, key, ...fork }) => (
        <At key={key} {...place(level, index)}>
          <Clickable
            subject={{ type: "choice", label: labelOf(level, index) }}
            x={-44}
            y={-28}
            width={88}
            height={56}
          >
            <Plate fork={fork} isLeaf={level === LEAF_LEVEL} isWide={isWide} />
          </Clickable>
          {isAlone && isWide && level === 0 && (
            <Chip y={-33} text="root" hue="blue" look="solid" size={13} />
          )}
          {isAlone && isWide && level === LEAF_LEVEL && index === FAYS_LEAF && (
            <Chip y={-33} text="Fay’s leaf" hue="blue" look="solid" size={13} />
          )}
          {facts.view === "compared" && fork.verdict === "bad" && level < LEAF_LEVEL && isWide && (
            <Chip
              x={level === 2 ? 44 : -44}
              y={level === 2 ? 0 : -22}
              anchor={level === 2 ? "start" : "end"}
              text={`${16 >> level} suspects`}
              hue="bad"
              size={13}
            />
          )}
        </At>
      ))}
      {isChallenge && (
        <>
          <At x={width / 2} y={first + (isWide ? 72 : 53)}>
            <Bill rows={facts.shipped} isWide={isWide} />
          </At>
          <At x={width - (isWide ? 62 : 34)} y={isWide ? 122 : 96}>
            <Lookup facts={facts} isWide={isWide} />
          </At>
        </>
      )}
      {isWiped(facts) && (
        <Chip
          x={width - edge - 4}
          y={wire + 28}
          anchor="end"
          text="n2 is empty"
          hue="bad"
          size={13}
        />
      )}
      {facts.view === "both" && !isChallenge && (
        <Text
          x={width / 2}
          y={first + (isWide ? 76 : 52)}
          text={`${forks.filter(({ verdict }) => verdict === "bad").length} of ${forks.length}${isWide ? " " : "\n"}hashes differ`}
          size={isWide ? 19 : 14}
        />
      )}
      {facts.view === "compared" && isWide && compared.length > 1 && (
        <Text
          x={width / 2}
          y={first + 68}
          text={`Hashes compared:\n${isForChild ? "only" : `${compared.join(" + ")} =`} ${compared.reduce((sum, count) => sum + count)}`}
          size={18}
        />
      )}
      <Rows {...props} top={last + (isWide ? 38 : 34)} />
      {!isAlone && (
        <g>
          {["n1", "n2"].map((id, side) => (
            <Machine
              key={id}
              id={id}
              kind="database"
              x={side === 0 ? edge - 28 : width - edge + 28}
              y={wire}
              width={54}
              height={50}
            />
          ))}
          <Link
            a="n1"
            b="n2"
            from={[edge, wire]}
            to={[width - edge, wire]}
            messages={messages
              .filter(
                ({ fate }) =>
                  fate === "flying" ||
                  (fate === "lost" && facts.view === "both" && forks[0]!.verdict === "bad"),
              )
              .map(reworded)}
          />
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
  describe: (props) =>
    `Hashes by level, from the root down: ${props.facts.levels
      .map((hashes, level) =>
        hashes.map((_, i) => forkAt(props, level, i).hashes.join(" and ") || "unknown").join(", "),
      )
      .join("; ")}.`,
  Picture,
} satisfies Drawing<Trees>;
