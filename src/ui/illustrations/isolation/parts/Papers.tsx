/** Where the data is written: the database's whiteboard, and each doctor's notes. */
import type { Values } from "../../../../protocols/isolation/store.ts";
import type { Attempt, Ward } from "../../../../protocols/isolation/ward.ts";
import {
  At,
  Clickable,
  color,
  EDGE,
  Mark,
  SCENERY,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Hue,
} from "../../kit/index.ts";

/** Returns a few words for some rows, such as “6,” “Kim, Lee,” or “ann: off.” */
export function wordsFor(values: Values): string {
  if ("patients" in values) return String(values["patients"]);
  const entries = Object.entries(values);
  if (entries.every(([, value]) => value === "on" || value === "off"))
    return entries.map(([key, value]) => `${key}: ${value}`).join("\n");
  return entries.map(([key, value]) => (value === null ? `no ${key}` : key)).join(", ");
}

/** Returns the committed rows of the table in use. */
export function rowsIn({ table, rows, doctors }: Ward): Values {
  const keys = { count: ["patients"], "on call": doctors.map(({ id }) => id), ICU: ["Kim", "Lee"] }[
    table
  ];
  return Object.fromEntries(keys.flatMap((key) => (rows[key] ? [[key, rows[key]]] : [])));
}

const HEADINGS = { count: "patients", "on call": "on call", ICU: "in the ICU" };

/** Lists all three tables, downward from the origin. */
function Tables({
  facts: { rows, doctors },
  height,
  size,
}: {
  readonly facts: Ward;
  readonly height: number;
  readonly size: number;
}) {
  const onCall = doctors.map(({ id }) => id).filter((id) => rows[id] === "on");
  const tables = [
    [HEADINGS.count, String(rows["patients"])],
    [HEADINGS["on call"], onCall.join(", ") || "no one"],
    [HEADINGS.ICU, ["Kim", "Lee"].filter((name) => rows[name]).join(", ")],
  ] as const;
  return tables.map(([heading, text], i) => (
    <At key={heading} y={(height * i) / 3}>
      <Text y={0.09 * height} text={heading} size={Math.max(13, size - 3)} hue="gray" />
      <Text y={0.24 * height} text={text} size={size > 13 ? 22 : 13} weight={800} />
    </At>
  ));
}

/** Draws the database as a whiteboard or, for a child, a fridge. It hangs from its origin. */
export function Whiteboard({
  facts,
  width,
  height,
}: {
  readonly facts: Ward;
  readonly width: number;
  readonly height: number;
}) {
  const { isForChild, you, nodeOf } = useEnvironment();
  const isDown = nodeOf("db")?.status === "crashed";
  const { table, oldCount } = facts;
  const size = width < 130 ? 13 : 17;
  const hasOld = table === "count" && oldCount !== null;
  const box = { x: -width / 2, y: 0, width, height };
  return (
    <Clickable subject={{ type: "node", id: "db" }} {...box}>
      <rect
        {...box}
        rx={isForChild ? 16 : 6}
        strokeWidth={2}
        style={{ fill: SCENERY.metal, stroke: EDGE }}
      />
      <rect
        x={6 - width / 2}
        y={1.7 * size}
        width={width - 12}
        height={height - 1.7 * size - 6}
        rx={3}
        style={{ fill: isDown ? SCENERY.stone : SURFACE }}
      />
      {isForChild && (
        <path
          d={`M${width / 2 - 13} ${0.4 * height} v${0.3 * height}`}
          strokeWidth={5}
          style={{ stroke: EDGE }}
        />
      )}
      <Text
        y={0.9 * size}
        text={you === "db" ? "You" : isDown ? (isForChild ? "stuck shut" : "crashed") : "db"}
        size={size}
        weight={800}
        hue={isDown ? "bad" : undefined}
      />
      {isDown && <Mark kind="cross" x={width / 2} y={6} size={1.5 * size} />}
      {facts.showsAll ? (
        <At y={1.7 * size} opacity={isDown ? 0.55 : 1}>
          <Tables facts={facts} height={height - 1.7 * size - 6} size={size} />
        </At>
      ) : (
        <>
          <Text y={2.6 * size} text={HEADINGS[table]} size={size} hue="gray" />
          <Text
            y={(height + 3 * size) / 2 - (hasOld ? 0.8 * size : 2)}
            text={wordsFor(rowsIn(facts)).replace(", ", "\n")}
            size={table === "count" ? 0.34 * height : 1.4 * size}
            weight={800}
          />
          {hasOld && (
            <Text y={height - size - 2} text={`old: ${oldCount}`} size={size} hue="gray" />
          )}
        </>
      )}
    </Clickable>
  );
}

