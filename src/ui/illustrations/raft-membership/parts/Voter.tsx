import { At, Text, tint, useEnvironment, type Hue } from "../../kit/index.ts";
import type { Expression } from "./reactions.ts";
import { Body } from "./Robot.tsx";

interface VoterProps {
  readonly id: string;
  readonly hue: Hue;
  readonly size: number;
  readonly expression: Expression;
  readonly isRaised: boolean;
}

/** Draws a robot in a diagram, whatever its server's state is. The origin is the top of its head. */
export function Voter({ hue, size, ...body }: VoterProps) {
  const { isForChild } = useEnvironment();
  return (
    <>
      <At scale={size / 84}>
        <Body {...body} fill={tint(hue, 0.45)} />
      </At>
      <Text y={0.735 * size} text={body.id} size={Math.max(13, size * (isForChild ? 0.2 : 0.27))} />
    </>
  );
}
