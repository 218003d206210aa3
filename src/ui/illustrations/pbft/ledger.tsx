/** One bank's log, and the signed checkpoint that takes its place. */
import type { Ledger } from "../../../protocols/pbft/close-ups.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  EDGE,
  Envelope,
  hueOf,
  Person,
  SCENERY,
  Scenery,
  Speech,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Ticket } from "./parts/Building.tsx";
import { City } from "./parts/City.tsx";
import { Seal } from "./parts/Seal.tsx";
import { SmallBank } from "./parts/SmallBank.tsx";

function Picture({ facts, width, height, messages }: PictureProps<Ledger>) {
  const { id, banks, entries, checkpoint, isStable } = facts;
  const scale = width > 500 ? 1.4 : 1;
  const [size, roof, middle] = [76 * scale, 42 * scale, 0.69 * height];
  const [left, right] = [0.23 * width, 0.74 * width];
  const street = roof + size / 2 + 8;
  const xOf = (node: string) =>
    (width * (banks.findIndex((bank) => bank.id === node) + 0.5)) / banks.length;
  const signatures = messages.filter(
    ({ to, label }) => to === id && label.startsWith("checkpoint"),
  );
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.grass} />
      <Scenery width={width} height={roof + 0.4 * size} rx={12} fill={SCENERY.sky} />
      {banks.map((bank) => (
        <At key={bank.id} x={xOf(bank.id)} y={roof}>
          <SmallBank bank={bank} width={size}>
            {bank.gold !== null && (
              <Chip text={bank.gold} hue={hueOf(bank.gold)} size={13 * scale} />
            )}
          </SmallBank>
        </At>
      ))}
      <At x={left} y={middle} scale={scale}>
        <rect
          x={-66}
          y={-88}
          width={132}
          height={176}
          rx={6}
          strokeDasharray={isStable ? "5 4" : undefined}
          style={{ fill: SCENERY.paper, stroke: EDGE }}
        />
        <Text y={-70} text={`${id}’s log`} size={16} />
        {entries.map(({ seq, place }) => (
          <Chip
            key={seq}
            y={28 * seq - 69}
            width={96}
            text={`#${seq} ${place}`}
            hue={hueOf(place)}
            look={isStable ? "gone" : "solid"}
          />
        ))}
        {isStable && <Text y={72} text="Forgotten" hue="gray" />}
      </At>
      {!checkpoint && (
        <>
          <Person id="c1" x={right} y={middle + 24 * scale} size={80 * scale} />
          <Speech id="c1" x={right} y={middle - 22 * scale} side="above" size={14 * scale} />
        </>
      )}
      {checkpoint && (
        <>
          <Arrow
            from={[left + 66 * scale, middle]}
            to={[right - 76 * scale, middle]}
            gap={6}
            width={3}
          />
          <At x={right} y={middle} scale={scale}>
            <Ticket width={152} height={176} />
            <Text y={-70} text="Checkpoint" size={16} />
            <At y={-10}>
              <City name={checkpoint.place} scale={1.4} />
            </At>
            <Text y={5} text={`Gold in ${checkpoint.place}`} />
            {[0, 1, 2].map((i) => (
              <At key={i} x={36 * (i - 1)} y={38}>
                <Seal
                  voter={checkpoint.signers[i]}
                  hue={hueOf(checkpoint.place)}
                  size={30}
                  legend="Seal: one bank’s signature on this checkpoint"
                />
              </At>
            ))}
            <Text y={72} text={isStable ? "Stable!" : "Needs three"} />
          </At>
          {signatures.map((one) => {
            const from = [xOf(one.from), street] as const;
            const to = [right + 0.12 * (from[0] - right), middle - 88 * scale] as const;
            const [x, y] = along(from, to, 0.15 + 0.55 * one.progress);
            const hue = hueOf(checkpoint.place);
            return (
              <g key={one.id}>
                <Arrow {...{ from, to, hue }} gap={4} isDashed={one.fate !== "arrived"} />
                {one.fate === "flying" && <Envelope {...{ x, y, hue }} size={18 * scale} />}
              </g>
            );
          })}
        </>
      )}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { id, entries, checkpoint, isStable } }) =>
    isStable && checkpoint
      ? `A stable checkpoint says that the gold is in ${checkpoint.place}, so ${id} forgot its log.`
      : `Requests in ${id}’s log: ${entries.length}. Signatures on its checkpoint: ${checkpoint?.signers.length ?? 0}.`,
  Picture,
} satisfies Drawing<Ledger>;