interface NoteProps {
  readonly attempt: Attempt;
  readonly hue: Hue;
  readonly isSmall: boolean;
}

const sizeFor = (text: string, isSmall: boolean): number =>
  (text.length <= 3 ? 2 : 1) * (isSmall ? 13 : 16);

/** Draws what a transaction has read, on a clipboard or as a photo. */
export function Clipboard({
  attempt: { reads, isStale },
  hue,
  isSmall,
  isPhoto,
}: NoteProps & { readonly isPhoto: boolean }) {
  if (reads.length === 0) return null;
  const lines = reads.map(wordsFor);
  const text =
    lines.length > 1
      ? lines
          .map((line, i) => (isSmall && line.length > 4 ? line : `${["1st", "2nd"][i]}: ${line}`))
          .join("\n")
      : lines[0]!;
  const differs = lines.length > 1 && lines[0] !== lines[1];
  const kind = isPhoto ? "snapshot" : "read";
  const heading = !isStale ? kind : isSmall ? "stale" : `stale ${kind}`;
  const [w, h] = isSmall ? [33, 29] : [60, 36];
  return (
    <>
      <rect
        x={-w}
        y={-h}
        width={2 * w}
        height={2 * h}
        rx={4}
        strokeWidth={differs || isStale ? 4 : 2.5}
        style={{
          fill: isPhoto ? SURFACE : SCENERY.wood,
          stroke: color(differs ? "bad" : isStale ? "warning" : hue),
        }}
      />
      <rect
        x={4 - w}
        y={20 - h}
        width={2 * w - 8}
        height={2 * h - 24}
        style={{ fill: isPhoto ? tint(hue, 0.22) : SURFACE }}
      />
      <Text y={10 - h} text={heading} size={isSmall ? 13 : 14} />
      <Text
        y={8}
        text={text}
        size={Math.min(sizeFor(text, isSmall), isSmall ? 24 : 32)}
        hue={differs ? "bad" : hue}
        weight={800}
      />
    </>
  );
}

/** Draws a write as a sticky note, which is dashed until it commits and crossed out if it aborts. */
export function Sticky({ attempt: { write, outcome }, hue, isSmall }: NoteProps) {
  if (!write) return null;
  const text = wordsFor(write);
  const [w, h] = isSmall ? [31, 24] : [42, 36];
  const status = { running: "not final", committed: "saved", aborted: "aborted" }[outcome];
  const fill = { running: SCENERY.sun, committed: tint(hue, 0.2), aborted: tint("gray", 0.2) }[
    outcome
  ];
  return (
    <>
      <path
        d={`M${-w} ${-h} H${w} V${h - 8} l-8 8 H${-w} Z`}
        strokeWidth={2.5}
        strokeDasharray={outcome === "running" ? "6 5" : undefined}
        style={{ fill, stroke: color(outcome === "aborted" ? "gray" : hue) }}
      />
      <Text y={11 - h} text={status} size={isSmall ? 13 : 14} />
      <Text
        y={9}
        text={text}
        size={Math.min(sizeFor(text, isSmall), isSmall ? 22 : 32)}
        weight={800}
        isStruck={outcome === "aborted"}
      />
    </>
  );
}
