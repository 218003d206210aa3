/** The services' loose reports, before the collector arranges them in a trace. */
import type { Track } from "../../../../protocols/observability/evidence.ts";
import { At, Chip, Emblem, Explained, hueOf, Text, useEnvironment } from "../../kit/index.ts";
import { formatDuration } from "./duration.ts";
import { Paper, type SheetProps } from "./Paper.tsx";
import { spanHueOf } from "./workers.ts";

export const TRACE_ID = "Trace ID: a random number that groups related reports";

interface SpanProps {
  readonly track: Track;
  readonly parent: Track | undefined;
  readonly height: number;
  readonly size: number;
}

/** Draws a span's ID, its length, and a copy of its parent's ID in the parent's color. */
function SpanFields({ track, parent, height, size }: SpanProps) {
  const idOf = ({ service, spanId }: Track) =>
    ({ text: `span ${spanId}`, hue: spanHueOf(service), look: "solid", size }) as const;
  return (
    <>
      <Chip {...idOf(track)} y={0.45 * height} />
      <Text y={0.605 * height} text={`${track.ms} ms`} size={size} />
      <Text y={0.75 * height} text="parent:" size={13} hue="gray" weight={550} />
      {parent ? (
        <Chip {...idOf(parent)} y={0.89 * height} look="soft" />
      ) : (
        <Text y={0.89 * height} text="none" size={size} hue="gray" weight={550} />
      )}
    </>
  );
}

/** Draws one note for each service that has reported, and an empty spot for the others. */
export function Notes({ evidence: { tracks, tag }, services, width, height }: SheetProps<"notes">) {
  const { isForChild } = useEnvironment();
  const step = width / services.length;
  const [tall, x, size] = [height - 8, step / 2 - 2, step > 80 ? 16 : 13];
  const notes = services.map(({ id, emblem }, i) => {
    const track = tracks.find(({ service }) => service === id);
    const isSpan = track && tag && !isForChild;
    return (
      <At key={id} x={i * step + 2} y={4} opacity={track ? 1 : 0.65}>
        <Paper width={step - 5} height={tall} />
        <Text x={x} y={0.11 * tall} text={id} size={size} weight={800} />
        {track && tag ? (
          <Explained as={TRACE_ID} forChild="Tag: says which pizza a note is about">
            <Chip
              x={x}
              y={(isSpan ? 0.265 : 0.38) * tall}
              text={tag.id}
              hue={hueOf(tag.ink)}
              look={isSpan ? "soft" : "solid"}
              size={size}
            />
          </Explained>
        ) : (
          <Emblem name={emblem} x={x} y={0.4 * tall} size={0.28 * tall} />
        )}
        {isSpan && (
          <At x={x}>
            <SpanFields
              track={track}
              parent={tracks.find(({ spanId }) => spanId === track.parentId)}
              height={tall}
              size={size}
            />
          </At>
        )}
        {track && !isSpan && (
          <Text
            x={x}
            y={0.76 * tall}
            text={
              isForChild
                ? formatDuration(track.ms, true).replace(" ", "\n")
                : `took\n${track.ms} ms`
            }
            size={size}
          />
        )}
      </At>
    );
  });
  return (
    <>
      {notes}
      {tracks.length === 0 && (
        <Chip
          x={width / 2}
          y={0.78 * height}
          text={isForChild ? "No one has sent a note yet" : "No service has reported yet"}
          size={size}
        />
      )}
    </>
  );
}
