import { useRef, useState } from "react";
import { useInPhase, usePage } from "../../components/lab-context.ts";
import { lazy } from "../../components/lazy.tsx";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";
import { EntryText } from "./EntryText.tsx";
import { MoreBelow } from "./MoreBelow.tsx";
import styles from "./PictureLegend.module.css";
import { Sample } from "./Sample.tsx";
import { Spotlight } from "./Spotlight.tsx";
import { useSymbols } from "./use-symbols.ts";
import { useTappedPart } from "./use-tapped-part.ts";

// The title loads with the legend, so it's ready before a lesson first shows two runs.
export { SharedTitle } from "./SharedTitle.tsx";

const SymbolTip = lazy(() =>
  import("./SymbolTip.tsx").then((file) => ({ default: file.SymbolTip })),
);

/** Explains the symbols in the illustrations on the stage. Pointing at an entry, or focusing it, shows where they are. */
export function PictureLegend() {
  const step = usePage((page) => page.staged);
  const isPlaying = useInPhase("playing");
  const symbols = useSymbols(step, isPlaying);
  const tapped = useTappedPart(step);
  const list = useRef<HTMLUListElement>(null);
  const [pointed, setPointed] = useState<{ entry: string; step: unknown } | null>(null);
  // The next step starts with a clear picture, even if the pointer or the focus hasn't moved.
  const lit = symbols.find(({ entry }) => entry === pointed?.entry && step === pointed.step);
  if (symbols.length === 0) return null;
  const clear = (): void => setPointed(null);
  return (
    <div className={styles.legend}>
      <p aria-hidden="true">
        In the picture <small>Click one to find it</small>
      </p>
      <ul ref={list} aria-label="In the picture">
        {symbols.map((symbol) => {
          const { entry, sample } = symbol;
          const point = (): void => setPointed({ entry, step });
          return (
            // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- An entry works like a tooltip's trigger.
            <li
              key={entry}
              // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- A button would take Space away from Next.
              tabIndex={0}
              data-lit={symbol === lit}
              onPointerMove={({ pointerType }) =>
                pointerType === "mouse" && symbol !== lit && point()
              }
              onPointerLeave={({ pointerType }) => pointerType === "mouse" && clear()}
              onPointerUp={({ pointerType }) =>
                pointerType !== "mouse" && symbol === lit ? clear() : point()
              }
              onFocus={point}
              onBlur={() => setPointed((now) => (now?.entry === entry ? null : now))}
            >
              <Sample sample={sample} />
              <EntryText entry={entry} />
            </li>
          );
        })}
      </ul>
      <MoreBelow list={list} />
      {lit ? (
        <Spotlight parts={lit.parts} />
      ) : (
        tapped && (
          <LazyBoundary failure={null}>
            <Spotlight parts={[tapped]} />
            <SymbolTip part={tapped} />
          </LazyBoundary>
        )
      )}
    </div>
  );
}
