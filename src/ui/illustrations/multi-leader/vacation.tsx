/** Where the two tickets lead. */
import type { Ocean } from "../../../protocols/multi-leader/illustrations.ts";
import { At, SCENERY, Scenery, type Drawing, type PictureProps } from "../kit/index.ts";
import { meetingPlace, Photos, Reunion } from "./parts/Photos.tsx";

function Picture({ facts, width, height }: PictureProps<Ocean>) {
  const place = meetingPlace(facts);
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wood} />
      <At x={width / 2} y={height / 2} scale={width / 280}>
        {place ? <Reunion place={place} /> : <Photos flights={facts.flights} />}
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    meetingPlace(facts)
      ? `c1 and c2 are together in ${meetingPlace(facts)}.`
      : Object.entries(facts.flights)
          .map(([id, { value }]) => `${id} is alone in ${value}.`)
          .join(" "),
  Picture,
} satisfies Drawing<Ocean>;
