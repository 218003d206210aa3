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

/** Names the invariants among `ids` that the run violates. */
export function Flags({
  run,
  ids,
}: {
  readonly run: Run;
  readonly ids: readonly string[] | undefined;
}) {
  const invariants = usePage((page) => page.manifest?.invariants);
  const child = usePage((page) => page.level === "five");
  // The page doesn't rename quoted text, so the titles get their display names here.
  const rename = usePage((page) => namesAt(page.manifest, page.level)?.rename ?? String);
  // A long title has its name before a colon.
  const titles = flaggedVerdicts(run, ids).flatMap(
    ({ id }) => invariants?.find((invariant) => invariant.id === id)?.title.split(":")[0] ?? [],
  );
  const quoted = titles.map((title) => `“${rename(title)}”`);
  const list = new Intl.ListFormat("en-US").format(quoted).replaceAll("”,", ",”");
  return titles.length === 0 ? null : (
    <p key={`${list} ${child}`} ref={reserveRoom} className={styles.flag}>
      <OctagonAlert aria-hidden="true" />
      <span>{child ? "Uh-oh!" : `Violated: ${list}`}</span>
    </p>
  );
}
