/** An example in which batches of neighboring keys are dealt to the shards in turn. The learner picks the batch size. */
import { useState } from "react";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  ExampleTag,
  Head,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Cheer } from "../kit/Cheer.tsx";
import { Thumb } from "../kit/Thumb.tsx";
import { createDial } from "../kit/use-dial.ts";
import { Booth, extraLook, hueOfShard, Room } from "./parts/Booth.tsx";

const SHARDS = ["s1", "s2", "s3", "s4"];
/** The positions of the newest keys, each of which has one visitor, and of the ones that Alice scans. */
const KEYS = Array.from({ length: 24 }, (_, i) => i);
const SCANNED = KEYS.slice(13, 19);
const [MAX_LINE, MAX_REQUESTS, ABREAST] = [8, 2, 6];

function Line({ length, step }: { readonly length: number; readonly step: number }) {
  return KEYS.slice(0, length).map((i) => (
    <Head
      key={i}
      look={extraLook(i)}
      mood={length > MAX_LINE ? "sad" : "happy"}
      x={step * ((i % ABREAST) - 2.5)}
      y={step * Math.floor(i / ABREAST)}
      size={step}
    />
  ));
}

function Picture({ width, height }: PictureProps<null>) {
  const [batch, setBatch] = useState(12);
  const size = width > 500 ? 18 : 13;
  const step = (width - 40) / KEYS.length;
  const xOf = (key: number) => 20 + step * key;
  const ownerOf = (key: number) => SHARDS[Math.floor(key / batch) % SHARDS.length]!;
  const lines = SHARDS.map((id) => KEYS.filter((key) => ownerOf(key) === id).length);
  const asked = new Set(SCANNED.map(ownerOf));
  const longest = Math.max(...lines);
  const isWon = longest <= MAX_LINE && asked.size <= MAX_REQUESTS;
  const score = { y: height - 1.3 * size, size, look: isWon ? "solid" : "soft" } as const;
  return (
    <>
      <Room width={width} height={height} floor={0.58 * height} />
      <ExampleTag x={8} y={17} anchor="start" size={13} />
      {KEYS.map((key) => (
        <rect
          key={key}
          x={xOf(key) + 1}
          y={0.15 * height}
          width={step - 2}
          height={0.09 * height}
          rx={3}
          style={{ fill: tint(hueOfShard(ownerOf(key)), 0.7), stroke: EDGE }}
        />
      ))}
      <At x={xOf(SCANNED[0]!)} y={0.135 * height}>
        <rect
          width={SCANNED.length * step}
          height={0.12 * height}
          rx={5}
          strokeWidth={3}
          style={{ fill: "none", stroke: color("ink") }}
        />
        <Head
          id="c1"
          mood={asked.size > MAX_REQUESTS ? "sad" : "happy"}
          x={size}
          y={-1.6 * size}
          size={2.2 * size}
        />
        <Text x={2.6 * size} y={-size} anchor="start" text="c1’s scan" size={size} />
      </At>
      <Text
        x={width / 2}
        y={0.355 * height}
        text={`Keys per batch: ${batch}${isWon ? ". Everyone’s happy!" : ""}`}
        size={size}
      />
      {SHARDS.map((id, i) => (
        <Booth
          key={id}
          id={id}
          x={(width * (i + 0.5)) / 4}
          y={0.41 * height}
          width={0.23 * width}
          height={0.23 * height}
          mood={lines[i]! > MAX_LINE ? "worried" : lines[i] ? "happy" : "asleep"}
        >
          {asked.has(id) && <Emblem name="envelope" y={1.6 * size} size={2.6 * size} />}
          <At y={0.265 * height - 28}>
            <Line length={lines[i]!} step={width / 27} />
          </At>
        </Booth>
      ))}
      <Chip
        {...score}
        x={0.25 * width}
        text={`Longest line: ${longest} (max ${MAX_LINE})`}
        hue={longest > MAX_LINE ? "bad" : "good"}
      />
      <Chip
        {...score}
        x={0.75 * width}
        text={`Scan requests: ${asked.size} (max ${MAX_REQUESTS})`}
        hue={asked.size > MAX_REQUESTS ? "bad" : "good"}
      />
      <Thumb
        dial={createDial(
          "Keys per batch",
          KEYS.map((key) => key + 1),
          [batch, setBatch],
        )}
        at={(keys) => [xOf(keys), 0.29 * height]}
      />
      <Cheer when={isWon} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    `An example: ${KEYS.length} keys are dealt to four shards in batches. No shard should get more than ${MAX_LINE}, and a scan of ${SCANNED.length} neighbors should need at most ${MAX_REQUESTS} shards.`,
  Picture,
} satisfies Drawing<null>;
