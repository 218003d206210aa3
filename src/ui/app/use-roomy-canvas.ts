import { usePage } from "../components/lab-context.ts";
import { showsToolColumn } from "../store/slices/panels.ts";
import { useMedia } from "../components/use-media.ts";

/** Returns whether the lab's canvas has room for the legend. Otherwise the explanation pane shows it. */
export function useRoomyCanvas(): boolean {
  const isLarge = useMedia("(min-width: 1181px) and (min-height: 601px)");
  return !usePage(showsToolColumn) && isLarge;
}
