import { createElement, use } from "react";
import { referenceLoader, type LessonText } from "../../../lessons/catalog/references.ts";
import { linkToReference } from "../../store/routes.ts";
import { LazyBoundary } from "../../components/LazyBoundary.tsx";
import styles from "./Explain.module.css";
import { textParts } from "./text-parts.tsx";

/** The lesson's reference article, which follows the explanation at the Expert level. */
export function ReferenceArticle({ lesson }: { readonly lesson: string }) {
  const text = fetchText(lesson);
  if (!text) return null;
  return (
    <article aria-label="Deep dive" className={styles.text}>
      <p className={styles.page}>
        Deep dive · <a href={linkToReference(lesson)}>Open full page</a>
      </p>
      <LazyBoundary key={lesson} fallback={<p className={styles.wait}>Loading…</p>}>
        <Text fetched={text} />
      </LazyBoundary>
    </article>
  );
}

function Text({ fetched }: { readonly fetched: Promise<LessonText> }) {
  const text = use(fetched);
  return <>{createElement(text.default, { components: textParts })}</>;
}

const fetched = new Map<string, Promise<LessonText>>();

/** Loads a lesson's article and caches the promise. A failed load is evicted, so the next call retries it. */
function fetchText(lesson: string): Promise<LessonText> | null {
  const known = fetched.get(lesson);
  if (known) return known;
  const text = referenceLoader(lesson)?.();
  if (!text) return null;
  text.catch(() => fetched.delete(lesson));
  fetched.set(lesson, text);
  return text;
}
