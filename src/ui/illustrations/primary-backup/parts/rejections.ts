import type { Album } from "../../../../lessons/primary-backup/illustrations.ts";
import type { Traveler } from "../../kit/index.ts";

/** Returns the index of each album that has refused an old primary's update, with the photo that it missed. */
export const rejectionsIn = (
  albums: readonly Pick<Album, "id" | "photos">[],
  messages: readonly Pick<Traveler, "from" | "to" | "label">[],
) =>
  albums.flatMap(({ id, photos }, index) => {
    const refusal = messages.find(({ from, label }) => from === id && label.startsWith("refused"));
    const photo = albums.find((one) => one.id === refusal?.to)?.photos.at(-1)?.photo;
    return photo === undefined || photos.some((one) => one.photo === photo)
      ? []
      : [{ index, photo }];
  });
