/** Every way to interleave the doctors' three steps, each as a small schedule with its outcome. */
import { useState } from "react";
import type { Nights } from "../../../protocols/isolation/charts.ts";
import { Pressable } from "../kit/Button.tsx";
import {
  At,
  Chip,
  color,
  EDGE,
  Explained,
  Head,
  Mark,
  SCENERY,
  Scenery,
  shade,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { HUES } from "./parts/Schedule.tsx";

const COLUMNS = 4;
/** In a serial schedule, this step is the second doctor's write. */
const SECOND_WRITE = 4;
const DOCTORS = ["Ann", "Bob"];

function summaryOf({ schedules }: Nights): string {
  const wrong = schedules.filter(({ isWrong }) => isWrong).length;
  const tested = schedules.filter(({ isWrong }) => isWrong !== null).length;
  return wrong === 0 ? `${schedules.length} schedules` : `No doctor in ${wrong} of ${tested}`;
}

interface EnlargementProps {
  readonly schedule: Nights["schedules"][number];
  readonly width: number;
  readonly size: number;
}

/** Draws one schedule, enlarged and with its steps named. */
function Enlargement({ schedule: { steps, isWrong }, width, size }: EnlargementProps) {
  const pitch = (width - 4.6 * size) / 6;
  const xOf = (k: number) => 3.4 * size + pitch * (k + 0.5);
  const write = width < 500 ? "off" : "sign off";
  return (
    <>
      <rect
        x={7}
        width={width - 14}
        height={4.6 * size}
        rx={8}
        strokeWidth={3}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      {DOCTORS.map((id, side) => {
        const own = [...steps.keys()].filter((k) => steps[k] === (side === 0));
        return (
          <At key={id} y={size * (1.3 + 2 * side)}>
            <Head id={id} x={2.2 * size} mood="neutral" size={1.8 * size} />
            <path
              d={`M${xOf(own[0]!)} 0 H${xOf(own[2]!)}`}
              strokeWidth={size}
              style={{ stroke: tint(HUES[side]!, 0.35) }}
            />
            {["read", write, "commit"].map((text, i) => {
              const stays = isWrong === false && own[i] === SECOND_WRITE;
              return (
                <Chip
                  key={text}
                  x={xOf(own[i]!)}
                  text={stays ? "stay" : text}
                  hue={HUES[side]}
                  look={stays ? "soft" : "solid"}
                  size={size}
                />
              );
            })}
          </At>
        );
      })}
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Nights>) {
  const { schedules } = facts;
  const lastTime = schedules.findIndex(({ steps }) =>
    steps.every((isAnn, k) => isAnn === (k % 2 === 0)),
  );
  const [picked, setPicked] = useState<number | null>(null);
  const enlarged = picked ?? lastTime;
  const schedule = schedules[enlarged];
  const [top, size] = width < 500 ? [96, 13] : [130, 18];
  const [w, h] = [
    (width - 8) / COLUMNS,
    (height - top - 4) / Math.ceil(schedules.length / COLUMNS),
  ];
  const bead = (w - 14) / 8;
  const hasWrong = schedules.some(({ isWrong }) => isWrong);
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.wall} />
      <Text
        x={12}
        y={1.15 * size}
        anchor="start"
        text={enlarged === lastTime ? "Last time, up close" : `Schedule ${enlarged + 1}, up close`}
        size={size}
      />
      <At y={2.3 * size}>
        {schedule && <Enlargement schedule={schedule} width={width} size={size} />}
      </At>
      <Chip
        x={width - 8}
        y={1.15 * size}
        anchor="end"
        text={summaryOf(facts)}
        hue={hasWrong ? "bad" : "gray"}
        look={hasWrong ? "solid" : "soft"}
        size={size}
      />
      {schedules.map(({ steps, isWrong }, i) => {
        const hue = isWrong ? "bad" : "good";
        const isEnlarged = i === enlarged;
        // The steps are centered until the verdict needs room.
        const indent = isWrong === null ? 1.45 : 0.7;
        const points = steps.map(
          (isAnn, k) => [8 + (k + indent) * bead, h * (isAnn ? 0.33 : 0.67)] as const,
        );
        const spans = [true, false].map(
          (isAnn) => [points[steps.indexOf(isAnn)]!, points[steps.lastIndexOf(isAnn)]!] as const,
        );
        const from = Math.max(...spans.map(([first]) => first[0]));
        const to = Math.min(...spans.map(([, last]) => last[0]));
        return (
          <At
            key={i}
            opacity={isWrong === null && !isEnlarged ? 0.6 : 1}
            x={4 + (i % COLUMNS) * w}
            y={top + Math.floor(i / COLUMNS) * h}
          >
            <Pressable label={`Enlarge schedule ${i + 1}`} onPress={() => setPicked(i)}>
              <rect
                x={3}
                y={3}
                width={w - 6}
                height={h - 6}
                rx={6}
                strokeWidth={isEnlarged ? 4 : isWrong === false ? 2 : 0.6}
                style={
                  isWrong === null
                    ? { fill: SCENERY.paper, stroke: EDGE }
                    : {
                        fill: tint(hue, isWrong ? 0.06 : 0.25),
                        stroke: isEnlarged ? EDGE : color(hue),
                      }
                }
              />
              {isWrong && to > from && (
                <Explained as="Overlap: both transactions are running">
                  <rect
                    x={from - bead / 2}
                    y={7}
                    width={to - from + bead}
                    height={h - 14}
                    rx={4}
                    style={{ fill: tint("bad", 0.3) }}
                  />
                </Explained>
              )}
              {spans.map(([first, last], side) => (
                <path
                  key={side}
                  d={`M${first.join(" ")} H${last[0]}`}
                  strokeWidth={0.96 * bead}
                  strokeLinecap="round"
                  style={{ stroke: tint(HUES[side]!, 0.35) }}
                />
              ))}
              {points.map(([x, y], k) =>
                isWrong === false && k === SECOND_WRITE ? (
                  <Explained key={k} as="No write: this doctor sees that the other left, and stays">
                    <circle
                      cx={x}
                      cy={y}
                      r={0.4 * bead}
                      strokeWidth={1.5}
                      strokeDasharray="2 3"
                      style={{ fill: SURFACE, stroke: EDGE }}
                    />
                  </Explained>
                ) : (
                  <circle
                    key={k}
                    cx={x}
                    cy={y}
                    r={0.27 * bead}
                    style={{ fill: shade(HUES[steps[k] ? 0 : 1]!) }}
                  />
                ),
              )}
              {isWrong !== null && (
                <Mark
                  kind={isWrong ? "cross" : "check"}
                  x={w - 6 - bead}
                  y={h / 2}
                  size={1.35 * bead}
                />
              )}
            </Pressable>
          </At>
        );
      })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => `${summaryOf(facts)}.`,
  Picture,
} satisfies Drawing<Nights>;
