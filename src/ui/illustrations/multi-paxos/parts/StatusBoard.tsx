/** This file draws the airport's status board, which has a line for each phase. */
import type { Tarmac } from "../../../../protocols/multi-paxos/airport.ts";
import { Chip, Text, useEnvironment, type Hue } from "../../kit/index.ts";
import { ballotHue, VERDICT_HUES } from "./hues.ts";

/** Returns how far the highest ballot's phase 1 has come. */
export function phase1Of(
  { desks, promises, quorums }: Tarmac,
  isBrief: boolean,
): { status: string; hue: Hue } {
  if (promises === null) return { status: "skipped", hue: "warning" };
  const [owner] = desks
    .filter(({ role }) => role === "leader" || role === "candidate")
    .toSorted((a, b) => b.promised - a.promised);
  if (!owner) return { status: "no leader", hue: "gray" };
  const hue = ballotHue(owner.promised);
  if (owner.role === "leader")
    return { status: isBrief ? "done" : `done once by ${owner.id}`, hue };
  const count = `${promises} of ${quorums[0]}`;
  return { status: isBrief ? count : `${count} promises`, hue };
}

/** Draws the board from the middle of its top edge. */
export function StatusBoard({
  facts,
  isWide,
}: {
  readonly facts: Tarmac;
  readonly isWide: boolean;
}) {
  const { isForChild } = useEnvironment();
  const { status, hue } = phase1Of(facts, !isWide || isForChild);
  const conflict = facts.verdicts.indexOf("two values");
  const isToBlame = facts.promises === null && conflict >= 0;
  const victim = facts.desks.find(({ replaced }) => replaced !== null)?.replaced;
  const [winner] = facts.desks.flatMap(({ replaced, bags }) =>
    replaced === null ? [] : (bags[0] ?? []),
  );
  const [ask, book] = isForChild ? ["", ""] : [" (ask first)", " (book)"];
  if (!isWide) {
    // A phone has little room, and the crown already shows that phase 1 is done.
    if (status === "done") return null;
    const text =
      isToBlame && victim && winner && !isForChild
        ? `No phase 1:\n${winner.name} overwrote\n${victim}`
        : `Phase 1${ask.replace(" ", "\n")}:\n${status}`;
    return (
      <Text
        y={isForChild ? 19 : 23}
        text={status === "no leader" ? "No leader" : text}
        hue={isToBlame ? "bad" : undefined}
        size={13}
      />
    );
  }
  const latest = conflict < 0 ? facts.verdicts.findLastIndex(Boolean) : conflict;
  const verdict = facts.verdicts[latest];
  const [proposal] = facts.desks
    .flatMap(({ bags }) => bags[latest] ?? [])
    .toSorted((a, b) => Number(b.isKnown) - Number(a.isKnown) || b.ballot - a.ballot);
  // A replaced leader can still propose another command for a slot that's already chosen.
  const [doomed] = facts.desks.flatMap(({ id, role, bags }) => {
    const bag = bags[latest];
    const isOutbid = bag && proposal && bag.ballot < proposal.ballot && bag.name !== proposal.name;
    return !isForChild && verdict === "chosen" && role === "leader" && isOutbid
      ? `${id}’s ${bag.name}: not chosen`
      : [];
  });
  const damage = victim && winner ? `${winner.name} overwrote ${victim}` : null;
  // After a takeover, the board shows only what is still unsettled.
  const hasTakenOver = facts.promises !== null && facts.desks.some(({ promised }) => promised > 1);
  return (
    <>
      {!(hasTakenOver && status.startsWith("done")) && (
        <Chip
          y={22}
          text={status === "no leader" ? "No leader" : `Phase 1${ask}: ${status}`}
          hue={isToBlame ? "bad" : hue}
          look={facts.promises === null ? "open" : "solid"}
          width={232}
          size={14}
        />
      )}
      {verdict && proposal && (!hasTakenOver || doomed || conflict >= 0) && (
        <Chip
          y={51}
          text={
            isForChild || conflict >= 0
              ? ((isForChild ? null : damage) ?? `Slot ${latest + 1}: ${verdict}`)
              : (doomed ?? `Phase 2${book}: ${proposal.name} ${verdict}`)
          }
          hue={VERDICT_HUES[doomed ? "not chosen" : verdict]}
          look={conflict < 0 ? "soft" : "solid"}
          width={232}
          size={14}
        />
      )}
    </>
  );
}
