import type { ReactNode } from "react";
import type { Bank } from "../../../../protocols/pbft/banks.ts";
import { At, Crown, Head, Mark, Text, useEnvironment } from "../../kit/index.ts";
import { Building } from "./Building.tsx";

interface SmallBankProps {
  readonly bank: Bank;
  readonly width: number;
  /** These are drawn around the middle of the bank's front. */
  readonly children?: ReactNode;
}

/** Draws a bank whose front is half as high as it is wide. The origin is the middle of its roof's lower edge. */
export function SmallBank({ bank: { id, isLiar, isPrimary }, width, children }: SmallBankProps) {
  const { isForChild, nodeOf } = useEnvironment();
  const isDown = nodeOf(id)?.status === "crashed";
  const roof = 0.32 * width;
  return (
    <>
      <At opacity={isDown ? 0.45 : 1}>
        <Building width={width} height={width / 2} roof={roof} hasHorns={isLiar} />
      </At>
      {isForChild ? (
        <Head id={id} y={-0.45 * roof} size={0.8 * roof} />
      ) : (
        <Text y={-0.38 * roof} text={id} size={Math.max(13, 0.5 * roof)} />
      )}
      {isPrimary && <Crown y={-roof - 2} size={0.7 * roof} />}
      <At y={width / 4}>{isDown ? <Mark kind="cross" size={0.3 * width} /> : children}</At>
    </>
  );
}
