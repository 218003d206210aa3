/** The topic, next to a clipboard that tracks one order from the broker to its coupon. */
import type { Milestone, Topic } from "../../../protocols/publish-subscribe/topic.ts";
import {
  At,
  color,
  EDGE,
  Envelope,
  FAINT,
  Mark,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import topic from "./topic.tsx";

const BOARD = 180;
const [TOP, ROW, ROWS] = [62, 53, 7];

/** Each milestone's words for a student and for a child, and its hue. */
const LINES = {
  stored: ["stores it", "writes it down", undefined],
  fetched: ["fetches it", "reads it", undefined],
  sent: ["sends a coupon", "sends a card", "good"],
  committed: ["commits", "marks it done", "blue"],
  crashed: ["crashes", "falls asleep", "bad"],
  removed: ["times out", "loses a turn", "warning"],
} as const;

function Icon({ kind, isRepeat }: Pick<Milestone, "kind"> & { readonly isRepeat: boolean }) {
  if (kind === "crashed") return <Mark kind="cross" size={26} />;
  if (kind === "removed") return <Mark kind="waiting" size={26} />;
  if (kind === "committed")
    return (
      <path
        d="M-9 13 V-12 h14 l6 6 l-6 6 h-14"
        strokeWidth={3}
        style={{ fill: color("ink"), stroke: color("ink") }}
      />
    );
  if (kind !== "sent") return <Envelope hue="orange" size={28} />;
  const hue = isRepeat ? "bad" : "good";
  return (
    <path
      d="M-14 -10 H14 v6 a4 4 0 0 0 0 8 v6 H-14 v-6 a4 4 0 0 0 0 -8 Z"
      strokeWidth={2}
      style={{ fill: tint(hue, 0.5), stroke: color(hue) }}
    />
  );
}

/** Draws the clipboard from its top left corner. */
function Clipboard({ facts: { milestones, orders }, height }: PictureProps<Topic>) {
  const { isForChild } = useEnvironment();
  const firstCoupon = milestones.findIndex(({ kind }) => kind === "sent");
  return (
    <>
      <Scenery width={BOARD} height={height} rx={10} fill={SCENERY.wood} />
      <g strokeWidth={1.6} style={{ stroke: EDGE }}>
        <rect
          x={7}
          y={16}
          width={BOARD - 14}
          height={height - 25}
          rx={4}
          style={{ fill: SURFACE }}
        />
        <rect
          x={BOARD / 2 - 30}
          y={5}
          width={60}
          height={18}
          rx={6}
          style={{ fill: SCENERY.metal }}
        />
      </g>
      <Text
        x={BOARD / 2}
        y={43}
        text={orders[0] ? `${orders[0].key}’s order` : "No order yet"}
        size={18}
        weight={800}
      />
      {Array.from({ length: ROWS }, (_, i) => (
        <path key={i} d={`M14 ${TOP + ROW * i} H${BOARD - 14}`} style={{ stroke: FAINT }} />
      ))}
      {milestones.map(({ node, kind }, i) => {
        const [text, forChild, usual] = LINES[kind];
        const isRepeat = kind === "sent" && i > firstCoupon;
        const hue = isRepeat ? "bad" : usual;
        return (
          <At key={i} y={TOP + ROW * (i + 0.5)}>
            {hue && (
              <rect
                x={11}
                y={3 - ROW / 2}
                width={BOARD - 22}
                height={ROW - 6}
                rx={6}
                style={{ fill: tint(hue, 0.15) }}
              />
            )}
            <At x={30}>
              <Icon kind={kind} isRepeat={isRepeat} />
            </At>
            <Text x={51} y={-10} anchor="start" text={node} size={14} weight={500} />
            <Text
              x={51}
              y={10}
              anchor="start"
              text={isRepeat ? "sends another" : isForChild ? forChild : text}
              size={15}
              hue={hue}
            />
          </At>
        );
      })}
    </>
  );
}

function Picture(props: PictureProps<Topic>) {
  const { width, height } = props;
  if (height < 400) return <topic.Picture {...props} />;
  return (
    <>
      <topic.Picture {...props} width={width - BOARD - 6} />
      <At x={width - BOARD}>
        <Clipboard {...props} />
      </At>
    </>
  );
}

export default { ...topic, Picture } satisfies Drawing<Topic>;
