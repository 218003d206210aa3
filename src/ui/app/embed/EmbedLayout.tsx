import { ExternalLink } from "lucide-react";
import type { MouseEvent } from "react";
import { Caption } from "../../features/caption/Caption.tsx";
import { Logo } from "../../features/header/Logo.tsx";
import { UndoButton } from "../../features/lab/LabActions.tsx";
import { useLab, usePage } from "../../components/lab-context.ts";
import { Notice } from "../../features/overlays/Notice.tsx";
import { Transport } from "../../features/playback/PlaybackBar.tsx";
import { linkTo } from "../../store/routes.ts";
import { Overlays } from "../Overlays.tsx";
import { StageBox } from "../StageBox.tsx";
import styles from "./Embed.module.css";

/** In a frame of another page: stage, caption and transport alone, as large as the frame is. */
export function EmbedLayout() {
  const title = usePage((page) => page.card?.title ?? "A recording");
  return (
    <div className={styles.embed}>
      {/* No main landmark: that one is the embedding page's. */}
      <section aria-label="Run" className={styles.lab}>
        <h1 className="hidden">{title}</h1>
        <Notice />
        <StageBox />
        <div className={styles.told}>
          <Caption />
          <UndoButton onlyWhenUseful />
          <OpenWhole />
        </div>
        <Transport />
      </section>
      <Overlays />
    </div>
  );
}

/** Leads to the whole page with the same run, in a window of its own. */
function OpenWhole() {
  const lab = useLab();
  const lesson = usePage((page) => page.manifest?.scenario ?? "cap");
  const open = (event: MouseEvent): void => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    // The run is packed after the click, and browsers open windows only within one: it is opened now and led there then.
    const whole = window.open("about:blank", "_blank");
    if (!whole) return;
    event.preventDefault();
    whole.opener = null;
    void lab.queries
      .link()
      .catch(() => linkTo(lesson, null))
      .then((hash) => whole.location.replace(location.href.replace(/#.*$/, "") + hash));
  };
  return (
    <a
      className={styles.whole}
      href={linkTo(lesson, null)}
      target="_blank"
      rel="noreferrer"
      aria-label="Open in Netsplit, in a new window"
      title="Open in Netsplit"
      onClick={open}
    >
      <Logo />
      <span>Netsplit</span>
      <ExternalLink aria-hidden="true" />
    </a>
  );
}
