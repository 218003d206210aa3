/** The party’s three shops and their coordinator. Three-phase commit plays on the same street. */
import type { Street } from "../../../protocols/two-phase-commit/street.ts";
import { useEnvironment, type Drawing, type PictureProps } from "../kit/index.ts";
import { withBrokenPromise } from "./parts/broken-promise.ts";
import { CommitPoint } from "./parts/CommitPoint.tsx";
import { Guess } from "./parts/Guess.tsx";
import { Plan } from "./parts/Plan.tsx";
import { streetDrawing } from "./parts/street-drawing.tsx";

function Picture(props: PictureProps<Street>) {
  const isMisled = useEnvironment().nodeOf("c1")?.outcomes?.latest.note === "misled";
  if (props.facts.marksView) return <Guess {...props} />;
  return (
    <>
      <streetDrawing.Picture
        {...props}
        facts={isMisled ? withBrokenPromise(props.facts) : props.facts}
      />
      <CommitPoint {...props} />
      <Plan {...props} />
    </>
  );
}

export default { ...streetDrawing, Picture } satisfies Drawing<Street>;
