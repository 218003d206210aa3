/** This file draws the links between the departure boards. */
import {
  along,
  Arrow,
  At,
  color,
  Emblem,
  Explained,
  Link,
  Text,
  useEnvironment,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import type { SceneProps } from "./scene.ts";

/** In the lab, a longer label would cover the boards on each side of it. */
const MAX_LABEL = 10;

const isBetween = (a: string, b: string) => (one: Traveler) =>
  (one.from === a && one.to === b) || (one.from === b && one.to === a);

interface CutArcProps {
  readonly a: string;
  readonly b: string;
  readonly from: Point;
  readonly to: Point;
  readonly bend: number;
}

/** Draws a cut link to a removed server. Its scissors are off center, clear of the middle server's wire to Alice. */
function CutArc({ a, b, from, to, bend }: CutArcProps) {
  const points = [0, 0.1, 0.2, 0.3, 0.4, 0.5].map((t) => along(from, to, t, bend));
  return (
    <>
      <polyline
        points={points.join(" ")}
        strokeWidth={2}
        strokeDasharray="3 6"
        style={{ fill: "none", stroke: color("bad") }}
      />
      <Link a={a} b={b} from={points.at(-1)!} to={to} bend={bend / 4} />
    </>
  );
}

/** Draws an arrow from each board to its successor, and any other link that carries a message or can be cut. */
export function ChainLinks({ scene }: SceneProps) {
  const { isCut, isCutEitherWay, actionOn, isForChild } = useEnvironment();
  const { deciding, boards, isLab, chain, row, hasStaff, isLarge, board, xOf } = scene;
  const { facts, middle, bottom, known, recent, isRoomy, hasPartition } = scene;
  return boards.flatMap(({ id: a }, i) =>
    boards.slice(i + 1).map(({ id: b }, skipped) => {
      const isNext = chain.includes(a) && chain[chain.indexOf(a) + 1] === b;
      const hasTrack =
        isNext && skipped === 0 && hasStaff && !isLab && deciding === null && !isCutEitherWay(a, b);
      // A chain link is an arrow already, so only messages that haven't arrived are added to it.
      const own = (isNext ? known.filter(({ fate }) => fate !== "arrived") : recent)
        .filter(isBetween(a, b))
        .filter(({ fate }) => fate !== "lost" || (isNext && hasStaff))
        .filter(({ label, fate }) => !(hasTrack && fate === "flying" && label.startsWith("ack")));
      // A cut link stays in the picture, unless the partition line stands in for it.
      const isSplit =
        isCutEitherWay(a, b) &&
        (skipped === 0 || hasStaff) &&
        (!hasStaff || (!hasPartition && !isLab && deciding === null));
      if (!isNext && !isSplit && own.length === 0 && !actionOn({ type: "link", from: a, to: b }))
        return null;
      // The tail's answer matters more than a write or an ack that would cover it.
      const answer = own.findLast(
        (one) =>
          (one.fate === "flying" || (one.fate === "arrived" && one === own.at(-1))) &&
          /^v\d/.test(one.label),
      );
      // An ack travels in its own track under the link, where a copy and the tail's answer also leave a trail.
      const traffic = hasTrack ? recent.filter(isBetween(a, b)) : [];
      const version = traffic.findLast(
        ({ label, fate }) => fate === "arrived" && /^v\d/.test(label),
      );
      const trail =
        version ??
        (own.length === 0 ? traffic.findLast(({ label }) => /^(ack|copy)/.test(label)) : undefined);
      const isCopy = traffic.some(({ label }) => label.startsWith("copy"));
      const hasRoom =
        isLarge && skipped === 0 && own.every(({ label }) => label.length <= MAX_LABEL);
      const [inset, y, bend] =
        skipped > 0
          ? isLarge
            ? [0.35 * board, bottom, -34]
            : [0.46 * board, bottom + 4, -12]
          : [board / 2, middle, 0];
      const ends = {
        from: [xOf(a) + inset, y] as Point,
        to: [xOf(b) - inset, y] as Point,
        bend,
      };
      if (isSplit && skipped > 0 && !(chain.includes(a) && chain.includes(b)))
        return <CutArc key={a + b} a={a} b={b} {...ends} />;
      return (
        <g key={a + b}>
          {isNext && !isCut(a, b) && <Arrow {...ends} width={isLarge ? 6 : 4} gap={2} />}
          {hasTrack && facts.slow.includes(a) && (
            <Explained as="Snail: a slow link" forChild="Snail: notes are slow here">
              {/* The snail is mirrored to face the way that writes travel. */}
              <g transform={`translate(${(xOf(a) + xOf(b)) / 2} 0) scale(-1 1)`}>
                <Emblem name="snail" y={y - (isLarge ? 34 : 27)} size={isLarge ? 40 : 26} />
              </g>
            </Explained>
          )}
          {/* These scissors are under the middle board, so they could seem to belong to it. */}
          {isLab && skipped > 0 && (isLarge || !isForChild) && (
            <Text
              x={(xOf(a) + xOf(b)) / 2 + (isLarge ? 0 : 38)}
              y={y + (isLarge ? 12 : 21)}
              text={`${a} to ${b}`}
              size={13}
              hue="gray"
            />
          )}
          {trail && trail.fate !== "lost" && (
            <At y={0.24 * row.height}>
              <Arrow
                from={isCopy ? ends.from : ends.to}
                to={isCopy ? ends.to : ends.from}
                hue={version ? "blue" : "good"}
                width={3}
                gap={4}
                progress={
                  trail.fate === "flying" && boards[i]!.sent.length > 0
                    ? 0.2 + 0.8 * trail.progress
                    : 1
                }
              />
              {!isForChild && (isLarge || !hasPartition) && (
                <Text
                  x={(xOf(a) + xOf(b)) / 2}
                  y={y + 15}
                  text={isCopy ? "copy" : (version?.label ?? "ack")}
                  hue={version ? "blue" : "good"}
                  size={isLarge ? 16 : 13}
                />
              )}
            </At>
          )}
          <Link
            a={a}
            b={b}
            {...ends}
            messages={
              answer
                ? [
                    isRoomy && skipped > 0
                      ? { ...answer, label: `${answer.label} is committed` }
                      : answer,
                  ]
                : own
            }
            isBare={isNext}
            hasLabel={
              (!isLab || hasRoom) &&
              (isLarge || own.at(-1)?.fate !== "lost") &&
              (!isForChild || own.at(-1)?.value !== undefined)
            }
          />
        </g>
      );
    }),
  );
}
