/** The retries that follow a restart, stacked by when they arrive. */
import type { Store } from "../../../protocols/circuit-breaker/store.ts";
import { At, SCENERY, type Drawing, type PictureProps } from "../kit/index.ts";
import { Backoffs, MAX_BACKOFFS } from "./parts/Backoffs.tsx";
import { Herd } from "./parts/Charts.tsx";

function Picture(props: PictureProps<Store>) {
  const pitch = props.width / 19;
  return (
    <>
      <rect width={props.width} height={props.height} style={{ fill: SCENERY.sky }} />
      {props.facts.clients.map(({ id }, i) => (
        <At key={id} x={8 + MAX_BACKOFFS * pitch * i} y={40}>
          <Backoffs id={id} time={props.time} pitch={pitch} />
        </At>
      ))}
      <Herd {...props} />
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { herd } }) =>
    `Retries: ${herd?.slots.length ?? 0}. Tenths of a second that they cover: ${new Set(herd?.slots).size}.`,
  Picture,
} satisfies Drawing<Store>;
