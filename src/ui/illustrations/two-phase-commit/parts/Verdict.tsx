/** Alice's reaction to the coordinator's timeout, in the corner of a wide sequence diagram. */
import { At, Bubble, Person } from "../../kit/index.ts";

interface VerdictProps {
  readonly x: number;
  readonly y: number;
  readonly isCommitted: boolean;
  /** Whether the last vote only just beat the timeout. */
  readonly isSnug: boolean;
}

export function Verdict({ x, y, isCommitted, isSnug }: VerdictProps) {
  const cheer = isSnug ? "Phew, just\nin time!" : "The party\nis on!";
  return (
    <At x={x} y={y}>
      <Person id="c1" size={64} mood={isCommitted ? "happy" : "sad"} />
      <Bubble
        y={-33}
        shift={-6}
        text={isCommitted ? cheer : "But they all\nsaid yes!"}
        hue={isCommitted ? "good" : "warning"}
        size={15}
      />
    </At>
  );
}
