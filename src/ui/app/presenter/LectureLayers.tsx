import { Blackout } from "./Blackout.tsx";
import { Spotlight } from "./Spotlight.tsx";

interface LectureLayersProps {
  readonly spotlight: boolean;
  readonly black: boolean;
  readonly onEndBlack: () => void;
}

/** The layers that a lecturer can put over the page. */
export function LectureLayers({ spotlight, black, onEndBlack }: LectureLayersProps) {
  return (
    <>
      {spotlight && <Spotlight />}
      {black && <Blackout onEnd={onEndBlack} />}
    </>
  );
}
