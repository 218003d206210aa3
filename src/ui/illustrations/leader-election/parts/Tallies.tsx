/** The counts that can take Maya's place next to the towers. */
import type { Towers } from "../../../../protocols/leader-election/pictures.ts";
import { At, Chip, color, Envelope, FAINT, SURFACE, Text, tint } from "../../kit/index.ts";
import { hueOfRank, leadersOf } from "./members.ts";

interface TallyProps {
  readonly facts: Towers;
  readonly isWide: boolean;
}

/** Draws a row of envelopes for each node's `Election` messages, and adds up all the messages. */
export function Cost({ facts: { members, carried, messages, replies }, isWide }: TallyProps) {
  const elections = Object.values(carried).reduce((sum, count) => sum + count, 0);
  const terms = [
    `${elections} Election`,
    ...(replies > 0 ? [`${replies} OK`] : []),
    ...(messages > elections + replies ? [`${messages - elections - replies} “leads”`] : []),
  ];
  const [row, size] = isWide ? [23, 16] : [14, 13];
  return (
    <>
      <Text
        y={10}
        anchor="start"
        text={
          isWide && terms.length > 1 ? `${terms.join(" + ")} = ${messages}` : `${messages} messages`
        }
        size={size}
      />
      {members.slice(0, -1).map(({ id, rank }, i) => (
        <At key={id} y={14 + (i + 1) * row}>
          <Text anchor="start" text={id} size={size} />
          {Array.from({ length: Math.min(members.length, carried[id] ?? 0) }, (_, j) => (
            <Envelope
              key={j}
              x={2.6 * size + j * 1.35 * row}
              size={1.15 * row}
              hue={hueOfRank(rank)}
            />
          ))}
        </At>
      ))}
    </>
  );
}

/** Draws each leader's followers as votes, against the line of a majority. */
export function Votes({ facts: { members }, isWide }: TallyProps) {
  const needed = Math.floor(members.length / 2) + 1;
  const [slot, size] = isWide ? [33, 16] : [23, 13];
  return (
    <>
      <Text y={10} anchor="start" text={`Needs ${needed} of ${members.length} votes`} size={size} />
      {leadersOf(members).map(({ id, rank }, i) => {
        const voters = members.filter(({ leader }) => leader === id);
        const wins = voters.length >= needed;
        return (
          <At key={id} y={8 + (i + 1) * (slot + 5)}>
            <Text anchor="start" text={id} size={size} />
            {Array.from({ length: needed }, (_, j) => (
              <At key={j} x={(j + 1.4) * slot}>
                <circle
                  r={slot / 2 - 2}
                  strokeWidth={2}
                  strokeDasharray={voters[j] ? undefined : "4 4"}
                  style={
                    voters[j]
                      ? { fill: tint(hueOfRank(rank), 0.4), stroke: color(hueOfRank(rank)) }
                      : { fill: SURFACE, stroke: FAINT }
                  }
                />
                {voters[j] && <Text text={String(voters[j].rank)} size={size} />}
              </At>
            ))}
            <Chip
              x={(needed + 1.1) * slot}
              anchor="start"
              text={wins ? "can pay" : "can’t pay"}
              hue={wins ? "good" : "warning"}
              size={size}
            />
          </At>
        );
      })}
    </>
  );
}
