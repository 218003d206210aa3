/** The count of messages that can take Maya's place next to the towers. */
import type { Towers } from "../../../../protocols/leader-election/pictures.ts";
import { At, Envelope, Text } from "../../kit/index.ts";
import { hueOfRank } from "./members.ts";

interface TallyProps {
  readonly facts: Towers;
  readonly isWide: boolean;
}

/** Draws a row of envelopes for each node that has sent `Election` messages, and adds up all the messages. */
export function Cost({ facts: { members, carried, messages, replies }, isWide }: TallyProps) {
  const elections = Object.values(carried).reduce((sum, count) => sum + count, 0);
  const terms = [
    `${elections} Election`,
    ...(replies > 0 ? [`${replies} OK`] : []),
    ...(messages > elections + replies ? [`${messages - elections - replies} Coordinator`] : []),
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
      {members
        .filter(({ id }) => carried[id])
        .map(({ id, rank }, i) => (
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
