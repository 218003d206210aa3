import { useEffect, useState, type ReactNode } from "react";
import { linkToMoment } from "../../store/deep-link.ts";
import type { Page } from "../../store/page.ts";
import { useLab, usePage } from "../../components/lab-context.ts";

interface MomentLinkProps {
  /** As the text writes it: `seed 1; at 5s crash n3; until 9s`. */
  readonly moment: string;
  /** It plays from its start, where it would wait at the moment. */
  readonly plays?: boolean;
  readonly children?: ReactNode;
}

/** Leads to a run at a moment. It is a link like any other: it can be copied, sent and opened in another tab. */
export function MomentLink({ moment, plays = false, children }: MomentLinkProps) {
  const lab = useLab();
  const lesson = usePage(lessonAt) ?? "";
  const presets = usePage((page) =>
    page.manifest?.scenario === lesson ? page.manifest.presets : null,
  );
  const [href, setHref] = useState<string | null>(null);
  useEffect(() => {
    if (presets === null) return;
    let gone = false;
    linkToMoment(lesson, moment, presets).then(
      (link) => !gone && setHref(link),
      (error: unknown) =>
        lab.notifications.toast(error instanceof Error ? error.message : String(error), "wrong"),
    );
    return () => {
      gone = true;
    };
  }, [lab, lesson, moment, presets]);
  return href === null ? (
    <span>{children}</span>
  ) : (
    <a href={plays ? `${href}&play=1` : href}>{children}</a>
  );
}

interface RecordedRunProps {
  readonly rule: string;
  readonly children?: ReactNode;
}

/** Leads to the recorded run in which a promise is broken because this rule is off. */
export function RecordedRun({ rule, children }: RecordedRunProps) {
  const record = usePage((page) =>
    page.manifest?.records.find((candidate) => candidate.rule === rule),
  );
  if (!record) return <span>{children}</span>;
  return (
    <MomentLink moment={[...record.opens, ...record.actions].join("; ")} plays>
      {children}
    </MomentLink>
  );
}

/** The lesson that a text is about: that of its own page, or the one that is open. */
export function lessonAt({ place, lesson }: Page): string | null {
  return "lesson" in place ? place.lesson : lesson;
}
