/** The lobby's marquee announces a film whose title sums up how the night is going. */
import type { Theater } from "../../../../protocols/api-gateway/theater.ts";
import { EDGE, SCENERY, Text, useEnvironment } from "../../kit/index.ts";

function titleFor(
  { gates, booths, visits, throttled, canary }: Theater,
  isChallenge: boolean,
): string {
  const [alice, eve] = [visits["alice"]?.status, visits["eve"]?.status];
  const films = booths[1]!;
  if (gates.every(({ left }) => !("alice" in left))) return "A Quiet Place";
  if (canary === 0) return "The Bug Stops Here";
  if (canary !== null && films.failed > films.ok) return "A Bug’s Life";
  if (alice === "504") return "Alice in Waitingland";
  const isFlooding = films.waiting > 20 && gates.some(({ isShut }) => !isShut);
  if (films.waiting > 100 || isFlooding) return "Attack of the Clones";
  if (alice === "429") return "Try Another Day";
  // Bot also pays in the final challenge, where rejecting it is a victory only if Alice is served.
  if (throttled > 20 && (!isChallenge || alice === "200")) return "Bot Busters";
  if (throttled > 2 * gates.reduce((sum, { forwarded }) => sum + forwarded, 10))
    return "Empty Seats";
  if (eve === "200") return "The Great Freeloader";
  if (eve === "401") return "Admission: Impossible";
  return alice === "200" ? "Alice in Wonderland" : "The Great Gateway";
}

/** Draws the sign, which hangs from the origin. */
export function Marquee({ facts }: { readonly facts: Theater }) {
  const { isChallenge = false } = useEnvironment();
  return (
    <>
      <g strokeWidth={1.5} style={{ stroke: EDGE }}>
        <path d="M-60 0 v5 M60 0 v5" />
        <rect x={-90} y={5} width={180} height={44} rx={8} style={{ fill: SCENERY.sun }} />
        <rect x={-80} y={8} width={160} height={38} rx={4} style={{ fill: SCENERY.paper }} />
      </g>
      <Text y={18} text="NOW SHOWING" size={13} weight={500} hue="gray" />
      <Text y={35} text={titleFor(facts, isChallenge)} size={14} />
    </>
  );
}
