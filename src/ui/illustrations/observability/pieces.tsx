/** The collector sorts one order's spans by trace ID, and gets either one timeline or five scraps. */
import type { Pieces, Tag, Track } from "../../../protocols/observability/evidence.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Envelope,
  Head,
  hueOf,
  Person,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type Mood,
  type PictureProps,
} from "../kit/index.ts";
import { Hat } from "./parts/Hat.tsx";
import { Paper } from "./parts/Paper.tsx";
import { lookOf } from "./parts/workers.ts";

interface Area {
  readonly width: number;
  readonly height: number;
  readonly size: number;
}

/** Returns the outline of a scrap of paper that is centered on the origin and torn along both sides. */
function tornOutline(width: number, height: number): string {
  const side = (sign: number) =>
    Array.from(
      { length: 11 },
      (_, i) =>
        `${sign * (width / 2 + (i % 2 === 0 ? 0 : 3 * sign))} ${sign * height * (i / 10 - 0.5)}`,
    );
  return `M${[...side(1), ...side(-1)].join("L")}Z`;
}

/** Draws a trace that has only one span. */
function Scrap({ tag, track, width, height, size }: Area & { tag: Tag; track: Track }) {
  const { isForChild } = useEnvironment();
  const { service } = track;
  const hasRoom = width > 80;
  return (
    <>
      <path d={tornOutline(width, height)} style={{ fill: SCENERY.paper, stroke: EDGE }} />
      <Chip y={14 - height / 2} text={tag.id} hue={hueOf(tag.ink)} look="solid" size={size} />
      <Head
        id={service}
        look={lookOf(service)}
        mood="worried"
        y={hasRoom ? -3 : 3}
        size={Math.min(0.33 * height, 0.6 * width)}
      />
      <Text y={height / 2 - (hasRoom ? 1.9 : 0.75) * size} text={service} size={size} />
      {hasRoom && (
        <Text
          y={height / 2 - 0.7 * size}
          text={isForChild ? "alone" : "no parent"}
          hue="bad"
          size={13}
        />
      )}
    </>
  );
}

/** Draws a trace as a timeline, with a band from each span up to its parent. */
function Whole({
  tag,
  tracks,
  width,
  height,
  size,
}: Area & { tag: Tag; tracks: readonly Track[] }) {
  const row = (height - 6) / tracks.length;
  const [left, right] = [row + 5.6 * size, 5.2 * size];
  const scale =
    (width - left - right) / Math.max(1, ...tracks.flatMap(({ spans }) => spans.flat()));
  const hue = hueOf(tag.ink);
  const yOf = (i: number) => 3 + row * (i + 0.5);
  const bars = tracks.flatMap(({ spans, parentId }, i) =>
    spans.map(([from, to]) => ({
      key: `${i} ${from}`,
      x: left + from * scale,
      width: (to - from) * scale,
      y: yOf(i),
      parent: tracks.findIndex(({ spanId }) => spanId === parentId),
    })),
  );
  return (
    <>
      <Paper width={width} height={height} />
      <Chip x={width - right / 2} y={height / 2} text={tag.id} hue={hue} look="solid" size={size} />
      {tracks.map(({ service }, i) => (
        <At key={service} y={yOf(i)}>
          <Head
            id={service}
            look={lookOf(service)}
            mood="happy"
            x={4 + row / 2}
            size={0.75 * row}
          />
          {row > 17 && <Text x={row + 8} anchor="start" text={service} size={size} />}
        </At>
      ))}
      {bars
        .filter(({ parent }) => parent >= 0)
        .map(({ key, x, y, width, parent }) => (
          <rect
            key={key}
            x={x}
            y={yOf(parent)}
            width={width}
            height={Math.max(0, y - yOf(parent))}
            strokeDasharray="3 3"
            style={{ fill: tint(hue, 0.12), stroke: color(hue) }}
          />
        ))}
      {bars.map(({ key, x, y, width }) => (
        <rect
          key={key}
          x={x}
          y={y - 0.33 * row}
          width={width}
          height={0.66 * row}
          rx={3}
          style={{ fill: color(hue) }}
        />
      ))}
    </>
  );
}

