import { Circle, Square } from "lucide-react";
import { useEffect, useState } from "react";
import { save } from "../files/save.ts";
import { useLab } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import { Flyout } from "../controls/Flyout.tsx";
import { clipFormats, record, type ClipFormat, type Recording } from "./clip.ts";
import styles from "./Export.module.css";
import { exportFileName } from "./exports.ts";
import { shownIllustration } from "./shown-illustration.ts";

const GOOD_FOR: Readonly<Record<ClipFormat, string>> = { MP4: "for slides", WebM: "for web pages" };

/** Starts and stops recording the canvas as a video. The button is hidden if the browser can't record video. */
export function ClipButton() {
  const lab = useLab();
  const [recording, setRecording] = useState<Recording | null>(null);
  // Leaving the view stops the recording and saves it.
  useEffect(() => () => recording?.stop(), [recording]);
  const formats = clipFormats();
  if (formats.length === 0) return null;
  const start = (format: ClipFormat): void => {
    if (!lab.canvasImage) return lab.notifications.toast("There’s no canvas to record.", "wrong");
    if (shownIllustration()) {
      lab.page.setState({ prefersPicture: false });
      lab.notifications.toast("Recording the network. Videos can’t show the picture.");
    }
    const onEnd = (result: Blob | string): void => {
      setRecording(null);
      if (typeof result === "string") return lab.notifications.toast(result, "wrong");
      const name = exportFileName(lab, format.toLowerCase());
      save(name, result);
      lab.notifications.toast(`Saved as ${name}.`);
    };
    setRecording(record(lab.canvasImage, format, onEnd));
  };
  if (recording)
    return (
      <Button
        variant="plain"
        small
        pressed
        title="Stop recording and save the video"
        onClick={() => recording.stop()}
      >
        <Square aria-hidden="true" className={styles.live} />
        Stop recording
      </Button>
    );
  return (
    <Flyout
      name="Format"
      button={{ variant: "plain", small: true, title: "Record a video of the canvas" }}
      face={
        <>
          <Circle aria-hidden="true" />
          Record
        </>
      }
    >
      {(close) => (
        <ul className={styles.exports}>
          {formats.map((format) => (
            <li key={format}>
              <button
                type="button"
                onClick={() => {
                  close();
                  start(format);
                }}
              >
                <strong>{format}</strong>
                <span>{GOOD_FOR[format]}</span>
              </button>
            </li>
          ))}
        </ul>
      )}
    </Flyout>
  );
}
