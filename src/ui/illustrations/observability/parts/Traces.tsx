/** The evidence from traces, drawn as waterfalls. */
import type { Track, Timeline } from "../../../../protocols/observability/evidence.ts";
import {
  At,
  color,
  Emblem,
  Explained,
  FAINT,
  Mark,
  shade,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { formatDuration } from "./duration.ts";
import { OUTCOMES } from "./OutcomeMark.tsx";
import { Paper, type SheetProps } from "./Paper.tsx";
import { spanHueOf } from "./workers.ts";

const parentOf = ({ parentId }: Track) => (parentId ? `parent ${parentId}` : "no parent");

interface WaterfallProps extends Omit<SheetProps<"timelines">, "evidence"> {
  readonly timeline: Timeline;
  /** The trace to compare with. A span that took much longer than it did there is a suspect. */
  readonly baseline: Timeline | undefined;
  /** The milliseconds that the full width stands for. */
  readonly length: number;
  readonly showsSelfTime: boolean;
  /** A service that was rolled back by mistake. Its span shows how long it only waited. */
  readonly innocent: string | null;
  /** Whether a service without a span keeps its row. */
  readonly showsGaps: boolean;
  /** Whether this trace introduces the IDs, so that even a child sees its tag. */
  readonly explainsIds: boolean;
}

/** Returns up to five round times, in milliseconds, from 0 to `length`. */
function ticksOf(length: number): number[] {
  const gap = [50, 200, 500, 1_000, 2_000].find((ms) => length < 5 * ms) ?? length;
  return Array.from({ length: Math.floor(length / gap) + 1 }, (_, i) => i * gap);
}

/** Outlines the stretch of a caller's span that a lost child span could have covered. */
function LostSpan({
  area,
}: {
  readonly area: Record<"x" | "y" | "width" | "height", number> | undefined;
}) {
  if (!area) return null;
  return (
    <>
      <rect
        {...area}
        strokeWidth={1.5}
        strokeDasharray="5 4"
        style={{ fill: tint("bad", 0.1), stroke: color("bad") }}
      />
      <Text x={area.x + area.width / 2} text="Lost: how long?" size={13} hue="bad" />
    </>
  );
}

function Waterfall({
  timeline: { kind, id, tracks, isReplacement },
  baseline,
  services,
  length,
  showsSelfTime,
  innocent,
  showsGaps,
  explainsIds,
  width,
  height,
}: WaterfallProps) {
  const { isForChild } = useEnvironment();
  const isWide = width > 450;
  const [left, right, size] = isWide
    ? [140, isForChild ? 100 : 90, 15]
    : [88, isForChild || tracks.some(({ spans }) => spans.length > 1) ? 86 : 68, 13];
  const top = height > 130 ? 32 : 22;
  const hasAxis = isWide && height > 170 && !isForChild;
  const bottom = height - (hasAxis ? 22 : 4);
  const step = (bottom - top) / services.length;
  const scale = (width - left - right) / length;
  const most = Math.max(...tracks.map(({ selfMs }) => selfMs));
  const depthOf = (service: string): number => {
    const caller = services.find(({ calls }) => calls.includes(service));
    return caller ? 1 + depthOf(caller.id) : 0;
  };
  const thickness = Math.min(36, 0.72 * step);
  const bar = ([from, to]: Track["spans"][number]) => ({
    x: left + from * scale,
    y: -thickness / 2,
    width: Math.max(2, (to - from) * scale),
    height: thickness,
    rx: 3,
  });
  const hasFailed = tracks.some(({ failed }) => failed);
  const outcome = kind === "good" ? kind : hasFailed ? "failed" : "slow";
  const splits = showsSelfTime && (!hasFailed || tracks.length === services.length);
  const hasSpan = (service: string) => tracks.some((one) => one.service === service);
  // A missing parent keeps its row, or its child would seem to belong to the span above.
  const rows = services
    .filter((one) => splits || showsGaps || hasSpan(one.id) || one.calls.some(hasSpan))
    .map((one) => one.id);
  const showsSpanIds = explainsIds && !isForChild && step > 36;
  const callerOf = (service: string) =>
    services.find(({ calls }) => calls.includes(service))?.id ?? service;
  // A caller that succeeded must have made its calls, so a missing child's span was lost.
  const lostIn = (service: string) =>
    tracks.find((one) => showsGaps && one.service === callerOf(service) && !one.failed)?.spans[0];
  const yOf = (service: string) => top + step * (rows.indexOf(service) + 0.5);
  return (
    <>
      <Paper width={width} height={height} />
      <Text
        x={8}
        y={top / 2 + 2}
        anchor="start"
        text={`${isReplacement ? "A second" : "A"} ${outcome} order${isForChild && !explainsIds ? "" : `: trace ${id}`}`}
        size={size}
      />
      {hasAxis &&
        ticksOf(length).map((ms) => (
          <At key={ms} x={left + ms * scale}>
            <path d={`M0 ${top} V${bottom - 2}`} style={{ stroke: FAINT }} />
            <Text y={bottom + 11} text={`${ms} ms`} size={13} hue="gray" weight={500} />
          </At>
        ))}
      {splits && (
        <Text x={width - 6} y={top / 2 + 2} anchor="end" text="self time" size={13} hue="gray" />
      )}
      {rows.map(
        (service) =>
          !hasSpan(service) && (
            <At key={service} y={yOf(service)}>
              <Text
                x={isWide ? 33 + 12 * depthOf(service) : 8 + 6 * depthOf(service)}
                anchor="start"
                text={service}
                size={size}
                hue="gray"
              />
              <Text
                x={width - 6}
                anchor="end"
                text={showsGaps ? "no span" : "missing"}
                size={size}
                hue="gray"
              />
              <LostSpan area={lostIn(service) && bar(lostIn(service)!)} />
            </At>
          ),
      )}
      {/* A band hangs each span from the part of its caller's span that waited for it. */}
      {tracks.flatMap(({ service, spans }) => {
        const caller = tracks.find((one) => one.service === callerOf(service));
        return !caller || caller.service === service
          ? []
          : spans
              .filter(([from]) => caller.spans.some(([, to]) => from < to))
              .map((span, n) => (
                <rect
                  key={`${service} ${n}`}
                  {...bar(span)}
                  y={yOf(caller.service)}
                  height={yOf(service) - yOf(caller.service)}
                  strokeDasharray="3 3"
                  style={{ fill: tint("blue", 0.12), stroke: color("blue") }}
                />
              ));
      })}
      {tracks.map((track) => {
        const { service, spanId, spans, waits, ms, selfMs, failed } = track;
        const usual = baseline?.tracks.find((one) => one.service === service)?.ms ?? ms;
        const isSuspect = ms > 2 * usual;
        const isSlow = splits ? selfMs === most : isSuspect;
        const showsFailure = failed && !splits;
        const hue = showsFailure ? OUTCOMES.failed.hue : isSlow ? OUTCOMES.slow.hue : "blue";
        const fill = showsSpanIds ? shade(spanHueOf(service)) : isSuspect ? shade(hue) : color(hue);
        const indent = 8 + depthOf(service) * (isWide ? 12 : 6);
        const name = { x: indent + (isWide ? 25 : 0), anchor: "start" } as const;
        const first = bar(spans[0]!);
        const total = spans.length > 1 && !isForChild ? " total" : "";
        return (
          <At key={service} y={yOf(service)}>
            {isWide && (
              <Emblem
                name={services.find((one) => one.id === service)!.emblem}
                x={indent + 10}
                size={Math.min(22, step - 2)}
              />
            )}
            <Text {...name} y={showsSpanIds ? -8 : 0} text={service} size={size} />
            {showsSpanIds && (
              <Text
                {...name}
                y={9}
                text={parentOf(track)}
                size={size}
                hue={spanHueOf(callerOf(service))}
              />
            )}
            {spans.map((span, n) => (
              <Explained
                key={n}
                as={
                  splits
                    ? isSlow && "Most self time: the most time outside of child spans"
                    : failed
                      ? "Failed span: this service returned an error"
                      : !isSlow && "Span: one service’s part of an order, drawn below its caller"
                }
                forChild={hue === "blue" && "Bar: how long one cook took"}
              >
                <rect {...bar(span)} style={{ fill }} />
              </Explained>
            ))}
            {showsSpanIds && (
              <Text
                x={first.x + first.width / 2}
                text={first.width > 54 ? `span ${spanId}` : spanId}
                fill={SURFACE}
                size={size}
              />
            )}
            {isSuspect && first.width > 70 && (
              <Text x={first.x + 8} anchor="start" text="suspect" fill={SURFACE} size={size} />
            )}
            {(splits || (service === innocent && !hasFailed)) &&
              waits.map((wait, n) => (
                <g key={n}>
                  <Explained
                    as="Waiting: time spent in a service that this one called"
                    forChild="Gray: waiting for another cook"
                  >
                    <rect
                      {...bar(wait)}
                      style={{ fill: tint("gray", 0.22), stroke: color("gray") }}
                    />
                  </Explained>
                  {bar(wait).width > 70 && (
                    <Text
                      x={bar(wait).x + bar(wait).width / 2}
                      text="waiting"
                      size={13}
                      hue="gray"
                    />
                  )}
                </g>
              ))}
            {failed && splits && (
              <Explained as="Red X: this service returned an error">
                <Mark kind="cross" x={left + spans.at(-1)![1] * scale - 6} size={16} />
              </Explained>
            )}
            <Text
              x={width - 6}
              anchor="end"
              text={
                showsFailure
                  ? isForChild
                    ? "gave up"
                    : "failed"
                  : formatDuration(splits ? selfMs : ms, isForChild) + total
              }
              size={size}
              hue={hue === "blue" ? undefined : hue}
            />
          </At>
        );
      })}
    </>
  );
}

/** Draws a poster in place of a trace that the collector doesn't have. */
function Wanted({
  kind,
  width,
  height,
}: Pick<Timeline, "kind"> & Pick<WaterfallProps, "width" | "height">) {
  return (
    <>
      <Paper width={width} height={height} />
      <At x={width / 2}>
        <Text y={0.2 * height} text="WANTED" size={Math.max(13, 0.15 * height)} weight={800} />
        <Emblem name={kind === "bad" ? "snail" : "package"} y={0.52 * height} size={0.4 * height} />
        <Text y={0.85 * height} text={`the trace of a ${kind} order`} size={16} />
      </At>
    </>
  );
}

/** Draws traces on one time scale. The self times appear once the slow service has been found. */
export function Timelines({
  evidence,
  isSolved,
  ...sheet
}: SheetProps<"timelines"> &
  Pick<WaterfallProps, "innocent" | "showsGaps"> & { readonly isSolved: boolean }) {
  const { isLab } = useEnvironment();
  const { timelines } = evidence;
  const length = Math.max(
    100,
    ...timelines.flatMap(({ tracks }) => tracks.flatMap(({ spans }) => spans.flat())),
  );
  const step = (sheet.height + 10) / timelines.length;
  return timelines.map((timeline, i) => (
    <At key={timeline.kind} y={i * step}>
      {timeline.id === null ? (
        <Wanted kind={timeline.kind} width={sheet.width} height={step - 10} />
      ) : (
        <Waterfall
          {...sheet}
          height={step - 10}
          timeline={timeline}
          baseline={timelines[i - 1]}
          length={length}
          showsSelfTime={evidence.showsSelfTime || (isSolved && !isLab)}
          explainsIds={!isLab && timelines.every(({ kind }) => kind === "good")}
        />
      )}
    </At>
  ));
}
