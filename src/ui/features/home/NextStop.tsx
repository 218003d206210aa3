import { useStore } from "zustand";
import type { Stop } from "../../../lessons/paths/path.ts";
import { asWritten, NamesContext } from "../../components/names-context.ts";
import { progress } from "../../store/progress.ts";
import { followedPath } from "./followed-path.ts";
import styles from "./NextStop.module.css";
import { stopAfter } from "./stops.ts";

interface NextStopProps {
  readonly here: Stop;
  /** The class of the paragraph around the link. */
  readonly className?: string | undefined;
}

/** Links to what comes after `here` on the learning path that the learner is following. It renders nothing off the path. */
export function NextStop({ here, className }: NextStopProps) {
  const next = stopAfter(followedPath(), here, useStore(progress.list));
  if (!next) return null;
  return (
    <NamesContext value={asWritten}>
      <p className={className}>
        <a className={styles.next} href={next.href}>{`Next ${next.type}: ${next.title}`}</a>
      </p>
    </NamesContext>
  );
}
