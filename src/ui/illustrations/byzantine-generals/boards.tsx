/** The loyal lieutenants' boards, stacked so that their columns line up. A column stands out if the boards differ in it. */
import type { Siege } from "../../../protocols/byzantine-generals/siege.ts";
import {
  Arrow,
  At,
  Chip,
  Crown,
  EDGE,
  Panel,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Face, HUES, Officer, Token } from "./parts/Props.tsx";
import { planIn } from "./parts/trips.ts";
import { tallyOf } from "./parts/Votes.tsx";

/** `left` and `right` are the edges of the boards, and `top` is where the first one starts. */
const WIDE = { left: 170, right: 520, top: 104, face: 44, font: 16 };
const NARROW = { left: 56, right: 266, top: 76, face: 28, font: 13 };

function Picture({
  facts: { lieutenants, about, outcome },
  width,
  height,
  messages,
}: PictureProps<Siege>) {
  const isWide = width > 500;
  const { left, right, top, face, font } = isWide ? WIDE : NARROW;
  const rows = lieutenants.filter(({ votes }) => votes.length > 0);
  const columns = lieutenants.filter(({ id }) => id !== about).slice(0, rows[0]?.votes.length ?? 0);
  const [cell, pitch] = [
    (right - left) / Math.max(1, columns.length),
    (height - top - 14) / Math.max(4, rows.length),
  ];
  const xOf = (k: number) => left + cell * (k + 0.5);
  const rowOf = (id: string): number => rows.findIndex((row) => row.id === id);
  const reports = messages.filter(
    ({ fate, label }) => fate === "flying" && label.startsWith(about ? `${about} said` : "I heard"),
  );
  const differs = columns.map(
    (_, k) => new Set(rows.flatMap(({ votes }) => votes[k]?.plan ?? [])).size > 1,
  );
  const side = (right + width) / 2;
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.grass} />
      {rows.map(({ id }, i) => (
        <rect
          key={id}
          x={left}
          y={top + pitch * i + 4}
          width={right - left}
          height={pitch - 8}
          rx={9}
          strokeWidth={1.6}
          style={{ fill: SCENERY.paper, stroke: EDGE }}
        />
      ))}
      {columns.map(({ id, isTraitor }, k) => (
        <g key={id}>
          {differs[k] && (
            <Panel x={xOf(k) - cell / 2} y={12} width={cell} height={height - 24} hue="bad" />
          )}
          <Face id={id} hasHorns={isTraitor} x={xOf(k)} y={top - 26 - face / 2} size={face} />
          <Text x={xOf(k)} y={top - 10} text={id} size={font} />
        </g>
      ))}
      {about && (
        <At x={side} y={top / 2}>
          <Face id={about} hasHorns y={-4} size={face} />
          <Crown y={-0.62 * face - 4} size={0.5 * face} />
          <Text y={top / 2 - 10} text={`${about}’s vote`} size={font} />
        </At>
      )}
      {rows.map(({ id, votes, obeys }, i) => {
        const { plan, count } = tallyOf(votes);
        const isCounted = about ? votes.every((vote) => vote.plan) : obeys !== null;
        // If a column differs, its votes are larger than the rest.
        const shareOf = (k: number) => (differs[k] ? 0.76 : differs.includes(true) ? 0.42 : 0.6);
        const mood = outcome !== "split" ? "neutral" : obeys === "attack" ? "sad" : "worried";
        return (
          <At key={id} y={top + pitch * (i + 0.5)}>
            <Officer
              id={id}
              hasHorns={false}
              mood={about && isCounted ? "happy" : mood}
              x={left - 0.9 * face}
              size={Math.min(0.9 * pitch, 1.6 * face)}
            />
            {isWide && (
              <Text
                x={left - 76}
                anchor="end"
                text={`${id}’s\n${about ? "notes" : "board"}`}
                size={font}
              />
            )}
            {votes.map((vote, k) => (
              <Token
                key={vote.from}
                x={xOf(k)}
                plan={vote.plan}
                size={shareOf(k) * Math.min(cell, pitch)}
              />
            ))}
            {isCounted && isWide && (
              <Arrow from={[right + 6, 0]} to={[right + 34, 0]} hue={HUES[plan]} />
            )}
            {isCounted && (
              <Chip
                x={side}
                text={`${about ? `“${plan}”` : `${plan}s`}${isWide ? " " : "\n"}${count}`}
                hue={HUES[plan]}
                look={about ? "soft" : "solid"}
                size={font}
              />
            )}
          </At>
        );
      })}
      {reports.map((report) => {
        const k = columns.findIndex(({ id }) => id === report.from);
        const [from, to] = [rowOf(report.from), rowOf(report.to)];
        if (k < 0 || to < 0) return null;
        // A report leaves its sender's own board. A traitor has none, so that report starts under the column's heading.
        const start = Math.max(-0.25, from);
        const y = top + pitch * (0.5 + start + (to - start) * report.progress);
        return (
          <Token
            key={report.id}
            x={xOf(k)}
            y={y}
            plan={planIn(report)}
            size={0.42 * Math.min(cell, pitch)}
          />
        );
      })}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.lieutenants
      .filter(({ votes }) => votes.length > 0)
      .map(({ id, votes }) => `${id} has ${votes.map(({ plan }) => plan ?? "nothing").join(", ")}.`)
      .join(" ") || "The boards are empty.",
  Picture,
} satisfies Drawing<Siege>;
