import type { MemberStatus } from "./messages.ts";

/**
 * Returns whether an update replaces the known status of a member, following §4.2. Within one life:
 *
 * - `alive` with incarnation i overrides `suspect` and `alive` with j where i > j;
 * - `suspect` with i overrides `suspect` with j where i > j, and `alive` with j where i ≥ j;
 * - `confirm` overrides `alive` and `suspect` with any j; nothing overrides `confirm`.
 *
 * A member that rejoins counts as new, so any update from a later life overrides one from an earlier life.
 */
export function overrides(news: MemberStatus, known: MemberStatus): boolean {
  if (news.life !== known.life) return news.life > known.life;
  if (known.status === "confirm") return false;
  switch (news.status) {
    case "alive":
      return news.incarnation > known.incarnation;
    case "suspect":
      return known.status === "suspect"
        ? news.incarnation > known.incarnation
        : news.incarnation >= known.incarnation;
    case "confirm":
      return true;
  }
}
