import { usePage } from "../../components/lab-context.ts";
import { useMedia } from "../../components/use-media.ts";

/**
 * Returns whether a step's Watch line and caption go in the pane, where they lead into its explanation. On an upright
 * phone and in a presentation, they go under the stage instead.
 */
export function useCaptionInPane(): boolean {
  const isPresented = usePage((page) => page.presenter);
  return useMedia("(min-width: 761px), (aspect-ratio > 4 / 3)") && !isPresented;
}
