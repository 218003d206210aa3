/** A puzzle in which the learner picks two timestamps, and the friends sort themselves above one running balance. */
import { useState } from "react";
import type { Rig } from "../../../protocols/lamport-clocks/rig.ts";
import {
  At,
  Chip,
  Emblem,
  ExampleTag,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Face, Friend } from "./parts/Friend.tsx";
import { Piggy, Slip } from "./parts/Money.tsx";
import { hueFor } from "./parts/people.ts";

function Picture({ facts: { stamps, target, outcomes }, width, height }: PictureProps<Rig>) {
  const [chosen, setChosen] = useState({ p: 1, r: 3 });
  const { line } = outcomes.find(({ p, r }) => p === chosen.p && r === chosen.r)!;
  const [size, font] = width > 500 ? [96, 20] : [58, 13];
  const error = line.at(-1)!.balance - target;
  const xOf = (place: number) => (width * (2 * place + 1)) / 6;
  const stopOf = (ts: number): Point => [0.14 * width * (ts - 2), 0.1 * height];
  const counter = 0.76 * height;
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.wall} />
      <Scenery y={counter} width={width} height={height - counter} fill={SCENERY.wood} />
      <ExampleTag x={8} y={22} anchor="start" size={13} />
      <Chip
        x={width - 8}
        y={24}
        anchor="end"
        text={
          error === 0
            ? `$${target}! q wins the tie with r.`
            : `Now $${target + error}. Goal: $${target}`
        }
        hue={error === 0 ? "good" : "warning"}
        look="solid"
        size={font + 1}
      />
      {line.map(({ balance }, i) => (
        <At key={i} x={xOf(i)} y={counter - 0.43 * size}>
          {i === line.length - 1 ? (
            <Piggy text={`$${balance}`} scale={size / 96} isCracked={false} />
          ) : (
            <Chip text={`$${balance}\nso far`} hue="gray" size={1.1 * font} />
          )}
          {i > 0 && <Text x={-width / 6} text="→" size={1.6 * font} />}
        </At>
      ))}
      {["p", "q", "r"].map((id) => {
        const place = line.findIndex(({ origin }) => origin === id);
        return (
          <At key={id} x={xOf(place)} y={0.26 * height}>
            <Friend id={id} size={size} mood={error === 0 ? "happy" : "neutral"} />
            <Chip
              y={0.6 * size}
              text={`${line[place]!.ts}, ${id}`}
              hue={hueFor(id)}
              look="solid"
              size={font}
            />
            <At y={1.1 * size} scale={1.25}>
              <Slip
                text={line[place]!.operation}
                ts={null}
                hue={hueFor(id)}
                isLarge={width > 500}
              />
            </At>
          </At>
        );
      })}
      {error === 0 &&
        [0.5, 1.5].map((i) => (
          <Emblem key={i} name="party-popper" x={xOf(i)} y={0.26 * height} size={0.8 * size} />
        ))}
      {(["p", "r"] as const).map((id, i) => (
        <At key={id} x={width * (0.25 + 0.5 * i)} y={0.83 * height}>
          <Face id={id} x={-4.6 * font} size={2.1 * font} mood="neutral" />
          <Chip x={font} text={`${id}’s stamp: ${chosen[id]}`} hue={hueFor(id)} size={font} />
          <Thumb
            dial={createDial(
              `${id === "p" ? "Paula" : "Rosa"}’s stamp`,
              stamps,
              [chosen[id], (ts) => setChosen((before) => ({ ...before, [id]: ts }))],
              (ts) => `stamp ${ts}`,
            )}
            at={stopOf}
          />
          {stamps
            .filter((ts) => ts !== chosen[id])
            .map((ts) => (
              <Chip key={ts} x={stopOf(ts)[0]} y={stopOf(ts)[1]} text={String(ts)} size={13} />
            ))}
        </At>
      ))}
      <Cheer when={error === 0} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `In this example, p adds $50, r doubles, and q adds $10 with stamp 2. Pick the other two stamps to get from $100 to $${facts.target}.`,
  Picture,
} satisfies Drawing<Rig>;
