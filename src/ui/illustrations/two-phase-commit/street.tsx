/** The party’s three shops and their coordinator. Three-phase commit plays on the same street. */
import type { Street } from "../../../protocols/two-phase-commit/street.ts";
import { useEnvironment, type Drawing, type PictureProps } from "../kit/index.ts";
import { withBrokenPromise } from "./parts/broken-promise.ts";
import { CommitPoint } from "./parts/CommitPoint.tsx";
import { Guess } from "./parts/Guess.tsx";
import { Plan } from "./parts/Plan.tsx";
import { areShopsStranded } from "./parts/stranded.ts";
import { streetDrawing, StreetPicture } from "./parts/street-drawing.tsx";

function Picture(props: PictureProps<Street>) {
  const { nodeOf, isChallenge, isCutEitherWay, you } = useEnvironment();
  const isMisled = nodeOf("c1")?.outcomes?.latest.note === "misled";
  if (props.facts.marksView) return <Guess {...props} />;
  // The lesson explains the shops' stopwatches when the coordinator first crashes, and they matter only in such runs.
  const hasShopTimers =
    props.facts.isLab ||
    Boolean(isChallenge) ||
    props.facts.shops.some(({ id }) => id === you) ||
    areShopsStranded(props.facts, isCutEitherWay);
  return (
    <>
      <StreetPicture
        {...props}
        hasShopTimers={hasShopTimers}
        facts={isMisled ? withBrokenPromise(props.facts) : props.facts}
      />
      <CommitPoint {...props} />
      <Plan {...props} />
    </>
  );
}

export default { ...streetDrawing, Picture } satisfies Drawing<Street>;
