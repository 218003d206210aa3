import type { LearningPath } from "../../../lessons/paths/path.ts";
import { stopsOf } from "../../../lessons/paths/paths.ts";
import { paths } from "../../../lessons/paths/text.ts";
import { linkToSheet } from "../../store/routes.ts";
import type { Done } from "../../store/progress.ts";
import styles from "./Home.module.css";
import { ProgressMark } from "./ProgressMark.tsx";
import { describeStops, type DescribedStop } from "./stops.ts";

const PREFIXES = { lesson: "", example: "Example: ", challenge: "Challenge: " };

interface PathsProps {
  readonly done: readonly Done[];
  /** The ID of the path to list first. */
  readonly first: string | null;
}

/** Lists the learning paths, which are sequences of lessons and designs for a course, a lecture, or self-study. */
export function Paths({ done, first }: PathsProps) {
  return (
    <div className={styles.paths}>
      {paths
        .toSorted((a, b) => Number(b.id === first) - Number(a.id === first))
        .map((path) => (
          <Path key={path.id} path={path} done={done} />
        ))}
    </div>
  );
}

function Path({ path, done }: { readonly path: LearningPath; readonly done: readonly Done[] }) {
  const stops = describeStops(path.steps.flatMap(stopsOf), done);
  const left = stops.filter(({ mark }) => mark.type !== "done");
  const isBegun = stops.some(({ mark }) => mark.type !== "new");
  const [next] = left;
  return (
    <section data-path={path.id} className={styles.path}>
      <h3>{path.title}</h3>
      <p>{path.summary}</p>
      <p className={styles.pathProgress}>
        {next && <a href={next.href}>{`${isBegun ? "Continue" : "Start"}: ${next.title}`}</a>}
        <small>{`${stops.length - left.length} of ${stops.length} done`}</small>
      </p>
      <ol>
        {path.steps.map((step) => (
          <li key={step.title}>
            <small>{step.when}</small>
            <strong>{step.title}</strong>
            <p>{step.text}</p>
            <ul>
              {describeStops(stopsOf(step), done).map((stop) => (
                <StopItem key={stop.href} stop={stop} />
              ))}
            </ul>
          </li>
        ))}
      </ol>
    </section>
  );
}

function StopItem({ stop: { type, id, title, href, mark } }: { readonly stop: DescribedStop }) {
  return (
    <li>
      <ProgressMark mark={mark} />
      <span>
        <a href={href}>{PREFIXES[type] + title}</a>
        <span className="hidden">, {mark.label}</span>
        {type === "lesson" && (
          <>
            {" · "}
            <a href={linkToSheet(id)}>
              Teaching notes
              <span className="hidden"> {`for ${title}`}</span>
            </a>
          </>
        )}
      </span>
    </li>
  );
}
