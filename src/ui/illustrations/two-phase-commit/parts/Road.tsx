/** The road has room for one thing at a time: the guests, the shops’ remarks, or the phases. */
import type { Street } from "../../../../protocols/two-phase-commit/street.ts";
import { Bubble, useEnvironment, type PictureProps } from "../../kit/index.ts";
import { Aftermath } from "./Aftermath.tsx";
import { Guests } from "./Guests.tsx";
import { layoutOf } from "./layout.ts";
import { PhaseSigns } from "./PhaseSigns.tsx";
import { useBorder } from "./Sides.tsx";

/** A blocked shop's remark changes when it asks for the decision, and again when no reply comes. */
const WORRIES = ["Do I decorate?", "Do I bake?", "Do we rehearse?"];
const CALLS = ["Hello?", "Please pick up!", "Is this mic on?"];
const SIGHS = ["Still waiting…", "Still preheating…", "Still tuning…"];

export function Road(props: PictureProps<Street>) {
  const { shops, log, isDown, hasPeers, needsMajority, isCareless, crashed } = props.facts;
  const { columns, top, shopHeight, isNarrow } = layoutOf(props.width, props.height);
  const { isForChild, isChallenge, nodeOf, actionOn, isCutEitherWay } = useEnvironment();
  const isSplit = useBorder(props) !== null;
  const visitor = nodeOf("c2");
  if (visitor?.outcomes || visitor?.waitingSince || (isSplit && needsMajority)) return null;
  const isWired = (from: string, to: string): boolean =>
    from !== to &&
    (isCutEitherWay(from, to) ||
      Boolean(actionOn({ type: "link", from, to })) ||
      props.messages.some((message) => message.from === from && message.to === to));
  const hasWires = hasPeers && shops.some((a) => shops.some((b) => isWired(a.id, b.id)));
  const isByTheBook = !isCareless && !crashed?.length;
  const isBooked = shops.every(({ state }) => state === "committed");
  // A third phase begins with the commit, so the guests would hide its sign almost immediately.
  const isThirdPhase =
    props.facts.hasPreCommit &&
    isByTheBook &&
    !isDown &&
    log.includes("commit") &&
    !hasWires &&
    !isSplit &&
    !isForChild &&
    !isChallenge;
  if (shops.some(({ isMissing }) => isMissing) || (isBooked && !isThirdPhase))
    return <Guests {...props} isAside={hasWires || (isSplit && isNarrow)} />;
  if (hasWires || isSplit) return null;
  const refuser = shops.findIndex(({ id }) =>
    props.messages.some(
      ({ from, label, fate }) => from === id && label === "no" && fate === "flying",
    ),
  );
  if (refuser >= 0 && !props.facts.hasPreCommit)
    return (
      <Bubble
        x={columns[refuser]!}
        y={top + shopHeight + 6}
        side="below"
        text="No, sorry!"
        hue="warning"
        size={isNarrow ? 14 : 22}
      />
    );
  // Only three-phase commit says whether it needs a majority.
  if (!isDown && !isByTheBook && needsMajority === undefined) return <Aftermath {...props} />;
  if (!isDown) return !isForChild && isByTheBook && log.length > 0 && <PhaseSigns {...props} />;
  const isAsking = props.messages.some(
    ({ label, fate }) => label === "decision?" && fate === "flying",
  );
  const doubts = isAsking ? CALLS : SIGHS;
  return shops.map(
    (shop, i) =>
      shop.lock !== null &&
      !shop.isDown && (
        <Bubble
          key={shop.id}
          x={columns[i]!}
          y={top + shopHeight + 6}
          side="below"
          text={(shop.state === "in doubt" ? doubts : WORRIES)[i]!}
          size={isNarrow ? 13 : 18}
        />
      ),
  );
}
