/** One of two timelines that are being compared, with a bar for each ballot and a jar for the chosen value. */
import type { Race } from "../../../protocols/paxos/race.ts";
import {
  At,
  Chip,
  color,
  Emblem,
  Explained,
  Head,
  hueOf,
  Mark,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Jar } from "./parts/Batch.tsx";
import { Fruit } from "./parts/Fruit.tsx";

/** The axis's start and length, in simulated µs. */
const [START, LENGTH] = [350_000, 3_000_000];
const PROPOSERS = ["p1", "p2"];

function Picture({ facts: { attempts }, width, height, time }: PictureProps<Race>) {
  const isWide = width > 500;
  const [left, right, bar, size] = isWide ? [76, 592, 26, 16] : [42, 290, 20, 13];
  const now = Math.min(time, START + LENGTH);
  const xOf = (moment: number) =>
    left + ((right - left) * (Math.min(now, moment) - START)) / LENGTH;
  const yOf = (id: string) => height * (id === PROPOSERS[0] ? 0.26 : 0.7);
  const [label = null, jam = null] = PROPOSERS.map(
    (id) => attempts.find((one) => one.id === id && one.end?.isChosen)?.proposal?.value,
  );
  const isShipped = label !== null && jam !== null;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      {PROPOSERS.map((id) => {
        const ends = attempts.flatMap((one) => (one.id === id ? (one.end ?? []) : []));
        const mood = ends.at(-1)?.isChosen ? "happy" : ends.length > 1 ? "worried" : "neutral";
        return (
          <At key={id} x={left / 2} y={yOf(id)}>
            <Head id={id} y={-6} size={0.7 * left} mood={mood} />
            <Text y={bar + 6} text={id} size={13} />
          </At>
        );
      })}
      {attempts
        .filter(({ start }) => start < now)
        .map(({ id, ballot, start, proposal, end }) => {
          const [from, to] = [xOf(start), xOf(end?.time ?? now)];
          const won = end?.isChosen ? proposal?.value : undefined;
          const hue = won ? hueOf(won) : end ? "bad" : "orange";
          const retry = attempts.find((one) => one.id === id && one.ballot > ballot);
          const wait = end && !won ? xOf(retry?.start ?? now) - to : 0;
          return (
            <At key={ballot} y={yOf(id)}>
              <rect
                x={from}
                y={-bar}
                width={Math.max(0, to - from - 3)}
                height={2 * bar}
                rx={7}
                strokeWidth={won ? 3.5 : 1.5}
                style={{ fill: tint(hue, won ? 0.35 : 0.13), stroke: color(hue) }}
              />
              {to - from > (isWide ? 84 : 26) && (
                <Text
                  x={from + 8}
                  anchor="start"
                  text={`${isWide ? "Ballot " : ""}${ballot}${won ? `: ${won}` : ""}`}
                  size={size}
                />
              )}
              {won && <Fruit value={won} x={to - bar - 1} size={1.5 * bar} />}
              {end && !won && (
                <Explained as="Rejected: a higher ballot got there first">
                  <Mark kind="cross" x={to - bar + 2} size={bar} />
                </Explained>
              )}
              {wait > 1.5 * bar && (
                <At x={to + wait / 2 - 1}>
                  <Explained as="Backoff: a random wait before the next ballot">
                    <Emblem name="game-die" y={-8} size={1.4 * bar} />
                  </Explained>
                  <Text y={bar - 2} text="waits" size={size} />
                </At>
              )}
            </At>
          );
        })}
      <Text x={right} y={height - 12} anchor="end" text="time →" hue="gray" size={13} />
      <At x={(right + width) / 2} y={height - (isWide ? 48 : 54)}>
        <At scale={isWide ? 2 : 1.15}>
          <Jar label={label} jam={jam} />
        </At>
        <Chip
          y={24}
          text={isShipped ? "Ship it!" : "Waiting"}
          hue={isShipped ? "good" : "gray"}
          look="solid"
          size={size}
        />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { attempts } }) =>
    attempts
      .map(
        ({ id, ballot, end }) =>
          `${id}’s ballot ${ballot} ${end ? (end.isChosen ? "succeeded" : "was rejected") : "is in progress"}.`,
      )
      .join(" ") || "No one has started a ballot.",
  Picture,
} satisfies Drawing<Race>;
