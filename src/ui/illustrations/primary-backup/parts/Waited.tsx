/** The final challenge's score: how long each upload took. */
import type { Album, Albums } from "../../../../lessons/primary-backup/illustrations.ts";
import { Explained, Text } from "../../kit/index.ts";
import { slotsOf } from "./Book.tsx";
import { PLANNED } from "./Plan.tsx";

type Waits = NonNullable<Albums["waits"]>;

/** Reports the average wait, once every planned photo is saved. */
export function averageOf(waits: Waits) {
  const times = PLANNED.flatMap((photo) => waits[photo] ?? []);
  if (times.length < PLANNED.length) return null;
  const average = times.reduce((a, b) => a + b) / times.length;
  return { text: `Average wait: ${(average / 1e6).toFixed(2)} s`, hue: "blue" } as const;
}

interface WaitedProps {
  readonly album: Album;
  readonly waits: Waits;
  readonly width: number;
  readonly height: number;
}

/** Writes each planned photo's wait above its slot. The origin is the middle of the album's left edge. */
export function Waited({ album, waits, width, height }: WaitedProps) {
  const { xOf } = slotsOf(width, height, PLANNED.length + 1);
  return album.photos.map(({ photo }, i) => {
    const wait = PLANNED.includes(photo) ? waits[photo] : undefined;
    if (wait === undefined) return null;
    return (
      <Explained key={photo} as="Wait: seconds from the upload to “Saved”">
        <Text
          x={xOf(i)}
          y={-height / 2 - 11}
          text={`${(wait / 1e6).toFixed(1)}${width > 200 ? " s" : ""}`}
          hue="blue"
          size={width > 200 ? 17 : 13}
        />
      </Explained>
    );
  });
}
