/** The two primaries’ logs, with the epoch of each photo and the one in which each log was last synced. */
import type { Albums } from "../../../lessons/primary-backup/illustrations.ts";
import {
  At,
  Bubble,
  Chip,
  EDGE,
  Emblem,
  hueOf,
  Person,
  SCENERY,
  Scenery,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Photo } from "./parts/Photo.tsx";

const rivalsIn = ({ albums }: Albums) => albums.filter(({ isPrimary }) => isPrimary);

/** Draws an open album around the origin. */
function Pages() {
  return (
    <g strokeWidth={1.5} style={{ stroke: EDGE }}>
      <rect
        x={-176}
        y={-72}
        width={352}
        height={144}
        rx={8}
        style={{ fill: tint("orange", 0.4) }}
      />
      <rect x={-116} y={-68} width={288} height={136} rx={4} style={{ fill: SCENERY.paper }} />
      {[-48, -16, 16, 48].map((y) => (
        <path key={y} d={`M-122 ${y} q6 -6 12 0`} fill="none" />
      ))}
    </g>
  );
}

/** Draws the person who uploaded to an album, to its left. */
function Uploader({ id, isWinner }: { readonly id: string; readonly isWinner: boolean }) {
  return (
    <At x={-242} y={28}>
      <Person id={id} size={76} mood={isWinner ? "happy" : "worried"} />
      <Bubble y={-40} text={isWinner ? "My photo\nstays!" : "But n1 has\nmore photos!"} />
    </At>
  );
}

function Picture({ facts, width, height }: PictureProps<Albums>) {
  const rivals = rivalsIn(facts);
  const newest = Math.max(...rivals.map(({ synced }) => synced));
  const isWide = width > 500;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      {rivals.map(({ id, photos, synced }, row) => (
        <At
          key={id}
          x={width / 2 + (isWide ? 88 : 0)}
          y={height * (0.255 + 0.49 * row)}
          scale={isWide ? 1.45 : 1}
        >
          <Pages />
          {isWide && <Uploader id={id === "n1" ? "c1" : "c2"} isWinner={synced === newest} />}
          <Text x={-144} text={id} size={32} />
          {synced === newest && <Emblem name="trophy" x={-144} y={-40} size={38} />}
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
            x={28}
            y={54}
            text={`${photos.length} writes, synced in epoch ${synced}: ${synced === newest ? "wins" : "loses"}`}
            hue={synced === newest ? "good" : "bad"}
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
        ({ id, photos, synced }) =>
          `${id}’s log has ${photos.length} writes and was last synced in epoch ${synced}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Albums>;
