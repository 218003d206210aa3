/** A newcomer joins the DHT's ring, and takes over some of her successor's listings. If she crashes, they go back. */
import { useState } from "react";
import type { Joins } from "../../../protocols/peer-to-peer/searches.ts";
import {
  Arrow,
  At,
  Bubble,
  color,
  ExampleTag,
  Person,
  SURFACE,
  Text,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Pressable } from "../kit/Button.tsx";
import { Listing } from "./parts/Listing.tsx";
import { Arc, Face, Peer, ringOf, Track } from "./parts/Ring.tsx";

function Ring({ facts, width, height }: PictureProps<Joins>) {
  const { size, peers, files, seats, hasCrashed } = facts;
  const ring = ringOf(size, width, height);
  const { cx, cy, radius, disc, font, placeOf, column } = ring;
  const [picked, setPicked] = useState(0);
  const { number, predecessor, successor, moved } = seats[picked]!;
  const arcs: readonly (readonly [number, number, Hue])[] = [
    [predecessor, number, hasCrashed ? "purple" : "good"],
    [number, successor, "purple"],
  ];
  return (
    <>
      <Track ring={ring} />
      {arcs.map(([from, to, hue]) => (
        <Arc key={from} {...{ ring, from, to, hue }} />
      ))}
      {files.map(({ key, owner }) => {
        const hue =
          moved.includes(key) && !hasCrashed ? "good" : owner === successor ? "purple" : "gray";
        const isAffected = hue !== "gray";
        const [x, y] = placeOf(key, radius - (isAffected ? 2.5 : 1.7) * disc);
        return (
          <g key={key}>
            <path
              d={`M${x} ${y} L${placeOf(key).join(" ")}`}
              strokeWidth={2}
              style={{ stroke: color(hue) }}
            />
            <Listing
              x={x}
              y={y}
              hue={hue}
              number={isAffected ? key : undefined}
              size={(isAffected ? 1.75 : 1) * disc}
            />
          </g>
        );
      })}
      {peers.map((peer) => (
        <Peer key={peer} ring={ring} number={peer} hue={peer === successor ? "purple" : "gray"} />
      ))}
      {hasCrashed && <Peer ring={ring} number={number} hue="bad" isGone />}
      {!hasCrashed &&
        seats.map((seat, i) => {
          const [x, y] = placeOf(seat.number);
          const arm = 0.36 * disc;
          return (
            <Pressable key={i} label={`Join as peer ${seat.number}`} onPress={() => setPicked(i)}>
              {i === picked ? (
                <Peer ring={ring} number={number} hue="good" id="Carol" />
              ) : (
                <At x={x} y={y}>
                  <circle r={1.2 * disc} style={{ fill: "transparent" }} />
                  <circle r={0.72 * disc} style={{ fill: color("blue") }} />
                  <path
                    d={`M${-arm} 0 H${arm} M0 ${-arm} V${arm}`}
                    strokeWidth={disc / 6}
                    style={{ stroke: SURFACE }}
                  />
                </At>
              )}
            </Pressable>
          );
        })}
      <Text
        x={cx}
        y={cy - 0.4 * font}
        text={`Only ${moved.length} of ${files.length}\nlistings\nmoves`}
        hue={hasCrashed ? "purple" : "good"}
        size={font}
      />
      <At x={column} y={cy}>
        <g aria-live="polite">
          {!hasCrashed && (
            <Bubble
              y={-6.2 * font}
              text={`I own\n${predecessor + 1} to ${number}!`}
              hue="good"
              size={font}
            />
          )}
          <At y={-4.2 * font} opacity={hasCrashed ? 0.45 : 1}>
            <Person id="Carol" size={3.6 * font} mood={hasCrashed ? "asleep" : "happy"} />
          </At>
          <Text
            y={-1.5 * font}
            text={`Carol: ${hasCrashed ? "down" : number}`}
            hue={hasCrashed ? "bad" : "good"}
            size={font}
          />
          {hasCrashed ? (
            <Bubble y={3.9 * font} text={"I kept a\nbackup!"} hue="purple" size={font} />
          ) : (
            <Arrow from={[0, 3.8 * font]} to={[0, -0.5 * font]} hue="good" width={font / 5} />
          )}
          {moved.map((key) => (
            <Listing
              key={key}
              x={hasCrashed ? 2.5 * font : 0}
              y={(hasCrashed ? 5.6 : 2) * font}
              size={2 * font}
              hue={hasCrashed ? "purple" : "good"}
              number={key}
            />
          ))}
          <Face number={successor} y={5.5 * font} size={2.8 * font} mood="happy" />
          <Text y={7.8 * font} text={`Peer ${successor}`} hue="purple" size={font} />
        </g>
      </At>
      <ExampleTag x={6} y={16} anchor="start" size={13} />
    </>
  );
}

function Picture(props: PictureProps<Joins>) {
  return <Ring key={String(props.facts.hasCrashed)} {...props} />;
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { seats, hasCrashed } }) =>
    hasCrashed
      ? `Peer ${seats[0]!.number} crashes, and peer ${seats[0]!.successor} takes back its listings.`
      : seats
          .map(
            ({ number, successor, moved }) =>
              `A peer that joins as ${number} takes listing ${moved.join(", ")} from peer ${successor}.`,
          )
          .join(" "),
  Picture,
} satisfies Drawing<Joins>;
