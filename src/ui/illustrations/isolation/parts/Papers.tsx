/** Where the data is written: the database's whiteboard, and each doctor's notes. */
import type { Values } from "../../../../protocols/isolation/store.ts";
import type { Attempt, Ward } from "../../../../protocols/isolation/ward.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  Explained,
  Mark,
  SCENERY,
  Scenery,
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

/** Says why the database aborted a transaction, if it just did. */
export function reasonOf({ doctors, steps, rows }: Ward): string | null {
  const { id, conflict, reads } = doctors.find((one) => one.id === steps.at(-1)?.by) ?? {};
  if (!conflict) return null;
  const count = reads?.[0]?.["patients"];
  if (conflict === "read" && count !== undefined)
    return `${id} read ${count},\nbut now it’s ${rows["patients"]}`;
  if (conflict === "read" && reads?.[0]?.["Lee"] && !rows["Lee"])
    return `${id} read Lee,\nbut Lee left`;
  return {
    read: `Changed since\n${id} read it`,
    wrote: "Both wrote\nthis row",
    cycle: "Each read the\nother’s row",
  }[conflict];
}

/** Draws the database as a whiteboard or, for a child, a fridge. It hangs from its origin. */
export function Whiteboard({
  facts,
  outcome,
  width,
  height,
}: {
  readonly facts: Ward;
  /** Whether its rows are wrong, or have ended up right. */
  readonly outcome: "bad" | "good" | undefined;
  readonly width: number;
  readonly height: number;
}) {
  const { isForChild, you, nodeOf } = useEnvironment();
  const isDown = nodeOf("db")?.status === "crashed";
  const { table, oldCount } = facts;
  const size = width < 130 ? 13 : 17;
  const isMiscounted = table === "count" && outcome === "bad";
  const hasOld = table === "count" && oldCount !== null;
  const reason = height > 150 ? reasonOf(facts) : null;
  // Two rows and a reason leave no room for the table's heading.
  const isFull = reason !== null && table === "on call";
  const middle =
    (height + 3 * size) / 2 -
    (isFull ? 2.3 * size : reason ? 1.4 * size : hasOld || isMiscounted ? 1.1 * size : 2);
  const isHaunted = table === "ICU" && facts.steps.some(({ anomaly }) => anomaly === "phantom");
  const box = { x: -width / 2, y: 0, width, height };
  return (
    <Clickable subject={{ type: "node", id: "db" }} {...box}>
      <rect
        {...box}
        rx={isForChild ? 16 : 6}
        strokeWidth={2}
        style={{ fill: SCENERY.metal, stroke: EDGE }}
      />
      <Scenery
        x={6 - width / 2}
        y={1.7 * size}
        width={width - 12}
        height={height - 1.7 * size - 6}
        rx={3}
        fill={isDown ? SCENERY.stone : outcome ? tint(outcome, 0.22) : SURFACE}
      />
      {isForChild && (
        <path
          d={`M${width / 2 - 3} ${0.22 * height} v${0.3 * height}`}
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
          {!isFull && <Text y={2.6 * size} text={HEADINGS[table]} size={size} hue="gray" />}
          {table === "count" ? (
            <Text
              y={middle}
              text={wordsFor(rowsIn(facts))}
              size={0.32 * height}
              weight={800}
              hue={outcome}
            />
          ) : (
            Object.entries(rowsIn(facts)).map(([key, value], i, { length }) => {
              const isPhantom = isHaunted && key === "Lee";
              return (
                <At key={key} y={middle + (i - (length - 1) / 2) * 2 * size}>
                  <Chip
                    text={wordsFor({ [key]: value })}
                    size={1.1 * size}
                    width={width - 24}
                    hue={isPhantom ? "bad" : value === "on" ? "good" : "gray"}
                    look={isPhantom ? "solid" : "soft"}
                  />
                  {isPhantom && (
                    <Explained as="Phantom: a row that appeared between two identical queries">
                      <Emblem name="ghost" x={0.7 * width} y={-size / 2} size={0.56 * width} />
                    </Explained>
                  )}
                </At>
              );
            })
          )}
          {reason ? (
            <>
              <Chip y={height - 32} text={reason} size={15} hue="blue" look="solid" />
              <Emblem name="raised-hand" x={width / 2 - 2} y={24} size={42} />
            </>
          ) : isMiscounted ? (
            <Text
              y={height - size - 4}
              text={`${width < 100 ? "really" : "should be"} ${facts.admitted}`}
              size={size}
              hue="bad"
            />
          ) : (
            hasOld && (
              <Explained as="Old version: a count that was committed earlier">
                <Text
                  y={height - size - 2}
                  text={`old${width < 130 ? "" : " version"}: ${oldCount}`}
                  size={size}
                  hue="blue"
                />
              </Explained>
            )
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
  attempt: { reads, conflict },
  hue,
  isSmall,
  source,
}: NoteProps & Pick<Ward, "source">) {
  if (reads.length === 0) return null;
  const lines = reads.map(wordsFor);
  const isNumbered = lines.length > 1 && (!isSmall || lines.every((line) => line.length <= 4));
  const text = lines
    .map((line, i) => (isNumbered ? `${["1st", "2nd"][i]}: ${line}` : line))
    .join("\n");
  const differs = lines.length > 1 && lines[0] !== lines[1];
  const [isPhoto, isStale] = [source === "snapshot", conflict === "read"];
  const kind = (isSmall || differs) && source === "remembered" ? "read" : source;
  const heading = !isStale ? kind : isSmall ? "stale" : "stale read";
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
      {!isSmall &&
        (isPhoto ? (
          <Explained
            as="Snapshot: the data as it was when the transaction began"
            forChild="Photo: how the list looked at the start"
          >
            <Emblem name="camera" y={-h - 12} size={30} />
          </Explained>
        ) : (
          <path
            d={`M-18 ${1 - h} v-6 h10 a8 7 0 0 1 16 0 h10 v6 Z`}
            strokeWidth={1.6}
            style={{ fill: SCENERY.metal, stroke: EDGE }}
          />
        ))}
      <Text y={11 - h} text={heading} size={isSmall ? 13 : 14} />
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
      <Explained
        as={outcome === "running" && "Uncommitted write: it can still be discarded"}
        forChild={outcome === "running" && "Pencil: it can still be erased"}
      >
        <path
          d={`M${-w} ${-h} H${w} V${h - 8} l-8 8 H${-w} Z`}
          strokeWidth={2.5}
          strokeDasharray={outcome === "running" ? "6 5" : undefined}
          style={{ fill, stroke: color(outcome === "aborted" ? "gray" : hue) }}
        />
      </Explained>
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
