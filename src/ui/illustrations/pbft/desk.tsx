/** The next primary's desk, with a place for each view-change message and the certificate that it holds. */
import type { Desk } from "../../../protocols/pbft/desk.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  Crown,
  EDGE,
  Envelope,
  Head,
  hueOf,
  Mark,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Building, Ticket } from "./parts/Building.tsx";
import { kindOf } from "./parts/letters.ts";
import { OpenLetter } from "./parts/OpenLetter.tsx";

function verdictOf({ changes, needs, outcome, audit }: Desk): string {
  if (!outcome) return `${changes.length} of ${needs} so far`;
  if (audit) return `new-view:\n#1 ${outcome.kept ?? "is free"}`;
  return outcome.kept === null ? "No proof, so\n#1 is free" : `#1 must stay\n${outcome.kept}`;
}

function Picture({ facts, width, height, messages }: PictureProps<Desk>) {
  const { id, needs, changes, outcome, audit } = facts;
  const { isForChild } = useEnvironment();
  const isWide = width > 500;
  const [scale, size, font] = isWide ? [1.6, 130, 24] : [1, 84, 16];
  const [row, floor] = [0.29 * height, 0.55 * height];
  const kept = outcome?.kept ?? null;
  const bankY = 0.77 * height;
  const [primaryX, verdictX] = audit ? [0.14 * width, 0.5 * width] : [0.3 * width, 0.76 * width];
  const readerX = 0.86 * width;
  const proven = changes.find(({ certificate }) => certificate)?.certificate?.request;
  const verdictWidth = (audit ? 0.27 : 0.33) * width;
  const verdictY = bankY + 0.28 * size;
  const incoming = messages.filter(
    (one) => !outcome && one.fate === "flying" && one.to === id && kindOf(one) === "view-change",
  );
  // The places are in the senders' order, so that an envelope opens where it lands.
  const senders = [
    ...new Set([...(outcome ? [] : [id]), ...[...changes, ...incoming].map(({ from }) => from)]),
  ].toSorted();
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <rect
        x={8}
        y={10}
        width={width - 16}
        height={floor - 10}
        rx={10}
        strokeWidth={1.6}
        style={{ fill: SCENERY.wood, stroke: EDGE }}
      />
      {Array.from({ length: needs }, (_, i) => {
        const change = changes.find(({ from }) => from === senders[i]);
        const letter = incoming.find(({ from }) => from === senders[i]);
        const x = 10 + ((width - 20) * (i + 0.5)) / needs;
        return (
          <g key={i}>
            <At x={x} y={row} scale={scale}>
              {change ? (
                <OpenLetter label={`${isForChild ? "" : "view-change\n"}from ${change.from}`}>
                  {change.certificate ? (
                    <>
                      <Ticket width={96} height={46} />
                      <Text y={-9} text={`#1 ${change.certificate.request}`} size={16} />
                      {!isForChild && (
                        <Text y={11} text={`from view ${change.certificate.view}`} size={13} />
                      )}
                    </>
                  ) : (
                    <Text y={4} text="empty" />
                  )}
                </OpenLetter>
              ) : (
                <rect
                  x={-54}
                  y={-8}
                  width={108}
                  height={66}
                  rx={4}
                  strokeDasharray="5 5"
                  style={{ fill: "none", stroke: color("ink") }}
                />
              )}
              {letter && !change && (
                <At y={69 * letter.progress - 44}>
                  <Envelope hue="gray" size={76} />
                  <Chip y={14} text={letter.from} size={13} />
                </At>
              )}
            </At>
            {change && !audit && (
              <Arrow
                from={[x, row + 60 * scale]}
                to={[primaryX + 0.42 * size * (i - 1), bankY - (i === 1 ? 0.64 : 0.3) * size]}
                hue={change.certificate ? hueOf(change.certificate.request) : "gray"}
                width={change.certificate ? 4 : 2}
              />
            )}
          </g>
        );
      })}
      <At x={primaryX} y={bankY}>
        <Building width={size} height={0.55 * size} roof={0.36 * size} hasHorns={!!audit?.isLiar} />
        {isForChild ? (
          <Head id={id} y={0.28 * size} size={0.45 * size} />
        ) : (
          <Text y={0.28 * size} text={id} size={1.4 * font} />
        )}
        {outcome && <Crown y={-0.44 * size} size={0.36 * size} />}
      </At>
      {audit && (
        <At x={readerX} y={bankY}>
          <Building width={size} height={0.55 * size} roof={0.36 * size} hasHorns={false} />
          <Text y={0.28 * size} text={audit.by} size={1.4 * font} />
        </At>
      )}
      {outcome && (
        <Arrow
          from={[primaryX + 0.02 * width + size / 2, verdictY]}
          to={[audit ? readerX - size / 2 - 4 : 0.57 * width, verdictY]}
          hue="ink"
          width={4}
        />
      )}
      <Chip
        x={verdictX}
        y={verdictY}
        width={verdictWidth}
        text={verdictOf(facts)}
        hue={kept === null ? "warning" : hueOf(kept)}
        look={outcome ? "solid" : "open"}
        size={font}
      />
      {audit?.isRefused && proven && (
        <Bubble
          x={readerX}
          y={bankY - 0.38 * size}
          text={`No, ${proven}!`}
          hue={hueOf(proven)}
          size={0.85 * font}
        />
      )}
      {audit?.isRefused && (
        <Mark
          kind="cross"
          x={verdictX + verdictWidth / 2}
          y={verdictY - 1.4 * font}
          size={1.5 * font}
        />
      )}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `${facts.id} has ${facts.changes.length} view-change messages, and ${facts.changes.filter(({ certificate }) => certificate).length} hold a certificate. ${verdictOf(facts).replace("\n", " ")}.${facts.audit?.isRefused ? ` ${facts.audit.by} rejects it.` : ""}`,
  Picture,
} satisfies Drawing<Desk>;
