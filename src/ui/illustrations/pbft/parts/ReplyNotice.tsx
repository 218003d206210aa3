import type { Banks } from "../../../../protocols/pbft/banks.ts";
import { Chip, hueOf, Text } from "../../kit/index.ts";

interface ReplyNoticeProps {
  readonly gold: string | null;
  readonly reply: NonNullable<Banks["replies"]>[string] | undefined;
  readonly wait: NonNullable<Banks["wait"]>;
  readonly isWide: boolean;
}

/** Says, inside a bank, what became of its reply to the client. */
export function ReplyNotice({ gold, reply, wait: { asked, answered }, isWide }: ReplyNoticeProps) {
  const [y, line, size] = isWide ? [56, 31, 16] : [47, 24, 13];
  if (gold === null) return <Text y={y} text="Can’t reply" hue="gray" size={size} />;
  const place = reply?.isLie ? "Atlantis" : gold;
  const isInTime = reply !== undefined && reply.at <= (answered ?? reply.at);
  const pending = answered === undefined ? "On its way" : "Not needed";
  return (
    <>
      <Chip
        y={y}
        text={reply || answered !== undefined ? `Reply: ${place}` : "Reply: …"}
        hue={isInTime ? hueOf(place) : "gray"}
        size={size}
      />
      <Text
        y={y + line}
        text={isInTime ? `Heard at ${((reply.at - asked) / 1e6).toFixed(1)} s` : pending}
        hue={isInTime ? undefined : "gray"}
        size={size}
      />
    </>
  );
}
