import type { Crowd } from "../../../../protocols/peer-to-peer/pictures.ts";
import { At, color, Explained, FAINT, Text, useEnvironment } from "../../kit/index.ts";

/** Adds up a swarm's uplinks, with a block for each unit of upload rate. The origin is the left end. */
export function Rate({ crowd, width }: { readonly crowd: Crowd; readonly width: number }) {
  const { isForChild } = useEnvironment();
  const { members, serverRate, rateUnit } = crowd;
  const size = width > 500 ? 16 : 13;
  const helpers = members.filter(({ canUpload }) => canUpload).length;
  if (isForChild)
    return <Text x={width / 2} text={`Pencils at work: ${1 + helpers}`} size={size} />;
  const count = serverRate + members.length;
  const pitch = Math.min(1.3 * size, ((width > 500 ? 0.54 : 0.42) * width) / count);
  const sum = helpers > 0 ? `${serverRate} + ${helpers} = ` : "";
  const left = Math.max(10, (width - count * pitch - 18 * size) / 2);
  return (
    <At x={left}>
      {Array.from({ length: count }, (_, i) => {
        const isIdle = i >= serverRate + helpers;
        const paint = color(i < serverRate ? "orange" : "blue");
        return (
          <Explained
            key={i}
            as={
              isIdle
                ? "Idle uplink: a peer that sends nothing"
                : i >= serverRate
                  ? "Peer’s uplink: adds 1 to the upload rate"
                  : "Server’s uplink: each block adds 1 to the upload rate"
            }
          >
            <rect
              x={i * pitch}
              y={-size / 2}
              width={0.7 * pitch}
              height={size}
              rx={2}
              strokeWidth={pitch > 6 ? 1.5 : 0.8}
              style={{ fill: isIdle ? "none" : paint, stroke: isIdle ? FAINT : paint }}
            />
          </Explained>
        );
      })}
      <Text
        x={count * pitch + 6}
        anchor="start"
        text={`${width > 500 ? sum : ""}${serverRate + helpers} ${rateUnit} at best`}
        size={size}
      />
    </At>
  );
}
