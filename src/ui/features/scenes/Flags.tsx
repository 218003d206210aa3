import { OctagonAlert } from "lucide-react";
import { namesAt } from "../../../worker/messages/names.ts";
import { usePage } from "../../components/lab-context.ts";
import type { Run } from "../../store/run.ts";
import { flaggedVerdicts } from "../overlays/highlighted.ts";
import styles from "./figures/Board.module.css";

/** Tells the stage how wide the flag is, so that a picture's title can move aside. */
function reserveRoom(flag: HTMLElement | null): (() => void) | undefined {
  if (!flag) return undefined;
  const { style } = flag.parentElement!;
  style.setProperty("--flag-width", `${flag.offsetWidth + 12}px`);
  return () => void style.removeProperty("--flag-width");
}

/** Says what went wrong, for each invariant among `ids` that the run violates. */
export function Flags({
  run,
  ids,
}: {
  readonly run: Run;
  readonly ids: readonly string[] | undefined;
}) {
  const manifest = usePage((page) => page.manifest);
  const level = usePage((page) => page.level);
  if (!manifest) return null;
  const labels = flaggedVerdicts(run, ids).map(({ id }) => {
    const [student, child = "Uh-oh!"] = manifest.violations?.[id] ?? [];
    if (level === "five") return child;
    // A long title has its name before a colon. The page doesn't rename quoted text, so that happens here.
    const title = manifest.invariants.find((one) => one.id === id)?.title.split(":")[0] ?? id;
    return student ?? `Violated: “${namesAt(manifest, level)?.rename(title) ?? title}”`;
  });
  const text = [...new Set(labels)].join(" · ");
  return text === "" ? null : (
    <p key={text} ref={reserveRoom} data-violation className={styles.flag}>
      <OctagonAlert role="img" aria-label="Violation" />
      <span>{text}</span>
    </p>
  );
}
