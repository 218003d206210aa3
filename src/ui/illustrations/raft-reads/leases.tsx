/** Draws the lease and the promises as bars in real time, with the clients' requests underneath. */
import type { Leases } from "../../../lessons/raft-reads/illustrations.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Crown,
  EDGE,
  FAINT,
  Machine,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Banner, describeTour } from "../raft-replication/parts/Skyline.tsx";
import { Requests } from "./parts/Requests.tsx";
import { isDeposed, isOldNews } from "./parts/stale.ts";

const WIDE = {
  banner: 88,
  left: 104,
  top: 132,
  pitch: 72,
  bar: 40,
  clients: 346,
  size: 16,
};
const NARROW = {
  banner: 66,
  left: 50,
  top: 104,
  pitch: 50,
  bar: 26,
  clients: 248,
  size: 13,
};
const SECOND = 1e6;

interface BarProps {
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly thickness: number;
  readonly size: number;
  readonly hue: Hue;
  readonly text: string;
  /** Where another bar starts to cover this one. */
  readonly covered?: number;
  readonly isGhost?: boolean;
}

/** Draws a bar with as much of its label as fits. */
function Bar({ from, to, y, thickness, size, hue, text, covered = to, isGhost }: BarProps) {
  const { measure, isForChild } = useEnvironment();
  const label = [text, text.split(" (")[0]!, text.split(":")[0]!]
    .slice(isForChild ? -1 : 0)
    .find((one) => measure(one, size) + 6 < covered - from);
  return (
    <>
      <rect
        x={from}
        y={y - thickness / 2}
        width={Math.max(0, to - from)}
        height={thickness}
        rx={6}
        strokeWidth={2}
        strokeDasharray={isGhost ? "6 5" : undefined}
        style={{ fill: isGhost ? SURFACE : tint(hue, 0.35), stroke: color(hue) }}
      />
      {label && (
        <Text
          x={(from + covered) / 2}
          y={y}
          text={label}
          size={size}
          hue={isGhost ? hue : undefined}
        />
      )}
    </>
  );
}

