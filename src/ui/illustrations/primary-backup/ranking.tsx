/** The two primaries’ logs, with the epoch in which each photo was written. */
import type { Albums } from "../../../lessons/primary-backup/illustrations.ts";
import {
  At,
  Chip,
  Emblem,
  hueOf,
  Panel,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Photo } from "./parts/Photo.tsx";

const rivalsIn = ({ albums }: Albums) =>
  albums
    .filter(({ isPrimary }) => isPrimary)
    .map(({ id, photos }) => ({ id, photos, end: photos.at(-1)?.epoch ?? 1 }));

function Picture({ facts, width, height }: PictureProps<Albums>) {
  const rivals = rivalsIn(facts);
  const newest = Math.max(...rivals.map(({ end }) => end));
  const scale = width > 500 ? 1.45 : 1;
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      {rivals.map(({ id, photos, end }, row) => (
        <At key={id} x={width / 2} y={height * (0.255 + 0.49 * row)} scale={scale}>
          <Panel x={-176} y={-70} width={352} height={140} hue={end === newest ? "good" : "gray"} />
          <Text x={-144} text={id} size={32} />
          {end === newest && <Emblem name="trophy" x={-144} y={-40} size={38} />}
          {photos.map(({ photo, epoch }, i) => (
            <At key={i} x={94 * i - 68}>
              <Photo photo={photo} y={-25} size={76} />
              <Chip
                y={28}
                text={`epoch ${epoch}`}
                hue={hueOf(epoch)}
                look={i === photos.length - 1 ? "solid" : "soft"}
                size={14}
              />
            </At>
          ))}
          <Text
            y={55}
            text={`${photos.length} writes, ends in epoch ${end}: ${end === newest ? "wins" : "loses"}`}
            hue={end === newest ? "good" : "gray"}
            size={15}
          />
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    rivalsIn(facts)
      .map(
        ({ id, photos, end }) =>
          `${id}’s log has ${photos.length} writes and ends in epoch ${end}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Albums>;
