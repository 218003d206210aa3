import { useEffect, useState } from "react";
import { linkToScreen } from "../../store/lecture.ts";
import { readingOf } from "../../store/lesson-player.ts";
import { useLab } from "../../components/lab-context.ts";

/** Returns the URL hash for the current view, or an error message. Both are null until the first link is ready. */
export function useLink(audience: "lecturer" | "class") {
  const lab = useLab();
  const [link, setLink] = useState<Record<"hash" | "error", string | null>>({
    hash: null,
    error: null,
  });
  useEffect(() => {
    let latest = 0;
    const make = (): void => {
      const turn = ++latest;
      void linkToScreen(lab, audience)
        .then(
          (hash) => ({ hash, error: null }),
          ({ message }: Error) => ({ hash: null, error: message }),
        )
        .then((made) => turn === latest && setLink(made));
    };
    make();
    const listening = [lab.page.subscribe(make), readingOf(lab).state.subscribe(make)];
    return () => listening.forEach((quit) => quit());
  }, [lab, audience]);
  return link;
}
