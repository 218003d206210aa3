/** A newcomer joins the DHT's ring, and takes over some of her successor's listings. If she crashes, they go back. */
import { useState } from "react";
import type { Joins } from "../../../protocols/peer-to-peer/searches.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  ExampleTag,
  Explained,
  Person,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Pressable } from "../kit/Button.tsx";
import { Peer, ringOf, Track } from "./parts/Ring.tsx";

function Ring({ facts, width, height }: PictureProps<Joins>) {
  const { size, peers, files, seats, hasCrashed } = facts;
  const ring = ringOf(size, width, height);
  const { cx, cy, radius, disc, font, placeOf, column } = ring;
  const isWide = width > 500;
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
        <path
          key={from}
          d={`M${placeOf(from).join(" ")} A${radius} ${radius} 0 0 1 ${placeOf(to).join(" ")}`}
          strokeWidth={0.7 * disc}
          style={{ fill: "none", stroke: tint(hue, 0.7) }}
        />
      ))}
      {files.map(({ key, owner }) => {
        const [x, y] = placeOf(key, radius - 2.2 * disc);
        const hue =
          moved.includes(key) && !hasCrashed ? "good" : owner === successor ? "purple" : "gray";
        return (
          <g key={key}>
            <path
              d={`M${x} ${y} L${placeOf(key).join(" ")}`}
              strokeWidth={2}
              style={{ stroke: color(hue) }}
            />
            <Explained as="Listing: who has the file with this number">
              <Chip
                x={x}
                y={y}
                text={`${key}`}
                hue={hue}
                look={hue === "gray" ? "soft" : "solid"}
                size={isWide ? 17 : 13}
              />
            </Explained>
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
        y={cy}
        text={`Listings\nmoved:\n${moved.length} of ${files.length}`}
        hue={hasCrashed ? "purple" : "good"}
        size={font}
      />
      <At x={column} y={cy}>
        <g aria-live="polite">
          {!hasCrashed && (
            <Bubble
              y={-2.6 * font}
              text={`I own\n${predecessor + 1} to ${number}\nnow!`}
              hue="good"
              size={font}
            />
          )}
          <Person
            id="Carol"
            y={-0.3 * font}
            size={4.4 * font}
            mood={hasCrashed ? "asleep" : "happy"}
          />
          <Text
            y={2.8 * font}
            text={`Carol: ${hasCrashed ? "down" : number}`}
            hue={hasCrashed ? "bad" : "good"}
            size={font}
          />
          <Text
            y={6.2 * font}
            text={`Peer ${successor}\n${hasCrashed ? "takes back" : "gives her"}\nlisting ${moved.join(", ")}`}
            hue="purple"
            size={font}
          />
        </g>
      </At>
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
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
