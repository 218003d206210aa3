/** The towers, with a race between a candidate's timeout and its message on a slow link. */
import type { SlowLink } from "../../../protocols/leader-election/pictures.ts";
import {
  At,
  color,
  Emblem,
  Panel,
  Text,
  Timer,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import towers from "./towers.tsx";

const WIDE = { x: 14, y: 312, width: 430, height: 126, size: 19 };
const NARROW = { x: 6, y: 226, width: 222, height: 74, size: 13 };

function Picture(props: PictureProps<SlowLink>) {
  const { wait, timeout, slow } = props.facts;
  const { x, y, width, height, size } = props.width > 500 ? WIDE : NARROW;
  // The race covers the other cables, so only the slow link shows its messages.
  const messages = props.messages.filter(({ id }) => slow.includes(id));
  const election = messages.find(({ label }) => label.startsWith("election"));
  const waited = wait ? Math.min(1, Math.max(0, props.time - wait.sent) / timeout) : 0;
  const [left, length] = [0.9 * size, width - 2.2 * size];
  const bars =
    wait && election
      ? ([
          {
            text:
              waited < 1 ? `${wait.from} waits for a reply…` : `${wait.from}: “Time’s up. I lead!”`,
            share: waited,
            hue: waited < 1 ? "warning" : "bad",
            icon: <Timer left={1 - waited} size={size} />,
          },
          {
            text: `Its message crawls to ${wait.to}…`,
            share: election.progress,
            hue: "blue",
            icon: <Emblem name="snail" size={1.3 * size} />,
          },
        ] as const)
      : [];
  return (
    <>
      <towers.Picture {...props} messages={messages} />
      {bars.length > 0 && <Panel x={x} y={y} width={width} height={height} />}
      {bars.map(({ text, share, hue, icon }, i) => (
        <At key={i} x={x + left} y={y + (0.14 + 0.46 * i) * height}>
          <Text anchor="start" text={text} size={size} hue={hue} />
          <At y={0.245 * height}>
            <rect
              y={-size / 4}
              width={length}
              height={size / 2}
              rx={3}
              style={{ fill: tint(hue, 0.2) }}
            />
            <rect
              y={-size / 4}
              width={share * length}
              height={size / 2}
              rx={3}
              style={{ fill: color(hue) }}
            />
            <g transform={`translate(${share * length} 0)`}>{icon}</g>
          </At>
        </At>
      ))}
    </>
  );
}

export default {
  sizes: towers.sizes,
  describe: towers.describe,
  Picture,
} satisfies Drawing<SlowLink>;
