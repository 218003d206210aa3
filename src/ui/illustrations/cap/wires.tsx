/** Draws Alice's replica, Bob's, and the three between them, with every link that can be cut. */
import type { Wires } from "../../../protocols/replicated-store/pictures.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  color,
  Explained,
  Link,
  SCENERY,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Letter } from "./parts/Letter.tsx";
import { placesIn } from "./parts/Network.tsx";
import { Replica } from "./parts/Replica.tsx";
import { FRIENDS, Stakes } from "./parts/Stakes.tsx";
import town, { Friends, Mode, STATUS_ROW } from "./town.tsx";

const ENDS = ["n1", "n5"];
const MIDDLE = ["n2", "n3", "n4"];
/** The two clients' links are followed by the seven that final-challenge.md lets the learner cut. */
const LINKS = [
  ["c1", "n1"],
  ["c2", "n5"],
  ["n1", "n5"],
  ...ENDS.flatMap((end) => MIDDLE.map((id) => [end, id] as const)),
] as const;
/** `side` is an end replica's distance from the edge, `arch` is the height of the link between them, and `floor` ends the network. */
const WIDE = { side: 180, level: 194, pitch: 92, arch: 168, floor: 336 };
const NARROW = { side: 46, level: 212, pitch: 78, arch: 146, floor: 330 };

function Picture({ facts, width, height, messages }: PictureProps<Wires>) {
  const { isCutEitherWay, isChallenge, nodeOf } = useEnvironment();
  const isWide = width > 500;
  const { side, level, pitch, arch, floor } = isWide ? WIDE : NARROW;
  const row = isWide ? 0 : STATUS_ROW;
  const copies = facts.copies.slice(0, ENDS.length + MIDDLE.length);
  const running = copies.filter(({ id }) => nodeOf(id)?.status !== "crashed");
  // Only CP mode needs a majority, so a count would be a false clue in the other modes.
  const hasReach = facts.mode === "CP" && (isChallenge || running.length < copies.length);
  const at = (id: string): Point => {
    if (MIDDLE.includes(id)) return [width / 2, level + (MIDDLE.indexOf(id) - 1) * pitch];
    if (ENDS.includes(id)) return [id === "n1" ? side : width - side, level];
    const [x, y] = placesIn(facts, width, floor - row)(id);
    return [x, y + row];
  };
  const bendOf = (a: string, b: string) =>
    ENDS.includes(a) && ENDS.includes(b) ? (a < b ? arch : -arch) : 0;
  const pointOn = (a: string, b: string, share: number) => along(at(a), at(b), share, bendOf(a, b));
  // Only the first replica's heartbeats are drawn, because all of them would bury the requests.
  const flying = messages.filter(
    ({ fate, label, from }) => fate === "flying" && (label !== "Heartbeat" || from === "n1"),
  );
  return (
    <>
      <rect width={width} height={floor} rx={12} style={{ fill: SCENERY.paper }} />
      <Explained as="Thick cable: these three replicas always stay connected">
        <rect
          x={width / 2 - 9}
          y={level - pitch}
          width={18}
          height={2 * pitch}
          style={{ fill: tint("gray", 0.6) }}
        />
      </Explained>
      {LINKS.map(([a, b]) => (
        <g key={a + b}>
          {!isCutEitherWay(a, b) && (
            <polyline
              points={Array.from({ length: 25 }, (_, i) => pointOn(a, b, i / 24)).join(" ")}
              strokeWidth={3}
              style={{ fill: "none", stroke: color("gray") }}
            />
          )}
          {/* A client's link ends early, so that the replica doesn't hide its scissors. */}
          <Link
            a={a}
            b={b}
            from={at(a)}
            to={isWide && FRIENDS.includes(a) ? pointOn(a, b, 0.8) : at(b)}
            bend={bendOf(a, b)}
            isBare
          />
        </g>
      ))}
      {flying.map((message) => {
        const [x, y] = pointOn(message.from, message.to, message.progress);
        return (
          <At key={message.id} x={x} y={y}>
            <Letter message={message} size={isWide ? 32 : 24} />
          </At>
        );
      })}
      {copies.map((copy) => {
        const isEnd = ENDS.includes(copy.id);
        const reach = running.filter(
          ({ id }) => id === copy.id || !isCutEitherWay(copy.id, id),
        ).length;
        return (
          <At key={copy.id} x={at(copy.id)[0]} y={at(copy.id)[1]}>
            <Replica copy={copy} isWide={isWide && isEnd} isHidden={false} hasVersion={false} />
            {isEnd && hasReach && running.includes(copy) && (
              <Explained as="Reach: the replicas that it can contact directly, counting itself">
                <Chip
                  y={isWide ? 74 : 60}
                  text={`reaches\n${reach} of ${copies.length}`}
                  hue={2 * reach > copies.length ? "good" : "bad"}
                  size={isWide ? 16 : 13}
                />
              </Explained>
            )}
          </At>
        );
      })}
      {facts.route.map(([from, to], i) => {
        const isInside = MIDDLE.includes(from) && MIDDLE.includes(to);
        // A hop between two of the middle replicas swings out to the left of their cable.
        const aside = (one: string): Point => [at(one)[0] - (isInside ? 42 : 0), at(one)[1]];
        const bend = isInside ? Math.sign(at(from)[1] - at(to)[1]) * 18 : bendOf(from, to);
        return (
          <Explained key={i} as="Route: where Bob’s read was passed along">
            <Arrow
              from={aside(from)}
              to={aside(to)}
              bend={bend}
              gap={isInside ? 12 : isWide ? 54 : 44}
              hue="orange"
              width={5}
            />
          </Explained>
        );
      })}
      <At y={row}>
        <Friends facts={facts} width={width} height={floor - row} deciding={null} />
      </At>
      <Mode facts={facts} isWide={isWide} />
      {isWide && (
        <At y={floor + 4}>
          <Stakes facts={facts} width={width} height={height - floor - 4} deciding={null} />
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
  describe: (props) => town.describe(props),
  Picture,
} satisfies Drawing<Wires>;
