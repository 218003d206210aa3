/** The final challenge. A laptop shows the whole kitchen, and a phone gives each chef a shelf as wide as the screen. */
import type { Kitchen } from "../../../protocols/consistent-hashing/kitchen.ts";
import {
  along,
  At,
  Chip,
  color,
  EDGE,
  Envelope,
  Explained,
  hueOf,
  Mark,
  SCENERY,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import kitchen from "./kitchen.tsx";
import { Cook } from "./parts/Cook.tsx";
import { Food } from "./parts/Food.tsx";
import { Hats, VIRTUAL } from "./parts/Hats.tsx";
import { LabRing } from "./parts/LabRing.tsx";
import { Portrait } from "./parts/Portrait.tsx";
import { GOAL, hueIn, isOverloaded, moodOf, Moved, Plate, Wall } from "./parts/Props.tsx";

const [LEFT, ROW, RECIPE] = [90, 48, 32];

function Shelves({ facts, width, height, messages }: PictureProps<Kitchen>) {
  const { dialFor, isCutEitherWay } = useEnvironment();
  const { servers, keys, lost, formerOwners } = facts;
  /** Returns the recipes that are on a shelf, and then the ones that its chef is missing. */
  const slotsOf = (id: string) => {
    const stored = servers.find((one) => one.id === id)?.shelf.map(({ emblem }) => emblem) ?? [];
    const missing = keys.filter(({ node, emblem }) => node === id && !stored.includes(emblem!));
    return [...stored, ...missing.map(({ emblem }) => emblem)];
  };
  const longest = Math.max(...servers.map(({ id }) => slotsOf(id).length));
  const pitch = Math.min(RECIPE + 4, (width - LEFT - 6) / longest);
  const yOf = (id: string) => ROW * servers.findIndex((one) => one.id === id) + 28;
  const spotOf = (id: string, emblem?: string): Point => {
    const slots = slotsOf(id);
    const slot = slots.includes(emblem) ? slots.indexOf(emblem) : slots.length;
    return [Math.min(width - pitch / 2, LEFT + pitch * (slot + 0.5)), yOf(id)];
  };
  const size = Math.min(RECIPE, pitch);
  const flying = messages.filter(({ fate }) => fate === "flying");
  // An acknowledgment matters only to a chef who is keeping copies.
  const acknowledgments = flying.filter(
    ({ label, to }) =>
      label === "Received" &&
      servers.some(({ id, shelf }) => id === to && shelf.some(({ isSent }) => isSent)),
  );
  return (
    <>
      <Wall width={width} height={height} />
      {servers.map((server) => {
        const { id, epoch, isMember, hasLeft, count, shelf } = server;
        const isOver = !hasLeft && isOverloaded(server, facts, true);
        return (
          <At key={id} y={yOf(id)}>
            <At x={21} y={6} opacity={isMember ? 1 : 0.4}>
              <Portrait server={epoch} size={25} mood={moodOf(server, facts, true)} />
            </At>
            <Chip
              x={62}
              y={6}
              text={`${id}: ${count}`}
              hue={isOver ? "bad" : hueOf(epoch)}
              look={isMember ? "solid" : "open"}
              size={13}
            />
            <rect
              x={LEFT}
              y={RECIPE / 2 + 1}
              width={width - LEFT - 6}
              height={4}
              style={{ fill: isOver ? color("bad") : SCENERY.wood, stroke: EDGE }}
            />
            {isOver && (
              <path
                d={`M${LEFT + 4 * pitch} ${RECIPE / 2 - 2} l5 4 l-6 3 l5 5`}
                strokeWidth={5}
                style={{ fill: "none", stroke: SCENERY.wall }}
              />
            )}
            {facts.topic === "limit" && !hasLeft && (
              <Explained as={`Limit: at most ${GOAL} recipes once B retires`}>
                <path
                  d={`M${LEFT + GOAL * pitch} ${-RECIPE / 2} v${RECIPE}`}
                  strokeWidth={3}
                  style={{ stroke: color("ink") }}
                />
              </Explained>
            )}
            {shelf.map(({ emblem, isSent }) => (
              <At key={emblem} x={spotOf(id, emblem)[0]}>
                <Explained as={isSent && "Sent key: the old owner has sent a copy of it"}>
                  <At opacity={isSent ? 0.4 : 1}>
                    <Food name={emblem} size={size} />
                  </At>
                </Explained>
                {keys.some((one) => one.emblem === emblem && one.moved && one.node === id) && (
                  <Moved size={size} />
                )}
              </At>
            ))}
          </At>
        );
      })}
      {keys.map((dish) => {
        const { id, node, emblem, carrier } = dish;
        const trip = flying.find((one) => one.id === carrier);
        const isStored = servers.some(
          (one) => one.id === node && one.shelf.some((item) => item.emblem === emblem),
        );
        if (isStored || !(trip || lost.includes(id))) return null;
        const goal = spotOf(node, emblem);
        const start: Point = [goal[0], yOf(formerOwners[id] ?? node)];
        const [x, y] = trip ? along(start, goal, trip.progress) : goal;
        return (
          <At key={id} x={x} y={y}>
            <Plate dish={{ emblem: emblem!, open: !trip }} hue={hueIn(facts, node)} size={pitch} />
            {!trip && <Mark kind="cross" x={0.3 * size} y={0.3 * size} size={16} />}
          </At>
        );
      })}
      {acknowledgments.map(({ id, from, to, progress }) => (
        <Explained key={id} as="Acknowledgment: the new server has the keys">
          <Envelope
            x={width - 24}
            y={yOf(from) + progress * (yOf(to) - yOf(from))}
            hue={hueIn(facts, from)}
            size={26}
          />
        </Explained>
      ))}
      {isCutEitherWay("s1", "s5") && (
        <Chip x={width - 8} y={yOf("s5")} anchor="end" text="cut off" hue="bad" size={13} />
      )}
      <At x={width - 50} y={height - 43}>
        {facts.division ? (
          <Text text={`hash\nmod ${facts.division.by}`} />
        ) : (
          <LabRing facts={facts} radius={34} />
        )}
      </At>
      {dialFor(VIRTUAL) ? (
        <At x={14} y={height - 26}>
          <Hats width={width - 120} />
        </At>
      ) : (
        <Cook id="c1" at={[30, height - 46]} size={42} facts={facts} />
      )}
    </>
  );
}

function Picture(props: PictureProps<Kitchen>) {
  return props.width > 500 ? <kitchen.Picture {...props} /> : <Shelves {...props} />;
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: kitchen.describe,
  Picture,
} satisfies Drawing<Kitchen>;