function Picture({ facts, width, height, time }: PictureProps<Leases>) {
  const { measure, isForChild } = useEnvironment();
  const { chart, desks, requests, cutAt, renewedAt } = facts;
  const isWide = width > 500;
  const { banner, left, top, pitch, bar, clients, size } = isWide ? WIDE : NARROW;
  const lease = chart.lines[0]?.spans.find(({ tone }) => tone === "leader");
  // Replies that take over a second get their own arrows, and the lease that they would wrongly start.
  const late =
    lease && renewedAt - lease.from > SECOND
      ? { sent: lease.from, ends: renewedAt + lease.to! - lease.from }
      : null;
  const [start, end] = [chart.from - 0.1 * SECOND, Math.max(chart.to, late?.ends ?? 0)];
  const [right, axis] = [width - 14, height - (isWide ? 34 : 26)];
  const xOf = (at: number) =>
    left + (right - left) * Math.max(0, Math.min(1, (at - start) / (end - start)));
  const yOf = (i: number) => top + (i + 0.4) * pitch;
  const first = Math.ceil(start / SECOND);
  const ticks = Array.from({ length: Math.floor(end / SECOND) - first + 1 }, (_, i) => first + i);
  const flag = (banner + top) / 2;
  const speakers = facts.clients.map((client) =>
    isOldNews(client, facts) ? { ...client, says: null } : client,
  );
  const look = { thickness: bar, size };
  const handover = chart.lines[0]?.spans.find(({ tone }) => tone === "plain" || tone === "traitor");
  const isOverlap = handover?.tone === "traitor";
  // The outage grows with the time, until a new leader's election fixes its length.
  const isGrowing = lease && cutAt !== null && time > lease.to! && facts.leaders.length === 1;
  const band = handover ?? (isGrowing ? { from: lease.to!, to: time } : null);
  const [bandLeft, bandRight] = band ? [xOf(band.from), xOf(band.to ?? end)] : [0, 0];
  const bandLabel = (
    isOverlap
      ? ["two leases!", "two\nleases!"]
      : isWide
        ? ["no server can answer", "no server\ncan answer"]
        : ["no server\ncan answer", "no one\nanswers"]
  )
    .map((text) =>
      isForChild
        ? text.replace("server", "one").replace("two", "both").replace("leases", "answer")
        : text,
    )
    .find((text) =>
      text.split("\n").every((line) => measure(line, size) + 2 < bandRight - bandLeft),
    );
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.wall} />
      <Banner
        tour={{ ...facts, clients: speakers }}
        width={width}
        height={banner}
        isHidden={false}
      />
      <Scenery
        y={clients}
        width={width}
        height={axis - clients}
        opacity={0.6}
        fill={SCENERY.stone}
      />
      {ticks.map((second) => (
        <At key={second} x={xOf(second * SECOND)}>
          <path d={`M0 ${top} V${axis}`} style={{ stroke: FAINT }} />
          {!isForChild && <Text y={axis + 13} text={`${second} s`} hue="gray" size={13} />}
        </At>
      ))}
      <Text
        x={8}
        y={axis + 13}
        anchor="start"
        text={isForChild ? "time" : isWide ? "real time" : ""}
        hue="gray"
        size={13}
      />
      {band && (
        <rect
          x={bandLeft}
          y={top}
          width={bandRight - bandLeft}
          height={axis - top}
          style={{
            fill: tint(isOverlap ? "bad" : "gray", 0.3),
            stroke: color(isOverlap ? "bad" : "gray"),
          }}
        />
      )}
      {cutAt !== null && cutAt > start && (
        <At x={xOf(cutAt)} y={flag}>
          <path
            d={`M0 0 V${axis - flag}`}
            strokeWidth={3}
            strokeDasharray="7 5"
            style={{ stroke: color("bad") }}
          />
          <Chip
            x={isWide ? 12 : -36}
            anchor={isWide ? "end" : "start"}
            text="n1 cut off"
            hue="bad"
            size={13}
          />
        </At>
      )}
      <At x={xOf(time)} y={flag}>
        {/* The line stops short of the band's label. */}
        <path
          d={`M0 12 V${(isOverlap ? yOf(1) : clients) - flag}`}
          strokeWidth={3}
          style={{ stroke: EDGE }}
        />
        {(cutAt === null || xOf(time) - xOf(cutAt) > (isWide ? 34 : 66)) && (
          <Chip text="now" hue="ink" look="solid" size={13} />
        )}
      </At>
      {desks.map((desk, i) => {
        const { id, role, city } = desk;
        const isGray = role === "leader" && isDeposed(desk, facts);
        // Promises to the next leader would only distract from the handover.
        const spans = chart.lines[i]!.spans.filter(
          ({ state, tone, from }) =>
            state !== "open" &&
            (tone === "leader" ||
              (tone === "follower" &&
                from < (lease?.to ?? end) &&
                (!isOverlap || from < handover.from))),
        );
        return (
          <g key={id}>
            {isWide ? (
              <Machine
                id={id}
                x={58}
                y={yOf(i)}
                width={76}
                height={50}
                isLeader={role === "leader"}
                isDeposed={isGray}
              >
                <Text text={city ?? ""} size={16} />
              </Machine>
            ) : (
              <At x={25} y={yOf(i)}>
                <Chip text={id} width={28} hue={role === "leader" ? "orange" : "blue"} size={13} />
                {role === "leader" && <Crown y={-18} size={20} isGray={isGray} />}
              </At>
            )}
            {spans.map((span, j) => (
              <Bar
                key={j}
                {...look}
                from={xOf(span.from)}
                to={xOf(span.to ?? end)}
                covered={i === 0 && isOverlap ? bandLeft : xOf(span.to ?? end)}
                y={yOf(i)}
                hue={span.tone === "leader" ? "orange" : "blue"}
                text={span.text ?? ""}
              />
            ))}
          </g>
        );
      })}
      {isOverlap && (
        <Bar {...look} from={bandLeft} to={bandRight} y={yOf(0)} hue="bad" text="too long" />
      )}
      {bandLabel && (
        <Text
          x={(bandLeft + bandRight) / 2}
          y={yOf(isOverlap ? 2 : 0)}
          text={bandLabel}
          size={size}
          hue={isOverlap ? "bad" : undefined}
        />
      )}
      {late && (
        <>
          <Arrow
            from={[xOf(late.sent), yOf(0) + bar / 2]}
            to={[xOf(late.sent) + 5, yOf(1) - bar / 2]}
            hue="ink"
          />
          <Arrow
            from={[xOf(late.sent) + 14, yOf(1) - bar / 2 - 3]}
            to={[xOf(renewedAt), yOf(0) + bar / 2]}
            hue="good"
            label="slow reply"
          />
          <path
            d={`M${xOf(late.sent)} ${flag} V${yOf(0) + bar / 2}`}
            strokeWidth={2.5}
            style={{ stroke: EDGE }}
          />
          <Chip x={xOf(late.sent) - 8} y={flag} anchor="start" text="heartbeat sent" size={13} />
          <Bar
            {...look}
            from={xOf(renewedAt)}
            to={xOf(late.ends)}
            y={yOf(0)}
            hue="bad"
            text="unsafe: no promises"
            isGhost
          />
        </>
      )}
      <At y={clients}>
        <Requests
          requests={requests.filter(({ at }) => at > (cutAt ?? start))}
          xOf={xOf}
          isWide={isWide}
        />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.chart.lines
      .map(
        ({ label, spans }) =>
          `${label}: ${spans.map(({ text }) => text).join(", ") || "no promise"}.`,
      )
      .concat(describeTour(facts))
      .join(" "),
  Picture,
} satisfies Drawing<Leases>;
