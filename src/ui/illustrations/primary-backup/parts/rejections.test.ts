import { expect, test } from "vitest";
import { rejectionsIn } from "./rejections.ts";

const album = (id: string, ...photos: string[]) => ({
  id,
  photos: photos.map((photo) => ({ photo, epoch: 1 })),
});

test("a refusal shows a rejected photo only at a backup that doesn’t have it", () => {
  const albums = [
    album("n1", "Puppy", "Wedding"),
    album("n2", "Puppy", "Wedding"),
    album("n3", "Puppy"),
  ];
  const refusals = ["n2", "n3"].map((from) => ({
    from,
    to: "n1",
    label: "refused: now in epoch 2",
  }));
  expect(rejectionsIn(albums, refusals)).toEqual([{ index: 2, photo: "Wedding" }]);
  expect(rejectionsIn(albums, [])).toEqual([]);
});
