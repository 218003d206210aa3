/** The auditor's sum. */
import type { Town } from "../../../../protocols/global-snapshot/town.ts";
import { Chip, Text, useEnvironment } from "../../kit/index.ts";

interface SumProps {
  readonly facts: Town;
  readonly size: number;
  /** Puts the verdict beside the sum instead of below it. */
  readonly isInline?: boolean;
}

/** Adds up the audit, and says whether the total is right. */
export function Sum({ facts: { audit, banks, missedGoal }, size, isInline = false }: SumProps) {
  const { balances, caught, total, money } = audit;
  // Without a term for the channels that are still being recorded, the balances would look like the whole sum.
  const isPending =
    !balances.includes(null) &&
    banks.some(({ inlets }) => inlets.some(({ state }) => state === "recording"));
  const terms = [
    ...balances.map((balance) => balance ?? "?"),
    ...(caught > 0 ? [caught] : isPending ? ["?"] : []),
  ];
  const text = `${terms.join(" + ")} = ${total ?? "?"}`;
  const { measure, isChallenge } = useEnvironment();
  const extra = (total ?? money) - money;
  // In the final challenge, the learner is the one hiding coins, so a right total is a loss. Only the verdict is red.
  const [right, wrong] = isChallenge ? (["bad", "purple"] as const) : (["good", "bad"] as const);
  const hue = total === null ? "purple" : extra === 0 || missedGoal ? right : wrong;
  const [missing, surplus] =
    Math.abs(extra) === 1 ? ["is missing", "too many"] : ["coins are missing", "coins too many"];
  const error = `${Math.abs(extra)} ${extra < 0 ? missing : surplus}!`;
  const amount = missedGoal ? `only ${-extra} of ${missedGoal}` : -extra;
  const loot = extra === 0 ? "You hid nothing." : `You hid ${amount} coins.`;
  const result = isChallenge ? loot : extra === 0 ? "All there!" : error;
  const verdict = total === null ? `should be ${money}` : result;
  return (
    <>
      <Chip
        y={isInline ? 0 : -0.5 * size}
        anchor={isInline ? "end" : "middle"}
        text={text}
        width={measure(text, size) + size}
        size={size}
        hue={isChallenge && hue === right ? "gray" : hue}
        look={total === null ? "soft" : "solid"}
      />
      {isInline ? (
        <Text x={12} anchor="start" text={verdict} size={size} hue={hue} />
      ) : (
        <Text y={0.5 * size + 11} text={verdict} size={Math.max(13, 0.7 * size)} hue={hue} />
      )}
    </>
  );
}
