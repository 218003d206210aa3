/** The street on which both commit protocols play: a client, a coordinator's desk, and three shops. */
import type { Street, Tally } from "../../../../protocols/two-phase-commit/street.ts";
import {
  At,
  Chip,
  color,
  SCENERY,
  Scenery,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../../kit/index.ts";
import { Airmail } from "./Airmail.tsx";
import { Confetti } from "./Confetti.tsx";
import { Decision } from "./Decision.tsx";
import { useIsSabotage } from "./Guests.tsx";
import { DESK_HEIGHT, layoutOf } from "./layout.ts";
import { Client, Clipboard, CutNotes, Desk, SECOND_CLIENT, Visitor } from "./People.tsx";
import { Rift, useRift } from "./Rift.tsx";
import { Road } from "./Road.tsx";
import { Sides } from "./Sides.tsx";
import { Storefront } from "./Storefront.tsx";
import { Wires } from "./Wires.tsx";

/** A crash leaves the coordinator with this blank list. */
const ERASED: Tally = {
  owner: "tm",
  title: "Memory erased",
  answers: [null, null, null],
  verdict: null,
};

function Backdrop({ width, height }: PictureProps<Street>) {
  const { desk, top, shopHeight, isFull } = layoutOf(width, height);
  const [horizon, road] = [desk[1] + DESK_HEIGHT - 14, top + shopHeight];
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      {isFull && (
        <path
          d={`M0 ${horizon + 10} Q${width / 2} ${horizon - 24} ${width} ${horizon + 10} V${height} H0 Z`}
          opacity={0.55}
          style={{ fill: SCENERY.grass }}
        />
      )}
      <Scenery y={road} width={width} height={height - road} fill={SCENERY.sand} />
    </>
  );
}

/** Draws a crack between any two neighboring shops that can't reach each other. */
function Cracks({ facts: { shops }, width, height, deciding }: PictureProps<Street>) {
  const { isCut } = useEnvironment();
  const { columns, top, shopHeight, isNarrow, isFull } = layoutOf(width, height);
  const [swing, step] = [isFull && !isNarrow ? 16 : 5, shopHeight / 6];
  return shops
    .slice(1)
    .map(
      ({ id }, i) =>
        deciding === null &&
        isCut(shops[i]!.id, id) && (
          <path
            key={id}
            d={`M${(columns[i]! + columns[i + 1]! - swing) / 2} ${top} ${`l${swing} ${step} l${-swing} ${step} `.repeat(3)}`}
            strokeWidth={4}
            style={{ fill: "none", stroke: color("bad") }}
          />
        ),
    );
}

interface StreetProps extends PictureProps<Street> {
  /** Whether the shops show their stopwatches. */
  readonly hasShopTimers?: boolean;
}

export function StreetPicture({ hasShopTimers = true, ...given }: StreetProps) {
  const { isForChild, you, nodeOf } = useEnvironment();
  // A learner who is in doubt can't see the other nodes between decisions either.
  const isInDoubt = given.facts.shops.some(({ id, state }) => id === you && state === "in doubt");
  const props = isInDoubt ? { ...given, deciding: you } : given;
  const { facts, width, height, time, deciding } = props;
  const { columns, top, shopWidth, shopHeight, isFull, isNarrow } = layoutOf(width, height);
  const { tally } = facts;
  const hasClipboardRoom = useRift(props)?.clipboard !== "none";
  const isSabotage = useIsSabotage(facts);
  const isNarrated = deciding === null && !facts.isLab;
  const isScene = isNarrated && you === null;
  // A shop’s log usually repeats its state, but it also has the numbers of attempts to decide.
  const isAttempting = facts.needsMajority && facts.shops.every(({ lock }) => lock !== null);
  // At half height, the shops have no room for their logs.
  const hasLogs = facts.showsLogs && isFull;
  const isPlain = isScene && !hasLogs && !isAttempting;
  const isVisitorRefused =
    isScene && isFull && nodeOf(SECOND_CLIENT)?.outcomes?.latest.text === "Refused";
  return (
    <>
      <Backdrop {...props} />
      {isNarrated && !isSabotage && facts.shops.every(({ state }) => state === "committed") && (
        <At x={0.15 * width}>
          <Confetti width={0.83 * width} height={top + shopHeight} />
        </At>
      )}
      {isNarrated &&
        isFull &&
        !isNarrow &&
        !isForChild &&
        facts.isDown &&
        !facts.hasPeers &&
        !tally && (
          <At x={width - 96} y={14} opacity={0.7}>
            <Clipboard tally={ERASED} isNarrow={false} />
          </At>
        )}
      {isFull && <Sides {...props} />}
      {isFull && isNarrated && <Road {...props} />}
      <Cracks {...props} />
      <Rift {...props} />
      <Desk {...props} />
      <Client {...props} />
      {isFull &&
        !(isScene && facts.isCareless) &&
        hasClipboardRoom &&
        tally &&
        (deciding ?? tally.owner) === tally.owner && (
          <At x={width - (isNarrow ? 61 : 96)} y={isNarrow ? 7 : 14}>
            <Clipboard tally={deciding ? { ...tally, verdict: null } : tally} isNarrow={isNarrow} />
          </At>
        )}
      {facts.shops.map((shop, i) => (
        <At key={shop.id} x={columns[i]!} y={top}>
          <Storefront
            shop={shop}
            index={i}
            width={shopWidth}
            height={shopHeight}
            time={time}
            isLab={facts.isLab}
            isBehind={facts.shops.some(({ tx }) => tx > shop.tx)}
            isPlain={isPlain}
            hasTimer={hasShopTimers}
            isLow={isNarrow && !isFull}
            isInTheWay={isVisitorRefused && i === 0 && shop.lock !== null}
            hasCrashed={facts.crashed?.includes(shop.id) ?? false}
            isHidden={deciding !== null && deciding !== shop.id}
          />
        </At>
      ))}
      {isFull && <Wires {...props} />}
      {isNarrated && <Airmail {...props} />}
      {isFull && <Visitor {...props} />}
      {isVisitorRefused && facts.isDown && (
        <Chip
          x={width / 2}
          y={top - (isNarrow ? 36 : 48)}
          text={isForChild ? "Everyone is stuck!" : "Blocked: no one can book Monday"}
          hue="bad"
          look="solid"
          size={isNarrow ? 13 : 22}
        />
      )}
      {isFull && facts.isLab && <CutNotes {...props} />}
      <Decision {...props} />
    </>
  );
}

export const streetDrawing: Drawing<Street> = {
  sizes: [
    [720, 450],
    [720, 170],
    [370, 330],
    [360, 170],
  ],
  describe: ({ facts: { shops, log, isDown }, deciding }) =>
    [
      (deciding ?? "tm") === "tm" &&
        `The coordinator is ${isDown ? "down" : "running"}. Its log: ${log.join(", ") || "empty"}.`,
      ...shops
        .filter(({ id }) => (deciding ?? id) === id)
        .map(
          (shop) =>
            `${shop.id} is ${shop.isDown ? "down and " : ""}${shop.state}${shop.lock ? `, with ${shop.lock} locked` : ""}.`,
        ),
    ]
      .filter(Boolean)
      .join(" "),
  Picture: StreetPicture,
};
