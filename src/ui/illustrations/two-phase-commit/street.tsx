/** The party’s three shops and their coordinator. Three-phase commit plays on the same street. */
import type { Street } from "../../../protocols/two-phase-commit/street.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";
import { Plan } from "./parts/Plan.tsx";
import { streetDrawing } from "./parts/street-drawing.tsx";

function Picture(props: PictureProps<Street>) {
  return (
    <>
      <streetDrawing.Picture {...props} />
      <Plan {...props} />
    </>
  );
}

export default { ...streetDrawing, Picture } satisfies Drawing<Street>;
