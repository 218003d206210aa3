/** This file draws a customer beside the front row, with what they last asked or heard. */
import type { Seat } from "../../../../protocols/zab/box-office.ts";
import { At, Bubble, LabNode, Person, Speech, Text, useEnvironment } from "../../kit/index.ts";

interface CustomerProps {
  readonly id: string;
  readonly size: number;
  readonly seats: readonly Seat[];
  /** The customer keeps quiet about their ticket if the learner's server can't know about it. */
  readonly isSecret: boolean;
  /** A server whose history skips the customer's seat. */
  readonly forgottenBy: string | undefined;
  /** Whether the leader skipped the seat that had been picked for the customer. */
  readonly isPassedOver: boolean;
  /** The customer who most recently asked how many seats are sold. */
  readonly reader: string | undefined;
}

/** Returns what a customer has to say about the front row, if it beats their usual speech. */
function useRemark({ id, seats, forgottenBy, isPassedOver }: CustomerProps) {
  const { nodeOf, isLab } = useEnvironment();
  const own = seats.filter(({ owners }) => owners.includes(id));
  if (own.some(({ owners, isSkipped }) => owners.length > 1 || isSkipped))
    return { text: "That’s my seat!", hue: "bad", mood: "sad" } as const;
  if (isLab) return null;
  if (isPassedOver && own.length === 0)
    return { text: "I got skipped!", hue: "bad", mood: "sad" } as const;
  if (own.length === 0)
    return nodeOf(id)?.outcomes?.latest?.text === "No answer"
      ? ({ text: "No ticket yet", hue: undefined, mood: "neutral" } as const)
      : null;
  if (forgottenBy) return { text: `${forgottenBy} skipped me!`, hue: "bad", mood: "sad" } as const;
  if (nodeOf(id)?.view.caption === "One seat, please")
    return { text: "One more, please", hue: undefined, mood: "neutral" } as const;
  // A customer can't know that a sale was erased until someone else claims the seat.
  const latest = nodeOf(id)?.outcomes?.latest;
  if (latest?.note === "lost") return { text: latest.text, hue: undefined, mood: "happy" } as const;
  return seats.some(({ owners, isSkipped }) => isSkipped && owners.length === 0)
    ? ({ text: "Is that a ghost?", hue: "warning", mood: "worried" } as const)
    : null;
}

export function Customer(props: CustomerProps) {
  const { id, size, seats, isSecret, reader } = props;
  const { isLab, nodeOf } = useEnvironment();
  const remark = useRemark(props);
  const hasSeat = seats.some(({ owners }) => owners.includes(id));
  // An earlier answer would distract from someone else's read.
  const isBystander = reader !== undefined && reader !== id && !hasSeat;
  // A customer fades from the lobby while they're drawn in a seat, unless they have a request or a complaint.
  const isSeated =
    !remark?.hue && !isLab && !isSecret && !nodeOf(id)?.waitingSince && reader !== id && hasSeat;
  const isLarge = size > 60;
  // On a phone, a bubble leans away from the picture's edge.
  const shift = isLarge ? 0 : id === "c1" ? 3 : -4;
  const bubble = { y: -size / 2 + (isLarge ? 0 : 3), size: 13, max: isLarge ? 130 : 69, shift };
  return (
    <>
      <LabNode id={id} x={-0.55 * size} y={-size / 2} width={1.1 * size} height={size + 18}>
        <At opacity={isSeated || isBystander ? 0.25 : 1}>
          <Person id={id} size={size} mood={isSecret ? "neutral" : remark?.mood} />
        </At>
        <Text y={size / 2 + 8} text={id} size={13} />
      </LabNode>
      {remark ? (
        <Bubble {...bubble} text={remark.text} hue={remark.hue} />
      ) : (
        !isSecret && !isBystander && <Speech id={id} {...bubble} />
      )}
    </>
  );
}
