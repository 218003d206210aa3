/** A comic strip in which an acceptor accepts a value, crashes, and is asked about that value. */
import type { Memory } from "../../../protocols/paxos/memory.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  Head,
  hueOf,
  Machine,
  Panel,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Jar } from "./parts/Batch.tsx";
import { Fruit } from "./parts/Fruit.tsx";

/** The distance between panels, the side of a slot, and the font size. */
const WIDE = { pitch: 192, slot: 66, size: 17 };
const NARROW = { pitch: 97, slot: 36, size: 13 };

interface InsideProps {
  readonly accepted: NonNullable<Memory["accepted"]>;
  readonly isDown: boolean;
  readonly layout: typeof WIDE;
}

/** Draws the acceptor with its memory and its disk. A crash leaves only a trace of the value in its memory. */
function Inside({ accepted: { value, written }, isDown, layout }: InsideProps) {
  const { pitch, slot, size } = layout;
  const slots = [
    { name: layout === WIDE ? "Memory" : "RAM", isFull: !isDown, isWiped: isDown },
    { name: "Disk", isFull: written, isWiped: false },
  ];
  return (
    <>
      <Machine id="a2" width={pitch - (slot > 40 ? 32 : 15)} height={slot + 58} isDown={isDown} />
      {slots.map(({ name, isFull, isWiped }, i) => (
        <At key={name} x={(i - 0.5) * 1.1 * slot} y={2}>
          <rect
            x={-slot / 2}
            y={-slot / 2}
            width={slot}
            height={slot}
            rx={6}
            strokeWidth={2}
            strokeDasharray={isFull ? undefined : "5 4"}
            style={{
              fill: isFull ? tint(hueOf(value), 0.2) : isWiped ? tint("bad", 0.15) : "none",
              stroke: color(isFull ? hueOf(value) : isWiped ? "bad" : "gray"),
            }}
          />
          {isFull && <Fruit value={value} size={0.8 * slot} />}
          {isWiped && (
            <>
              <At rotate={-35} opacity={0.25}>
                <Fruit value={value} size={0.8 * slot} />
              </At>
              <Emblem name="collision" size={0.62 * slot} />
            </>
          )}
          <Text
            y={slot / 2 + 13}
            text={isWiped && layout === WIDE ? "Wiped!" : name}
            hue={isWiped ? "bad" : undefined}
            size={Math.min(15, size)}
          />
        </At>
      ))}
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Memory>) {
  const { accepted, hasCrashed, report, batch } = facts;
  const isWide = width > 500;
  const layout = isWide ? WIDE : NARROW;
  const { pitch, slot, size } = layout;
  const middle = height / 2 + 13;
  const panels = [
    accepted && {
      title: isWide ? `1. a2 accepts ${accepted.value}` : "1. a2 accepts",
      content: <Inside accepted={accepted} isDown={false} layout={layout} />,
    },
    accepted &&
      hasCrashed && {
        title: "2. a2 crashes",
        content: <Inside accepted={accepted} isDown layout={layout} />,
      },
    report !== undefined && {
      title: isWide ? "3. Later, p2 asks" : "3. p2 asks",
      content: (
        <At y={isWide ? 34 : 26}>
          <Machine
            id="a2"
            x={-0.2 * pitch}
            width={slot + 6}
            height={isWide ? 66 : 56}
            isDown={false}
          >
            {report ? (
              <Fruit value={report} size={0.4 * slot + 8} />
            ) : (
              <Emblem name="red-question-mark" size={0.3 * slot + 12} />
            )}
          </Machine>
          <Bubble
            x={-0.2 * pitch}
            y={isWide ? -35 : -30}
            shift={0.2 * pitch}
            text={report ? `My disk\nsays ${report}!` : `Huh?\nWhat ${accepted?.value ?? "jam"}?`}
            hue={report ? "good" : "bad"}
            size={size}
          />
          <Head
            id="p2"
            x={0.25 * pitch}
            y={4}
            size={0.9 * slot}
            mood={report ? undefined : "worried"}
          />
        </At>
      ),
    },
  ];
  const isMixed = batch.jam !== batch.label;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      {panels.map((panel, i) => (
        <At key={i} x={3 + (i + 0.5) * pitch}>
          <Panel
            x={2 - pitch / 2}
            y={6}
            width={pitch - 4}
            height={height - 12}
            isDashed={!panel}
            hue={panel ? undefined : "gray"}
          />
          {panel && (
            <>
              <Text y={22} text={panel.title} size={Math.min(16, size)} />
              <At y={middle}>{panel.content}</At>
            </>
          )}
        </At>
      ))}
      <At x={(3 * pitch + width) / 2 + 1} y={height - (isWide ? 48 : 54)}>
        <At scale={isWide ? 2 : 1.15}>
          <Jar {...batch} />
        </At>
        {batch.jam && (
          <Chip
            y={24}
            text={isMixed ? "Recall!" : "Ship it!"}
            hue={isMixed ? "bad" : "good"}
            look="solid"
            size={size}
          />
        )}
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { accepted, hasCrashed, report } }) =>
    [
      accepted
        ? `a2 accepted ${accepted.value} and ${accepted.written ? "saved it to disk" : "kept it only in memory"}.`
        : "a2 hasn’t accepted anything.",
      hasCrashed && "A crash wiped its memory.",
      report !== undefined && `After restarting, it reported ${report ?? "nothing"}.`,
    ]
      .filter(Boolean)
      .join(" "),
  Picture,
} satisfies Drawing<Memory>;
