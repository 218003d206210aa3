/** A bank, its money, and the photo of its recorded balance. Each is centered on its origin. */
import type { Branch } from "../../../../protocols/global-snapshot/town.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  EDGE,
  Mark,
  Person,
  SCENERY,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Mood,
} from "../../kit/index.ts";

const OUTLINE = { stroke: EDGE, strokeWidth: 1.8 };
const [COINS_PER_DISC, MAX_DISCS, DISCS_PER_STACK] = [10, 15, 5];

const MARBLES_PER_ROW = 7;

/** Draws stacks of coins that stand on their origin. Each disc is worth ten. */
function Stacks({ amount }: { readonly amount: number }) {
  const { isForChild } = useEnvironment();
  const length = Math.min(MAX_DISCS, Math.round(amount / COINS_PER_DISC));
  const stacks = Math.ceil(length / DISCS_PER_STACK);
  return Array.from({ length }, (_, i) => {
    const [stack, level] = [Math.floor(i / DISCS_PER_STACK), i % DISCS_PER_STACK];
    const paint = { fill: SCENERY.sun, stroke: color("warning"), strokeWidth: 1.2 };
    return isForChild ? (
      <circle
        key={i}
        cx={((i % MARBLES_PER_ROW) - 3) * 9.5}
        cy={-5 - Math.floor(i / MARBLES_PER_ROW) * 9.5}
        r={4.5}
        style={paint}
      />
    ) : (
      <rect
        key={i}
        x={(stack - stacks / 2) * 22 + 1}
        y={-6 * (level + 1)}
        width={20}
        height={6}
        rx={3}
        style={paint}
      />
    );
  });
}

interface BankProps {
  readonly id: string;
  /** Null if the learner can't know it. */
  readonly balance: number | null;
  readonly scale: number;
  /** The friend in the child's story has this mood. */
  readonly mood?: Mood;
  /** Draws it as running, even if it has crashed in the run. */
  readonly isRestored?: boolean;
}

/** Draws a bank with its current balance. In the child's story, it's a friend with a bag of marbles. */
export function Bank({ id, balance, scale, mood, isRestored = false }: BankProps) {
  const { isForChild, nodeOf, you } = useEnvironment();
  const isDown = !isRestored && nodeOf(id)?.status === "crashed";
  const known = isDown ? null : balance;
  const stone = { fill: isDown ? SCENERY.metal : SCENERY.wall };
  return (
    <Clickable
      subject={{ type: "node", id }}
      x={-68 * scale}
      y={-70 * scale}
      width={136 * scale}
      height={140 * scale}
    >
      <At scale={scale}>
        {isForChild ? (
          <>
            <Person id={id} y={-36} size={66} mood={isDown ? "asleep" : mood} />
            <path
              d="M-38 -14 H38 Q66 52 36 54 H-36 Q-66 52 -38 -14 Z"
              {...OUTLINE}
              style={{ fill: SCENERY.sand }}
            />
          </>
        ) : (
          <g {...OUTLINE} style={stone}>
            <rect
              x={-52}
              y={-26}
              width={104}
              height={76}
              style={{ fill: isDown ? SCENERY.stone : SURFACE }}
            />
            <path
              d="M-64 -26 V-34 L0 -66 L64 -34 V-26 Z"
              style={{ fill: isDown ? SCENERY.metal : tint("blue", 0.35) }}
            />
            <circle cy={-44} r={9} style={{ fill: SCENERY.sun }} />
            <path d="M-56 -26 h15 v76 h-15 Z M41 -26 h15 v76 h-15 Z M-64 48 h128 v10 h-128 Z" />
          </g>
        )}
        {known !== null && (
          <At y={47}>
            <Stacks amount={known} />
          </At>
        )}
      </At>
      <Text
        y={(isForChild ? 6 : -4) * scale}
        text={String(known ?? "?")}
        size={30 * scale}
        weight={800}
      />
      <Chip
        y={54 * scale + 9}
        text={
          you === id
            ? "You"
            : isDown
              ? isForChild
                ? "asleep"
                : scale < 1
                  ? "crashed"
                  : `${id} crashed`
              : id
        }
        hue={isDown ? "bad" : "blue"}
        look="solid"
        size={scale < 0.8 ? 13 : 15}
      />
    </Clickable>
  );
}

/** Draws the instant photo of a recorded balance, or the empty place for one. */
export function Photo({
  photo,
  scale,
  isHidden,
}: {
  readonly photo: Branch["photo"];
  readonly scale: number;
  readonly isHidden: boolean;
}) {
  const frame = { x: -42 * scale, y: -38 * scale, width: 84 * scale, height: 76 * scale, rx: 4 };
  if (!photo || isHidden)
    return (
      <>
        <rect
          {...frame}
          strokeWidth={1.8}
          strokeDasharray="5 5"
          style={{ fill: "none", stroke: color("gray") }}
        />
        {isHidden ? <Mark kind="unknown" /> : <Text text={"no\nphoto"} size={13} hue="gray" />}
      </>
    );
  const hue = photo.isOld ? "gray" : "purple";
  return (
    <>
      <rect {...frame} strokeWidth={2.5} style={{ fill: SURFACE, stroke: color(hue) }} />
      <At scale={scale}>
        <rect x={-36} y={-32} width={72} height={40} style={{ fill: tint(hue, 0.3) }} />
        <At y={5}>
          <Stacks amount={photo.balance} />
        </At>
      </At>
      <Text
        y={22 * scale}
        text={`${photo.isOld ? "old" : "had"} ${photo.balance}`}
        size={Math.max(13, 17.5 * scale)}
        hue={hue}
        weight={800}
      />
    </>
  );
}