/** Draws the five workers, and each one's report on its way up to the board. */
function Senders({
  facts,
  messages,
  width,
  height,
  size,
}: Area & Pick<PictureProps<Pieces>, "facts" | "messages">) {
  const face = 0.25 * height;
  const top = height - size - face;
  return facts.services.map(({ id }, i) => {
    const span = facts.evidence.incoming.find(({ service }) => service === id);
    const report = messages.find(
      ({ from, to, fate }) => from === id && to === "ops" && fate === "flying",
    );
    return (
      <At key={id} x={(width * (i + 0.5)) / facts.services.length}>
        <Head id={id} look={lookOf(id)} mood="happy" y={top + face / 2 - 2} size={face} />
        <Text y={height - size / 2} text={id} size={size} />
        {span && report && (
          <At y={10 + (1 - report.progress) * Math.max(0, top - 52)}>
            <Envelope y={22} size={28} hue={hueOf(span.ink)} />
            <Chip text={span.id} hue={hueOf(span.ink)} look="solid" size={13} />
          </At>
        )}
      </At>
    );
  });
}

/** Returns what the collector makes of the traces. */
function reactionTo(count: number, isForChild: boolean): { mood: Mood; says: string } {
  if (count === 0)
    return { mood: "neutral", says: isForChild ? "Notes, please!" : "Spans, please!" };
  if (count === 1) return { mood: "happy", says: "I see who waited for whom!" };
  return {
    mood: "worried",
    says: `Are these ${count} different ${isForChild ? "pizzas" : "orders"}?`,
  };
}

function Picture({ facts, messages, width, height }: PictureProps<Pieces>) {
  const { isForChild } = useEnvironment();
  const { traces } = facts.evidence;
  const { mood, says } = reactionTo(traces.length, isForChild);
  const isWide = width > 500;
  const [left, top] = isWide ? [150, 0] : [0, 30];
  const area = { width: width - left - 12, height: height - top - 12, size: isWide ? 15 : 13 };
  const step = area.width / Math.max(facts.services.length, traces.length);
  return (
    <>
      <rect width={width} height={height} rx={10} style={{ fill: SCENERY.night }} />
      <rect
        x={left + 1}
        y={top + 1}
        width={width - left - 2}
        height={height - top - 2}
        rx={8}
        strokeWidth={2}
        style={{ fill: SCENERY.wood, stroke: EDGE }}
      />
      <At x={isWide ? 75 : 30} y={isWide ? height - 46 : 22} scale={isWide ? 1 : 0.43}>
        <Person id="ops" look={7} shirt="indigo" mood={mood} size={84} />
        <At y={-20}>
          <Hat />
        </At>
      </At>
      <Bubble
        {...(isWide
          ? { x: 75, y: height - 100, max: 122, size: 15 }
          : ({ x: 48, y: 15, side: "right", size: 13 } as const))}
        text={says}
        hue={traces.length === 0 ? undefined : traces.length === 1 ? "good" : "bad"}
      />
      <At x={left + 6} y={top + 6}>
        {traces.length === 0 && <Senders {...area} facts={facts} messages={messages} />}
        {traces.map(({ tracks, ...tag }, i) =>
          traces.length === 1 ? (
            <Whole key={tag.id} {...area} tag={tag} tracks={tracks} />
          ) : (
            <At
              key={tag.id}
              x={step * (i + 0.5)}
              y={area.height / 2}
              rotate={isWide ? [-3, 2, -2, 3, -1][i % 5]! : 0}
            >
              <Scrap
                tag={tag}
                track={tracks[0]!}
                width={step - (isWide ? 16 : 4)}
                height={area.height - (isWide ? 14 : 0)}
                size={area.size}
              />
            </At>
          ),
        )}
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 180],
    [360, 170],
    [360, 125],
  ],
  describe: ({ facts }) =>
    `Spans per trace: ${facts.evidence.traces.map(({ tracks }) => tracks.length).join(", ") || "none"}.`,
  Picture,
} satisfies Drawing<Pieces>;
