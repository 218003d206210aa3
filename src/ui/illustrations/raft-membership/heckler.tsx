/** A puzzle in which the learner fires election timers, so that a removed server deposes one leader after another. */
import { useState } from "react";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Crown,
  Emblem,
  ExampleTag,
  Person,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Button } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { hueOfList, List } from "./parts/List.tsx";
import { Voter } from "./parts/Voter.tsx";

const WIDE = { header: 52, top: 166, size: 88, text: 18, list: 106 };
const NARROW = { header: 46, top: 122, size: 54, text: 13, list: 60 };
const [SERVERS, REMOVED] = [["n1", "n2", "n3", "n4"], "n3"];
const VOTERS = SERVERS.filter((id) => id !== REMOVED);
/** The number of leaders to depose. */
const GOAL = 2;

interface Cluster {
  readonly leader: string | null;
  /** The voters' term, and the removed server's. */
  readonly term: number;
  readonly ownTerm: number;
  /** The leaders that have had to step down, in order. */
  readonly deposed: readonly string[];
  /** The server that called the latest election, and what came of it. */
  readonly candidate: string | null;
  readonly news: string;
}

const START: Cluster = {
  leader: "n1",
  term: 1,
  ownTerm: 1,
  deposed: [],
  candidate: null,
  news: "n3 gets no heartbeats, so its election timer is running out.",
};

/** Plays one server's election. Everyone adopts a higher term, and only the removed server's log is too old to win. */
function afterTimeout(cluster: Cluster, candidate: string): Cluster {
  const { leader, term, deposed } = cluster;
  if (candidate !== REMOVED) {
    const news = `${candidate} wins term ${term + 1}, but it sends n3 no heartbeats either.`;
    return { ...cluster, candidate, news, leader: candidate, term: term + 1 };
  }
  const asked = cluster.ownTerm + 1;
  if (asked <= term) {
    const news = `n3 asks in term ${asked}, but the voters are already there. Its next try will go higher.`;
    return { ...cluster, candidate, news, ownTerm: term };
  }
  return {
    leader: null,
    term: asked,
    ownTerm: asked,
    deposed: leader === null ? deposed : [...deposed, leader],
    candidate,
    news:
      leader === null
        ? "n3 loses again. Bookings stall until a real voter is elected."
        : `n3 loses, but ${leader} sees term ${asked} and steps down. Bookings stall.`,
  };
}

function Picture({ width, height }: PictureProps<null>) {
  const { nameOf } = useEnvironment();
  const [cluster, setCluster] = useState(START);
  const { leader, term, ownTerm, deposed, candidate, news } = cluster;
  const { header, top, size, text, list } = width > 500 ? WIDE : NARROW;
  const xOf = (id: string) => ((SERVERS.indexOf(id) + 0.5) * width) / SERVERS.length;
  const isSolved = deposed.length >= GOAL;
  const floor = top + size;
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.wall} />
      <Scenery
        y={floor - 12}
        width={width}
        height={height - floor + 12}
        rx={6}
        fill={SCENERY.sand}
      />
      <ExampleTag x={width - 6} y={header / 2} anchor="end" size={13} isStacked />
      <Chip
        x={10}
        y={header / 2}
        anchor="start"
        text={`Leaders deposed: ${deposed.length}${isSolved ? "" : ` of ${GOAL}`}`}
        hue={isSolved ? "good" : "ink"}
        look={isSolved ? "solid" : "open"}
        size={text + 1}
      />
      {width > 500 && (
        <At x={0.42 * width} y={header / 2 + 7}>
          <Person id="c1" size={header + 4} mood={leader === null ? "sad" : "happy"} />
          <Bubble
            x={30}
            y={-4}
            side="right"
            text={leader === null ? "I can’t book a show!" : "Bookings work."}
            hue={leader === null ? "bad" : "good"}
            size={16}
          />
        </At>
      )}
      {candidate === REMOVED && (
        <>
          {VOTERS.map((id) => (
            <Arrow
              key={id}
              from={[xOf(REMOVED), top - 0.3 * size]}
              to={[xOf(id), top - 0.3 * size]}
              bend={0.14 * (xOf(id) - xOf(REMOVED))}
              gap={6}
              hue="purple"
            />
          ))}
          <Chip
            x={xOf(REMOVED)}
            y={top - 0.9 * size}
            text="Vote for me!"
            hue="purple"
            look="solid"
            size={text}
          />
        </>
      )}
      {SERVERS.map((id) => {
        const isRemoved = id === REMOVED;
        const voters = isRemoved ? SERVERS : VOTERS;
        const mood = leader === null ? (id === deposed.at(-1) ? "angry" : "worried") : "glad";
        return (
          <At key={id} x={xOf(id)} y={top}>
            <Voter
              id={id}
              hue={hueOfList(voters)}
              size={size}
              expression={isRemoved ? "calm" : mood}
              isRaised={false}
            />
            {isRemoved && (
              <Emblem name="luggage" x={0.55 * size} y={0.79 * size} size={0.45 * size} />
            )}
            <At y={size + 1.1 * text}>
              <List voters={voters} width={list} isCommitted />
            </At>
            <Text
              y={size + 2.7 * text}
              text={`term ${isRemoved ? ownTerm : term}`}
              size={text + 2}
            />
            {/* Heartbeats keep resetting the voters' timers while they have a leader. */}
            {(isRemoved || leader === null) && (
              <At y={size + 3.6 * text + 22}>
                <Button
                  label={`Fire ${nameOf(id)}’s timer`}
                  width={6.2 * text}
                  height={38}
                  onPress={() => setCluster(afterTimeout(cluster, id))}
                >
                  <Text text="Fire timer" size={text} />
                </Button>
              </At>
            )}
          </At>
        );
      })}
      {/* Without a leader, the crown lies on the floor beside the last one. */}
      {leader === null ? (
        <At key="crown" x={xOf(deposed.at(-1)!) - 0.66 * size} y={floor - 0.1 * size} rotate={-110}>
          <Crown size={0.36 * size} />
        </At>
      ) : (
        <At key="crown" x={xOf(leader)} y={top - 0.11 * size}>
          <Crown size={0.46 * size} />
        </At>
      )}
      <Chip
        x={width / 2}
        y={height - 2.3 * text}
        max={width - 40}
        text={news}
        hue={leader === null ? "bad" : "gray"}
        size={text + 1}
      />
      <Cheer when={isSolved} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "In this example, n1 leads n2 and n4 in term 1, and n3 doesn’t know that it was removed. Fire election timers until n3 has deposed two leaders.",
  Picture,
} satisfies Drawing<null>;
