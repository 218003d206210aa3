/** Works out what Alice and Bob say, in that order. A client with nothing to say gets null. */
import type { Albums } from "../../../../lessons/primary-backup/illustrations.ts";
import type { Album } from "../../../../protocols/fenced-failover/pictures.ts";

const CLIENTS = ["c1", "c2"];

/** Returns their remarks once Bob's photo is erased from the shared disk, or the album is complete. */
export function remarksOnDisk({
  erased,
  blocks,
  uploads,
}: Pick<Album, "erased" | "blocks" | "uploads">): (string | null)[] {
  const isSaved = (id: string) => uploads[id]?.outcome === "ok";
  if (erased?.client === "c2") return [isSaved("c1") ? "What beach?" : null, "My beach!"];
  const isComplete = blocks.every(Boolean) && CLIENTS.every(isSaved);
  return isComplete && !erased ? ["Finally!", "Now, cake!"] : [];
}

/** Returns their remarks when their reads disagree, or when the wedding photo is erased. */
export function remarksOnAlbums(screens: Albums["screens"], erased: readonly string[]): string[] {
  const [hers, his] = CLIENTS.map((id) => {
    const screen = screens[id];
    return screen?.outcome === "ok" && !screen.isUpload ? screen.photo : null;
  });
  if (hers === "Wedding" && his === "Beach") return ["It’s the\nwedding!", "No, it’s\nthe beach!"];
  return erased.includes("Wedding") ? ["But it said\n“Saved”!"] : [];
}
