/** The three banks, with a safe that holds their last checkpoint. */
import type { Town } from "../../../protocols/global-snapshot/town.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  SCENERY,
  SURFACE,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { describeTown, Street } from "./parts/Street.tsx";

/** Draws a safe with a photo for each bank and a coin for the channel states. */
function Safe({ photos }: { readonly photos: number }) {
  return (
    <g strokeWidth={2} style={{ stroke: EDGE }}>
      <path d="M-36 28 h14 v8 h-14 Z M22 28 h14 v8 h-14 Z" style={{ fill: SCENERY.metal }} />
      <rect x={-46} y={-32} width={92} height={62} rx={7} style={{ fill: SCENERY.metal }} />
      <rect x={-39} y={-25} width={78} height={48} rx={3} style={{ fill: SURFACE }} />
      {Array.from({ length: photos }, (_, i) => (
        <rect
          key={i}
          x={-33 + 23 * i}
          y={-20}
          width={20}
          height={18}
          rx={2}
          style={{ fill: tint("purple", 0.3), stroke: color("purple") }}
        />
      ))}
      <circle cy={11} r={8} style={{ fill: SCENERY.sun, stroke: color("warning") }} />
      <path d="M46 -30 L62 -38 V36 L46 28 Z" style={{ fill: SCENERY.metal }} />
      <ellipse cx={55} rx={3} ry={8} style={{ fill: SURFACE }} />
    </g>
  );
}

function Picture(props: PictureProps<Town>) {
  const { banks, audit, checkpoint } = props.facts;
  const { nodeOf } = useEnvironment();
  const isNarrow = props.width < 500;
  const saved = checkpoint ?? audit.total;
  const stale = banks.filter(({ photo }) => photo?.isOld);
  const isTempting = stale.length === 1 && nodeOf(stale[0]!.id)?.status === "crashed";
  const patched = banks.reduce((sum, { photo }) => sum + (photo?.balance ?? 0), audit.caught);
  const terms = [
    ...banks.map(({ photo }) => photo?.balance ?? 0),
    ...(audit.caught > 0 ? [audit.caught] : []),
  ];
  return (
    <>
      <Street {...props} />
      {saved !== null && (
        <At x={isNarrow ? 34 : props.width / 2} y={isNarrow ? 238 : 174}>
          <At scale={isNarrow ? 0.6 : 1}>
            <Safe photos={banks.length} />
          </At>
          <Chip
            x={isNarrow ? 10 : 0}
            y={isNarrow ? -37 : 56}
            text={isNarrow ? "Checkpoint" : `Checkpoint: ${saved}`}
            size={isNarrow ? 13 : 16}
            hue="purple"
          />
        </At>
      )}
      {isTempting && patched !== audit.money && (
        <Chip
          x={isNarrow ? 299 : 600}
          y={isNarrow ? 234 : 334}
          text={
            isNarrow
              ? `With the old\nphoto: ${patched} ✗`
              : `With the old photo:\n${terms.join(" + ")} = ${patched} ✗`
          }
          hue="bad"
          size={isNarrow ? 14 : 16}
        />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: describeTown,
  Picture,
} satisfies Drawing<Town>;
