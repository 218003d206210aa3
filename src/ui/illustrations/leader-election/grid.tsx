/** Draws an election's messages in a table, with a row for each sender and a column for each receiver. */
import type { Grid, Member } from "../../../protocols/leader-election/pictures.ts";
import {
  At,
  Bubble,
  Clickable,
  Crown,
  Emblem,
  Envelope,
  Mark,
  Person,
  SCENERY,
  SURFACE,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Glyph } from "./parts/Cables.tsx";
import { mascotOf } from "./parts/members.ts";

const WIDE = { left: 130, top: 58, column: 66, row: 63, icon: 26, size: 19 };
const NARROW = { left: 80, top: 40, column: 47, row: 38, icon: 17, size: 13 };
const TYPES = ["Election", "OK", "Coordinator"];

type Plan = typeof WIDE;

function Icon({ type, size }: { type: string; size: number }) {
  if (type === "Election") return <Envelope size={1.2 * size} hue="purple" />;
  return type === "OK" ? (
    <Mark kind="check" size={size} />
  ) : (
    <Glyph text={type} hue="blue" size={0.56 * size} />
  );
}

function Sender({
  member: { id, rank, state },
  plan: { left, row, size },
}: {
  member: Member;
  plan: Plan;
}) {
  return (
    <Clickable
      subject={{ type: "node", id }}
      x={8}
      y={3 - row / 2}
      width={left - 14}
      height={row - 6}
    >
      <At x={0.33 * left} opacity={state === "down" ? 0.4 : 1}>
        <Emblem name={mascotOf(rank)!} size={0.72 * row} />
      </At>
      <Text x={0.73 * left} text={id} size={size + 2} />
      {state === "down" && <Mark kind="cross" x={0.33 * left} size={0.45 * row} />}
      {state === "leader" && <Crown x={0.3 * left} y={-0.33 * row} size={0.45 * row} />}
    </Clickable>
  );
}

function Cell({ sent, plan: { column, row, icon } }: { sent: Grid["sent"]; plan: Plan }) {
  const fill = sent[0] ? tint(sent[0].type === "Election" ? "purple" : "blue", 0.22) : SURFACE;
  return (
    <>
      <rect
        x={2 - column / 2}
        y={2 - row / 2}
        width={column - 4}
        height={row - 4}
        rx={7}
        style={{ fill }}
      />
      {sent.map(({ type }, i) => (
        <At key={i} x={((i - (sent.length - 1) / 2) * (column - 8)) / sent.length}>
          <Icon type={type} size={icon} />
        </At>
      ))}
    </>
  );
}

function Totals({ facts: { sent, goal }, isWide }: { facts: Grid; isWide: boolean }) {
  const total = [
    `${sent.length} ${sent.length === 1 ? "message" : "messages"}`,
    ...(goal === null ? [] : [`(goal: ${goal})`]),
  ];
  return (
    <>
      {TYPES.map((type, i) => (
        <At key={type} x={isWide ? 556 : [30, 150, 236][i]!} y={isWide ? 76 + 40 * i : 284}>
          <Icon type={type} size={isWide ? 24 : 17} />
          <Text
            x={20}
            anchor="start"
            text={`${sent.filter((one) => one.type === type).length} ${type}`}
            size={isWide ? 18 : 13}
          />
        </At>
      ))}
      <Text
        x={isWide ? 622 : 185}
        y={isWide ? 216 : 312}
        text={total.join(isWide ? "\n" : " ")}
        hue={sent.length === goal ? "good" : undefined}
        size={isWide ? 26 : 18}
      />
    </>
  );
}

const [PILE_WIDTH, MAX_PILE] = [5, 30];

/** Draws Maya behind a pile that has one envelope for each message. */
function MailPile({ facts: { sent, members } }: { facts: Grid }) {
  const isBuried = sent.length > 4 * PILE_WIDTH;
  const isPaid = members.some(({ state }) => state === "leader");
  return (
    <At x={622} y={428}>
      <Person id="Maya" y={-52} size={124} mood={isPaid && !isBuried ? "happy" : "worried"} />
      <Bubble
        y={-122}
        text={isBuried ? "All this for\none leader?" : isPaid ? "Rent paid!" : "Is my rent paid?"}
        size={16}
      />
      {sent.slice(0, MAX_PILE).map((_, i) => {
        const layer = Math.floor(i / PILE_WIDTH);
        return (
          <At
            key={i}
            x={((i % PILE_WIDTH) - 2) * (34 - 3 * layer)}
            y={-8 * layer}
            rotate={((i * 17) % 40) - 20}
          >
            <Envelope size={32} hue="gray" />
          </At>
        );
      })}
    </At>
  );
}

function Picture({ facts, width, height }: PictureProps<Grid>) {
  const { members, sent } = facts;
  const plan = width > 500 ? WIDE : NARROW;
  const { left, top, column, row, size } = plan;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <Text x={left / 2} y={top - size} text="from" hue="gray" size={size} />
      {members.map((member, i) => (
        <g key={member.id}>
          <Text x={left + (i + 0.5) * column} y={top - size} text={`to ${member.id}`} size={size} />
          <At y={top + (i + 0.5) * row}>
            <Sender member={member} plan={plan} />
            {members.map(
              ({ id }, j) =>
                i !== j && (
                  <At key={id} x={left + (j + 0.5) * column}>
                    <Cell
                      sent={sent.filter(({ from, to }) => from === member.id && to === id)}
                      plan={plan}
                    />
                  </At>
                ),
            )}
          </At>
        </g>
      ))}
      {plan === WIDE && <MailPile facts={facts} />}
      <Totals facts={facts} isWide={plan === WIDE} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { members, sent } }) =>
    members
      .map(({ id, state }) =>
        state === "down"
          ? `${id} is down.`
          : `${id} sent ${sent.filter(({ from }) => from === id).length}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Grid>;
