import type { Screen } from "../../../../lessons/primary-backup/illustrations.ts";
import { Text, Timer } from "../../kit/index.ts";

/** The exercise gives an upload this many milliseconds. */
const LIMIT = 300;

interface StopwatchProps {
  readonly upload: Screen | undefined;
  /** Whether the upload was acknowledged while only one server has it. */
  readonly isAlone: boolean;
  readonly time: number;
  readonly size: number;
}

/** Draws how long an upload has taken so far, and its time limit. */
export function Stopwatch({ upload, isAlone, time, size }: StopwatchProps) {
  const waited = upload
    ? Math.max(0, Math.round(((upload.ended ?? time) - upload.began) / 1000))
    : 0;
  const hue = waited > LIMIT || isAlone ? "bad" : upload?.outcome === "ok" ? "good" : "orange";
  return (
    <>
      <Timer x={-0.7 * size} left={1 - waited / LIMIT} hue={hue} size={size} />
      <Text
        y={-0.17 * size}
        anchor="start"
        text={waited > LIMIT ? "Too slow!" : isAlone ? "1 copy!" : `${waited} ms`}
        hue={hue}
        size={0.45 * size}
      />
      <Text
        y={0.3 * size}
        anchor="start"
        text={`limit: ${LIMIT} ms`}
        size={Math.max(13, 0.24 * size)}
      />
    </>
  );
}
