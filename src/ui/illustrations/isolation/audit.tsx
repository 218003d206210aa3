/** The final challenge's ward, where a vendor watches the learner's tests. */
import type { Ward } from "../../../protocols/isolation/ward.ts";
import { At, type Drawing, type PictureProps } from "../kit/index.ts";
import { Beds } from "./parts/Beds.tsx";
import { TestCards } from "./parts/TestCards.tsx";
import { Vendor } from "./parts/Vendor.tsx";
import ward, { LAYOUTS } from "./ward.tsx";

function Picture(props: PictureProps<Ward>) {
  const { facts, width, height } = props;
  const { tests = [], level } = facts;
  const isSmall = width < 500;
  const { beds, desk } = isSmall ? LAYOUTS.narrow : LAYOUTS.wide;
  const [middle, room] = isSmall ? [261, 218] : [470, 504];
  return (
    <>
      <ward.Picture {...props} />
      <At y={desk}>
        <Vendor
          level={level}
          isExposed={tests.some(({ isAnomaly }) => isAnomaly)}
          isSmall={isSmall}
        />
      </At>
      <At x={middle} y={beds}>
        <Beds facts={facts} width={room} isStrip={false} />
      </At>
      <At y={desk}>
        <TestCards tests={tests} width={width} height={height - desk} />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ward.describe,
  Picture,
} satisfies Drawing<Ward>;
