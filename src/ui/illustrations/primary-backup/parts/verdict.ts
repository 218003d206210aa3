import type { Albums } from "../../../../lessons/primary-backup/illustrations.ts";

/** Returns whether the picture may show that a photo is lost. It doesn't while a client is still waiting to find out. */
export const isKnownLost = (
  { isLost, reachable }: Albums["saved"][number],
  screens: Albums["screens"],
): boolean =>
  isLost && reachable === 0 && Object.values(screens).every(({ outcome }) => outcome !== null);

/** Says how safe an acknowledged photo is. A lost one comes first. */
export function verdictOf({ saved, screens, isLab, lost: missing }: Albums) {
  const lost = saved.filter(({ isLost }) => isLost);
  const last = lost.at(-1) ?? saved.at(-1);
  if (
    !last ||
    (!last.isLost && !isLab && (screens[last.client]?.photo ?? last.photo) !== last.photo)
  )
    return null;
  const { copies, reachable } = last;
  const photo = isLab ? `Photo of ${last.photo}` : last.photo;
  if (lost.length > 1)
    return { text: `${lost.map((one) => one.photo).join(" and ")} are lost`, hue: "bad" } as const;
  if (copies === 0 && missing.length === 2)
    return { text: `${missing.join(" and ")} are lost`, hue: "bad" } as const;
  if (copies === 0) return { text: `${photo} is gone forever`, hue: "bad" } as const;
  if (isKnownLost(last, screens)) return { text: `${photo} is lost`, hue: "bad" } as const;
  if (reachable === 0) return { text: `${photo}: no reachable copy`, hue: "bad" } as const;
  if (last.isLost) return { text: `The new primary lacks ${photo}`, hue: "bad" } as const;
  return reachable === 1
    ? ({ text: `${photo}: only 1 ${copies > 1 ? "reachable " : ""}copy`, hue: "warning" } as const)
    : ({
        text: `${photo}: ${reachable} ${copies > reachable ? "reachable " : ""}copies`,
        hue: "good",
      } as const);
}
