import type { AnchorHTMLAttributes, ElementType, ReactNode, TableHTMLAttributes } from "react";
import { linkToScene } from "../../store/routes.ts";
import { usePage } from "../../components/lab-context.ts";
import styles from "./Explain.module.css";
import { lessonAt, DeepLink, CounterexampleLink } from "./DeepLink.tsx";
import { ScrollRegion } from "../../components/ScrollRegion.tsx";
import { TermLink } from "./TermLink.tsx";

/**
 * Renders a link in an article. These URL schemes are special:
 * - `term:` shows a glossary definition.
 * - `scene:2.3` opens the lesson at scene 2, step 3.
 * - `open:` opens the run that the rest of the link describes.
 * - `without:` opens a saved run that shows what breaks when a protocol rule is off.
 */
function TextLink({ href = "", children, ...rest }: AnchorHTMLAttributes<HTMLAnchorElement>) {
  if (href.startsWith("term:")) {
    return <TermLink id={decode(href.slice("term:".length))}>{children}</TermLink>;
  }
  const [, scheme, target = ""] = /^(scene|open|without):(.*)$/s.exec(href) ?? [];
  if (scheme === "scene") return <SceneLink at={target}>{children}</SceneLink>;
  if (scheme === "open") return <DeepLink target={decode(target)}>{children}</DeepLink>;
  if (scheme === "without")
    return <CounterexampleLink rule={target}>{children}</CounterexampleLink>;
  const outside = /^https?:/.test(href);
  return (
    <a href={href} {...rest} {...(outside ? { target: "_blank", rel: "noreferrer" } : {})}>
      {children}
    </a>
  );
}

function SceneLink({ at, children }: { readonly at: string; readonly children?: ReactNode }) {
  const lesson = usePage(lessonAt);
  return <a href={linkToScene(lesson ?? "", at)}>{children}</a>;
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** Wraps a table so that it scrolls horizontally when it's too wide. */
function Table(props: TableHTMLAttributes<HTMLTableElement>) {
  return (
    <ScrollRegion label="Table" className={styles.table}>
      <table {...props} />
    </ScrollRegion>
  );
}

/** The MDX component overrides for lesson articles. */
export const textParts: Readonly<Record<string, ElementType>> = {
  a: TextLink,
  table: Table,
};
