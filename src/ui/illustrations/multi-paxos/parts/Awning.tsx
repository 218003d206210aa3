/** This file draws a server's promise as an awning that covers its whole log. */
import { color, Explained, shade, SURFACE, Text, tint, useEnvironment } from "../../kit/index.ts";
import { ballotHue } from "./hues.ts";

interface AwningProps {
  readonly id: string;
  readonly ballot: number;
  readonly width: number;
  readonly height: number;
  /** Once the logs have entries, the awning fades, so that they stand out. */
  readonly isQuiet: boolean;
}

/** Draws the awning from its top left corner. Until there is a promise, the log has a plain title. */
export function Awning({ id, ballot, width, height, isQuiet }: AwningProps) {
  const { isForChild } = useEnvironment();
  const center = { x: width / 2, y: height / 2, size: 13 };
  if (ballot === 0)
    return (
      <Text
        {...center}
        y={height / 2 + 2}
        text={`${id}’s ${isForChild ? "list" : "log"}`}
        hue="gray"
      />
    );
  const hue = ballotHue(ballot);
  const isWide = width > 200;
  const flap = width / 11;
  const text = isForChild ? `Yes to n${((ballot - 1) % 3) + 1}` : `Promised ballot ${ballot}`;
  const scope = isForChild ? " for every line" : ": all slots";
  if (isQuiet)
    return (
      <>
        <rect
          x={2}
          y={2}
          width={width - 4}
          height={height - 1}
          rx={8}
          style={{ fill: tint(hue, 0.3) }}
        />
        <Text {...center} y={height / 2 + 1} text={text} weight={500} />
      </>
    );
  // The logs are still empty, so the awning can hang lower.
  const hem = height + 7;
  return (
    <>
      <Explained as="Awning: this server’s promise to reject lower ballots in every slot">
        {Array.from({ length: 11 }, (_, i) => (
          <path
            key={i}
            d={`M${i * flap} ${hem} a${flap / 2} ${isWide ? 6 : 3} 0 0 0 ${flap} 0`}
            strokeWidth={1}
            style={{ fill: i % 2 ? SURFACE : color(hue), stroke: shade(hue) }}
          />
        ))}
        <path d={`M0 ${hem} L4 0 H${width - 4} L${width} ${hem} Z`} style={{ fill: shade(hue) }} />
      </Explained>
      <Text {...center} y={hem / 2} text={isWide ? text + scope : text} fill={SURFACE} />
    </>
  );
}
